// Releases that machines try again and again in vain. Each waits longer before it tries once more, and nothing comes of it: once one
// of them waits long, the cluster is as much at rest as it will ever be.

import type { EventOf, MachineId } from '../history/event.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { UNINSTALLABLE } from '../worlds/world.ts'
import { publishedOnly } from './expected.ts'

type Try = EventOf<'update.refused' | 'update.failed'>

/** So many of the shortest wait are long. Where no machine ever waits longer, that is to be seen: see downloads-back-off. */
const LONG = 4

/** A release that cannot be installed is where a whole back-off is seen undisturbed: twice what downloads-back-off has to count. */
const FAILURES = 16

export class VainTries {
  readonly #longMs: number
  readonly #steps: Schedule['steps']
  /** The last of each machine, and how many it has made of that version in a row. */
  readonly #last = new Map<MachineId, { readonly event: Try; readonly inARow: number }>()
  readonly #hopeless = new Set<string>()

  /** @param steps those of a trial by hand grow while it goes on */
  constructor(payloadBackoffMs: number, steps: Schedule['steps']) {
    this.#longMs = LONG * payloadBackoffMs
    this.#steps = steps
  }

  add(event: Try): void {
    const { kind, machine, version, at } = event
    // an update to any other release may go well the next time
    if (kind === 'update.failed' && !publishedOnly(UNINSTALLABLE, this.#steps).has(version)) return
    const last = this.#last.get(machine)
    const before = last?.event.version === version ? last : undefined
    const inARow = 1 + (before?.inARow ?? 0)
    const waitedLong = before !== undefined && at - before.event.at >= this.#longMs
    if (waitedLong && (kind === 'update.refused' || inARow >= FAILURES)) this.#hopeless.add(version)
    this.#last.set(machine, { event, inARow })
  }

  isHopeless(version: string): boolean {
    return this.#hopeless.has(version)
  }

  hasTried(machine: MachineId, version: string): boolean {
    return this.#last.get(machine)?.event.version === version
  }

  /** What altered a payload on its way may be over. */
  forget(): void {
    this.#last.clear()
    this.#hopeless.clear()
  }
}
