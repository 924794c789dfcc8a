// Simulates the rollouts of a plan on every core. What it says does not depend on how many there are: each rollout has a
// number, from which all of it follows.

import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import type { Rollout } from '../../planning/arrivals.ts'
import { type Asked, plan, type Plan } from '../../planning/plan.ts'
import type { Planned } from '../../planning/rollout.ts'

const THREAD = new URL(`./plan-thread${import.meta.url.endsWith('.ts') ? '.ts' : '.js'}`, import.meta.url)

export class PlanThreads implements AsyncDisposable {
  readonly #setting: Planned
  readonly #signal: AbortSignal
  readonly #workers: readonly Worker[]

  constructor(setting: Planned, signal: AbortSignal, workers = availableParallelism()) {
    this.#setting = setting
    this.#signal = signal
    this.#workers = Array.from({ length: workers }, () => new Worker(THREAD, { workerData: setting }))
  }

  /**
   * @param onRollout told after each rollout how many are done
   * @throws the signal's reason, or PolicyRefused
   */
  async planned(rollouts: number, max?: number, onRollout?: (done: number) => void): Promise<Plan> {
    const planning = plan(this.#setting, rollouts, max)
    let done = 0
    const one = (): void => onRollout?.(Math.min(++done, rollouts))
    for (let next = planning.next(); ;) {
      if (next.done) return next.value
      next = planning.next(await this.#simulated(next.value, one))
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.terminate()))
  }

  async #simulated(all: readonly Asked[], onRollout: () => void): Promise<readonly Rollout[]> {
    const rollouts: Rollout[] = []
    const left = [...all.entries()].reverse()
    const work = async (worker: Worker): Promise<void> => {
      for (let next = left.pop(); next; next = left.pop()) {
        const [index, asked] = next
        worker.postMessage(asked)
        const [rollout] = (await once(worker, 'message', { signal: this.#signal })) as [Rollout]
        rollouts[index] = rollout
        onRollout()
      }
    }
    try {
      await Promise.all(this.#workers.map(work))
    } catch (error) {
      this.#signal.throwIfAborted()
      throw error
    }
    return rollouts
  }
}
