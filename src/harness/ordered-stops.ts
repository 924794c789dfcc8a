// A machine that ignores the order to stop a unit which another one needs does nothing, and so the cluster looks at rest. The run has
// to last until that stop is overdue, or else nobody could tell.

import { jobKey } from '../fleet/registry/keys.ts'
import type { Event, EventOf } from '../history/event.ts'
import { stopWithinMs } from '../invariants/fleet/stopped-though-needed.ts'
import type { Tuning } from '../machine/tuning.ts'

type Copy = EventOf<'unit.up'>

export class OrderedStops {
  readonly #withinMs: number
  /** By the key of their unit's target state. */
  readonly #running = new Map<string, Set<Copy>>()
  /** When each of them is to have ended. */
  readonly #due = new Map<Copy, number>()

  constructor(tuning: Tuning) {
    this.#withinMs = stopWithinMs(tuning)
  }

  see(event: Event): void {
    if (event.kind === 'unit.up') {
      const key = keyOf(event)
      this.#running.set(key, (this.#running.get(key) ?? new Set<Copy>()).add(event))
    } else if (event.kind === 'store.put' && event.value === 'loaded') {
      for (const copy of this.#running.get(event.key) ?? []) this.#due.set(copy, event.at + this.#withinMs)
    } else if (event.kind === 'unit.down') {
      const copies = this.#running.get(keyOf(event))
      this.#end(copies, ({ machine, process }) => machine === event.machine && process === event.process)
    } else if (event.kind === 'machine.off') {
      for (const copies of this.#running.values()) this.#end(copies, ({ machine }) => machine === event.machine)
    }
  }

  /** When the last of the stops that have not happened is due; 0: there is none. */
  get lastDueAt(): number {
    return Math.max(0, ...this.#due.values())
  }

  #end(copies: Set<Copy> | undefined, hasEnded: (copy: Copy) => boolean): void {
    for (const copy of copies ?? []) {
      if (!hasEnded(copy)) continue
      copies?.delete(copy)
      this.#due.delete(copy)
    }
  }
}

const keyOf = ({ unit }: { readonly unit: string }): string => jobKey(unit, 'target-state')
