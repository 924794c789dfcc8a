// Says when a hunt has gone on for long without anything new. It is told what the schedules showed in their order, whichever
// thread looked at them, so that a hunt ends at the same schedule on any number of threads.

import { BATCH } from '../../harness/draws.ts'
import type { HuntTally } from '../../harness/hunt-tally.ts'

/** After a new bug a hunt looks at so many more schedules at least. */
const LEAST = 512

/**
 * `never`: a hunt is not over before its time. `finds`: once it has found something it is, when it then had no new bug in as
 * many schedules as before. `patience`: it is when in so many schedules nothing at all was new: no bug, no goal, no kind of
 * step, no two kinds of events of which one follows the other.
 */
export type Quiet = 'never' | 'finds' | { readonly patience: number }

export class News {
  readonly #quiet: Quiet
  readonly #seen = new Set<string>()
  readonly #times = new Map<string, number>()
  /** By batch. */
  readonly #finds = new Map<number, { readonly run: number; readonly fingerprint: string }[]>()
  #last = 0

  constructor(quiet: Quiet) {
    this.#quiet = quiet
  }

  /** The last run of the hunt, if nothing new comes before it. */
  get endsAt(): number {
    if (this.#quiet === 'never') return Infinity
    if (this.#quiet === 'finds') return this.#last === 0 ? Infinity : whole(this.#last + Math.max(this.#last, LEAST))
    return whole(this.#last + this.#quiet.patience)
  }

  /** How many schedules showed the bug. */
  timesOf(fingerprint: string): number {
    return this.#times.get(fingerprint) ?? 0
  }

  find(run: number, fingerprint: string): void {
    const batch = Math.floor((run - 1) / BATCH)
    const finds = this.#finds.getOrInsertComputed(batch, () => [])
    finds.push({ run, fingerprint })
  }

  /** What a batch has shown that nobody looks at any more, in the order of the batches. */
  hear(batch: number, { goals, steps, pairs = [] }: HuntTally): void {
    for (const { run, fingerprint } of this.#finds.get(batch) ?? []) {
      this.#times.set(fingerprint, this.timesOf(fingerprint) + 1)
      if (this.#isNew('find', fingerprint)) this.#last = run
    }
    this.#finds.delete(batch)
    if (typeof this.#quiet === 'string') return
    const isNew = [
      ...Object.entries(goals).map(([id, times]) => times > 0 && this.#isNew('goal', id)),
      ...Object.keys(steps).map((kind) => this.#isNew('step', kind)),
      ...pairs.map((pair) => this.#isNew('pair', pair)),
    ]
    if (isNew.includes(true)) this.#last = (batch + 1) * BATCH
  }

  #isNew(...what: readonly string[]): boolean {
    const { size } = this.#seen
    return this.#seen.add(what.join(' ')).size > size
  }
}

/** A hunt ends with a batch. */
const whole = (run: number): number => Math.ceil(run / BATCH) * BATCH
