// What came of the faults of a hunt. One that was refused is not drawn again: for any service where the host is the cause, and else
// for the same services once it was refused there twice, since another fault may just have been in its way.
// One that was in force once can be: then that one time it did not fit.

import type { ContainerFault } from '../contract.ts'
import type { Trial } from './conductor.ts'
import { cutShortIn } from './events.ts'
import { servicesOf } from './schedule.ts'
import { placeOf } from './situations.ts'

type Kind = ContainerFault['do']

/** Whoever reads that a hunt holds takes it that each service has had these. */
const PLAIN: readonly Kind[] = ['kill', 'hang', 'cut']

export class TriedFaults {
  /** For each kind, how often it was in force, and not cut short. */
  readonly faults: Record<string, number> = {}
  readonly #why = new Map<Kind, string>()
  /** Kinds and places that were in force. */
  readonly #works = new Set<string>()
  /** Kinds, each with a service that has been through it. */
  readonly #had = new Set<string>()
  /** How often each was refused. */
  readonly #refusals = new Map<string, number>()

  add({ events, schedule }: Trial): void {
    const cutShort = cutShortIn(events)
    for (const event of events) {
      if (event.kind !== 'fault.started' && event.kind !== 'fault.refused') continue
      const fault = schedule.steps[event.step - 1]?.fault
      if (fault === undefined) continue
      if (event.kind === 'fault.started') {
        this.#works.add(fault.do).add(placeOf(fault))
        if (cutShort.has(event.step)) continue
        this.faults[fault.do] = (this.faults[fault.do] ?? 0) + 1
        for (const service of servicesOf(fault)) this.#had.add(`${fault.do} ${service}`)
      } else {
        if (!this.#why.has(fault.do)) this.#why.set(fault.do, event.why)
        const what = event.anywhere ? fault.do : placeOf(fault)
        this.#refusals.set(what, (this.#refusals.get(what) ?? 0) + 1)
      }
    }
  }

  /** Why kinds were never in force. */
  get refused(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#why].filter(([kind]) => this.faults[kind] === undefined))
  }

  /** For each of these services that has missed any of the plain kinds among these, which. */
  untried(services: readonly string[], kinds: readonly Kind[]): Readonly<Record<string, readonly Kind[]>> {
    const missed = (service: string) =>
      PLAIN.filter((kind) => kinds.includes(kind) && !this.#had.has(`${kind} ${service}`))
    return Object.fromEntries(services.filter((each) => missed(each).length > 0).map((each) => [each, missed(each)]))
  }

  mayBe(kind: Kind): boolean {
    return this.#works.has(kind) || !this.#refusals.has(kind)
  }

  fits(fault: ContainerFault): boolean {
    const place = placeOf(fault)
    return this.#works.has(place) || (this.#refusals.get(place) ?? 0) < 2
  }
}
