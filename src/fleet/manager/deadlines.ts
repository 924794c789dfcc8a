// The deadlines until which units may run. When a later call does not name a unit, its deadline stays in force, but moves no
// more. Units that never had a deadline run without limit.

import type { Mailbox } from '../../runtime/mailbox.ts'
import { now, type Program, receiveUntil } from '../../runtime/operation.ts'
import type { UnitName } from '../unit.ts'
import type { Until } from './manager.ts'

export class Deadlines {
  readonly #until = new Map<UnitName, Until>()
  /** The distinct deadlines: mostly all units have the same. */
  #limits: readonly Until[] = []
  #named: ReadonlySet<UnitName> = new Set()
  /** When the last wait ended. */
  #toldUntil = -Infinity

  /** In milliseconds since the run began; Infinity: without end. */
  until(name: UnitName): number {
    return this.#until.get(name)?.() ?? Infinity
  }

  /** Waits for a message or a deadline. It may be both: a message can overtake a deadline that is due. */
  *wait<T>(mailbox: Mailbox<T>): Program<{ readonly isDue: boolean; readonly message: T | undefined }> {
    const since = this.#toldUntil
    const received = yield* receiveUntil(mailbox, () => this.#endsAfter(since))
    this.#toldUntil = yield* now()
    if (received.kind === 'deadline') return { isDue: true, message: undefined }
    return { isDue: this.#endsAfter(since) <= this.#toldUntil, message: received.message }
  }

  /** The first deadline after `time`; Infinity: there is none. */
  #endsAfter(time: number): number {
    let first = Infinity
    for (const until of this.#limits) {
      const end = until()
      if (end > time && end < first) first = end
    }
    return first
  }

  /**
   * Sets the deadline of these units; returns those that had another one, in the order of their names.
   * @param isThere whether a unit's file lies on the machine
   */
  set(units: ReadonlySet<UnitName>, until: Until, isThere: (name: UnitName) => boolean): readonly UnitName[] {
    for (const [name, last] of this.#until) {
      if (units.has(name)) continue
      if (this.#named.has(name)) this.#until.set(name, fixed(last()))
      if (!isThere(name)) this.#until.delete(name)
    }
    this.#named = new Set(units)
    const changed = [...units].filter((name) => this.#until.get(name) !== until)
    for (const name of changed) this.#until.set(name, until)
    this.#limits = [...new Set(this.#until.values())]
    return changed.sort()
  }

  /** Removes the deadline of a unit that is gone, unless the last `set` named it: then it is meant for its successor, too. */
  forget(name: UnitName): void {
    if (!this.#named.has(name)) this.#until.delete(name)
  }
}

const fixed = (at: number): Until => {
  return () => at
}
