// Makes a schedule that broke a promise as small as it gets while it still does, by real runs. Programs on a real machine do
// not do the same each time, so a candidate may have several tries, and what is handed over has been seen more than once.

import type { PromiseVerdict } from '../workload/judge.ts'
import { brokenIn, suspectsOf, type Trial } from './conductor.ts'
import type { FaultSchedule } from './schedule.ts'
import { type Simpler, simplerThan } from './simpler.ts'

/** The same bug has the same one in every run. */
export const bugOf = ({ fingerprint, id }: PromiseVerdict): string => fingerprint ?? id

/** A schedule, and in how many of its runs the promise broke. */
export interface Sighted {
  /** The last run in which it broke. */
  readonly trial: Trial
  readonly seen: number
  readonly of: number
}

export interface SmallerOptions {
  /** What has to show again, by `bugOf`: another one is another find. */
  readonly bug: string
  /** Plays a schedule. Undefined: it was given up, or the run says nothing. */
  readonly play: (schedule: FaultSchedule) => Promise<Trial | undefined>
  /** Asked before each run: true hands over the best so far. */
  readonly stop: () => boolean
  /** True: it is time to make sure of the best so far, and to look for nothing smaller. */
  readonly settle?: () => boolean
  /** Schedules that were run and did not show it. */
  readonly known?: readonly FaultSchedule[]
  /** Told of each that takes the place of the one before. */
  readonly onBest?: (best: Sighted) => void
}

export interface Smaller extends Sighted {
  readonly runs: number
}

/** So often the result is run, if there is time: enough to tell "always" from "now and then". */
const ENOUGH = 6

export async function makeSmaller(found: Trial, options: SmallerOptions): Promise<Smaller> {
  const search = new Search(found, options)
  // There may be time for a handful of runs only, and which faults matter is what a reader needs most.
  while (!search.settles && (await search.step(1, search.withFewerSteps))) {
    // on to fewer still
  }
  await search.run(search.best.trial.schedule, 3)
  const tries = search.best.seen === search.best.of ? 1 : 3
  while (!search.settles && (await search.step(tries, search.simpler))) {
    // on to what is simpler still
  }
  return { ...(await search.confirmed()), runs: search.runs }
}

class Search {
  runs = 0
  readonly #options: SmallerOptions
  readonly #sights = new Map<string, { trial?: Trial; seen: number; of: number }>()
  /** Each was simpler than the one before it. */
  readonly #trail: FaultSchedule[]
  /** Changes that were tried in vain, and how often. */
  readonly #refused = new Map<string, number>()
  #givenUp = false

  constructor(found: Trial, options: SmallerOptions) {
    this.#options = options
    this.#trail = [found.schedule]
    for (const known of options.known ?? []) this.#sights.set(keyOf(known), { seen: 0, of: 1 })
    this.#sights.set(keyOf(found.schedule), { trial: found, seen: 1, of: 1 })
  }

  get over(): boolean {
    return this.#givenUp || this.#options.stop()
  }

  get settles(): boolean {
    return this.over || this.#options.settle?.() === true
  }

  get best(): Sighted {
    const best = this.#trail.at(-1)
    const { trial, seen, of } = (best && this.#sights.get(keyOf(best))) ?? { seen: 0, of: 0 }
    if (trial === undefined) throw new Error('a schedule that never broke anything was taken for the best')
    return { trial, seen, of }
  }

  get simpler(): readonly Simpler[] {
    const { schedule, services } = this.best.trial
    return [...simplerThan(schedule, services)]
  }

  get withFewerSteps(): readonly Simpler[] {
    const { trial } = this.best
    const steps = suspectsOf(trial, this.#bugIn(trial)?.at)
    const all = [{ schedule: { ...trial.schedule, steps }, change: 'only suspects' }, ...this.simpler]
    return all.filter(({ schedule }) => schedule.steps.length < trial.schedule.steps.length)
  }

  /** Runs a schedule until it has had so many runs. */
  async run(schedule: FaultSchedule, times: number, until: () => boolean = () => false): Promise<void> {
    const key = keyOf(schedule)
    const sight = this.#sights.getOrInsertComputed(key, () => ({ seen: 0, of: 0 }))
    while (sight.of < times && !until() && !this.over) {
      const trial = await this.#options.play(schedule)
      if (trial === undefined) {
        this.#givenUp = true
        return
      }
      this.runs++
      sight.of++
      if (!this.#bugIn(trial)) continue
      sight.seen++
      sight.trial = trial
    }
  }

  /** Takes the first simpler schedule that breaks the promise in one of so many runs. */
  async step(tries: number, among: readonly Simpler[]): Promise<boolean> {
    for (const { schedule: candidate, change } of among) {
      if ((this.#refused.get(change) ?? 0) >= tries) continue
      await this.run(candidate, tries, () => this.#seen(candidate) > 0)
      if (this.#seen(candidate) > 0) {
        this.#trail.push(candidate)
        this.#options.onBest?.(this.best)
        return true
      }
      if (this.settles) return false
      this.#refused.set(change, tries)
    }
    return false
  }

  /** Chance may have let a schedule through that seldom breaks anything: then the one before it is better. */
  async confirmed(): Promise<Sighted> {
    const first = this.#trail[0]
    for (;;) {
      const schedule = this.#trail.at(-1)
      if (schedule === undefined) return this.best
      await this.run(schedule, ENOUGH)
      const { seen, of } = this.best
      if (schedule === first || 2 * seen >= of) return this.best
      this.#trail.pop()
    }
  }

  #bugIn(trial: Trial): PromiseVerdict | undefined {
    return brokenIn(trial).find((promise) => bugOf(promise) === this.#options.bug)
  }

  #seen(schedule: FaultSchedule): number {
    return this.#sights.get(keyOf(schedule))?.seen ?? 0
  }
}

const keyOf = ({ steps, lastsMs, seed }: FaultSchedule): string => JSON.stringify([steps, lastsMs, seed])
