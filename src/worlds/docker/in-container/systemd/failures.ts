// Records failed runs and starts of units, with systemd's result and the last lines of their log.

import type { MachineId, ServiceFact } from '../../../../history/event.ts'
import { START_REFUSED } from '../../../../fleet/manager/read/by-dependency.ts'
import { isTrigger } from '../../../../fleet/manager/read/trigger.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import type { Properties } from './client.ts'

export interface FailuresOptions {
  readonly machine: MachineId
  /** What the unit has said last since then, Unix time in milliseconds. */
  readonly lastWords: (unit: UnitName, since: number) => Promise<string>
  /** @param at Unix time in milliseconds */
  readonly say: (fact: ServiceFact, at: number) => void
}

/** Results of a job that fails before its unit has changed, and what they mean. */
const NOT_BEGUN: ReadonlyMap<string, string> = new Map([
  ['dependency', 'a unit that it requires did not start'],
  ['assert', 'an assertion in its file does not hold'],
  ['refused', START_REFUSED],
])

const REFUSED = 'it was refused: the service that it is there to start is missing, or runs already'

/** By the second its `ExecCondition=` has had the start passed over. */
const NO_FAILURES: ReadonlySet<string> = new Set(['success', 'exec-condition'])

export class Failures {
  readonly #options: FailuresOptions
  readonly #results = new Map<UnitName, string>()
  /** When each last failed. Older log lines belong to that failure. */
  readonly #failedAt = new Map<UnitName, number>()

  constructor(options: FailuresOptions) {
    this.#options = options
  }

  /** Records a change of the result to a failure. systemd sets it back to `success` at each start. */
  hear(unit: UnitName, { Result: result }: Properties): void {
    if (typeof result !== 'string' || (this.#results.get(unit) ?? 'success') === result) return
    this.#results.set(unit, result)
    if (!NO_FAILURES.has(result)) void this.#tell(unit, result)
  }

  jobEnded(unit: UnitName, result: string): void {
    const { machine, say } = this.#options
    const says = result === 'failed' && this.#isRefused(unit) ? REFUSED : NOT_BEGUN.get(result)
    if (says !== undefined) say({ kind: 'unit.failed', machine, unit, result, says }, Date.now())
  }

  /** A unit that starts a service may be refused for that one's sake: then only its job fails, and its own result stays as it is. */
  #isRefused(unit: UnitName): boolean {
    return isTrigger(unit) && NO_FAILURES.has(this.#results.get(unit) ?? 'success')
  }

  async #tell(unit: UnitName, result: string): Promise<void> {
    const { machine, lastWords, say } = this.#options
    const at = Date.now()
    const since = this.#failedAt.get(unit) ?? 0
    this.#failedAt.set(unit, at)
    const says = await lastWords(unit, since)
    say({ kind: 'unit.failed', machine, unit, result, says }, at)
  }
}
