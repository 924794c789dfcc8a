// What came of the promises in a hunt that broke none. A run has only some of the workload's commands, so no single one tells.

import type { PromiseVerdict } from '../workload/judge.ts'
import { faultsIn, type Trial } from './conductor.ts'

export class TriedPromises {
  readonly #all = new Map<string, PromiseVerdict>()

  add(trial: Trial): void {
    for (const promise of trial.judgement.promises) {
      const { id, says, verdict } = promise
      const cases = (this.#all.get(id)?.cases ?? 0) + (verdict === 'held' && faultsIn(trial) > 0 ? promise.cases : 0)
      const why = promise.why ?? 'it held only in runs without a fault'
      this.#all.set(id, { id, says, cases, ...(cases > 0 ? { verdict: 'held' } : { verdict: 'not-tried', why }) })
    }
  }

  get all(): readonly PromiseVerdict[] {
    return [...this.#all.values()]
  }
}
