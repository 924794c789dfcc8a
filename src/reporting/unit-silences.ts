// When machines said in the registry that a unit is silent. Of a unit that never answers, only that tells the time in which its
// container did not run yet, as while its image was pulled, from the time in which it ran.

import type { EventOf, MachineId } from '../history/event.ts'

/** A time on a machine, in milliseconds; without `to`: until the history ends. */
export interface Stay {
  readonly machine: MachineId
  readonly from: number
  readonly to?: number
}

/** A script needs a moment to get to its first `docker`, and its machine to write what it saw. */
const SAID_WITHIN_MS = 2_000

/** Of one unit. */
export class Silences {
  readonly #spans = new Map<MachineId, { from: number; to?: number }[]>()
  /** Since when a machine has not looked at what it started. A silence that it then finds began with that. */
  readonly #unseen = new Map<MachineId, number>()

  /** A write of the unit's state by this machine. */
  stored(machine: MachineId, event: EventOf<'store.put' | 'store.deleted'>): void {
    const says = (flag: string): boolean => event.kind === 'store.put' && event.value.includes(`"${flag}":true`)
    const from = this.#unseen.get(machine) ?? event.at
    if (says('silent')) this.#begin(machine, from)
    else this.end(machine, event.at)
    if (says('early')) this.#unseen.set(machine, from)
  }

  end(machine: MachineId, at: number): void {
    this.#unseen.delete(machine)
    const last = this.#spans.get(machine)?.at(-1)
    if (last) last.to ??= at
  }

  #begin(machine: MachineId, from: number): void {
    const spans = this.#spans.getOrInsertComputed(machine, () => [])
    if (spans.length === 0 || spans.at(-1)?.to !== undefined) spans.push({ from })
  }

  /** The parts of a copy's time in which it was not silent. */
  without(copy: Stay): readonly Stay[] {
    const { machine, to: end = Infinity } = copy
    const parts: Stay[] = []
    let { from } = copy
    for (const { from: begins, to: ends = Infinity } of this.#spans.get(machine) ?? []) {
      if (begins >= end) break
      if (ends <= from) continue
      if (begins > Math.max(from, copy.from + SAID_WITHIN_MS)) parts.push({ machine, from, to: begins })
      from = ends
    }
    return from < end || from === copy.from ? [...parts, { ...copy, from }] : parts
  }
}
