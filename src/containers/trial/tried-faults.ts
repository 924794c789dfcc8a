// What came of the faults of a hunt. One that was refused is not drawn again: for the same services, or for any where the host is
// the cause. One that was in force once can be: then that one time it did not fit.

import type { ContainerFault } from '../contract.ts'
import type { Trial } from './conductor.ts'
import { servicesOf } from './schedule.ts'

type Kind = ContainerFault['do']

const placeOf = (fault: ContainerFault): string => `${fault.do} ${servicesOf(fault).toSorted().join(' ')}`

export class TriedFaults {
  /** For each kind, how often it was in force. */
  readonly faults: Record<string, number> = {}
  readonly #why = new Map<Kind, string>()
  /** Kinds and places; true: it was in force. */
  readonly #works = new Map<string, boolean>()

  add({ events, schedule }: Trial): void {
    for (const event of events) {
      if (event.kind !== 'fault.started' && event.kind !== 'fault.refused') continue
      const fault = schedule.steps[event.step - 1]?.fault
      if (fault === undefined) continue
      if (event.kind === 'fault.started') {
        this.faults[fault.do] = (this.faults[fault.do] ?? 0) + 1
        this.#works.set(fault.do, true).set(placeOf(fault), true)
      } else {
        if (!this.#why.has(fault.do)) this.#why.set(fault.do, event.why)
        const what = event.anywhere ? fault.do : placeOf(fault)
        if (!this.#works.has(what)) this.#works.set(what, false)
      }
    }
  }

  /** Why kinds were never in force. */
  get refused(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#why].filter(([kind]) => this.faults[kind] === undefined))
  }

  mayBe(kind: Kind): boolean {
    return this.#works.get(kind) !== false
  }

  fits(fault: ContainerFault): boolean {
    return this.#works.get(placeOf(fault)) !== false
  }
}
