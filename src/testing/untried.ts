// What a test asked for and did not get, though no promise broke: it must not pass without a word. Mostly that is a
// warning, since a slow machine gets less far.

import type { HuntTally } from '../harness/hunt-tally.ts'
import { openBesideWaits } from '../harness/judge.ts'
import { hadNoCase, schedules, untriedKinds } from '../harness/own/untried.ts'
import type { Tried } from '../harness/trial.ts'
import type { Invariant } from '../invariants/invariant.ts'
import type { OnOneSchedule } from './options.ts'

/** Keeps for each of some promises the shortest run that left it undecided. */
export class OpenPromises {
  readonly #ids: ReadonlySet<string>
  readonly #shortest = new Map<string, { readonly tried: Tried; readonly why: string }>()

  constructor(promises: readonly Invariant[]) {
    this.#ids = new Set(promises.map(({ id }) => id))
  }

  add(tried: Tried): void {
    for (const { id, verdict } of tried.judgement.invariants) {
      if (verdict.kind !== 'undecided' || !this.#ids.has(id)) continue
      const fewest = this.#shortest.get(id)?.tried.schedule.steps.length ?? Infinity
      if (tried.schedule.steps.length < fewest) this.#shortest.set(id, { tried, why: verdict.why })
    }
  }

  /** The run of one that was undecided wherever it had a case. */
  neverHeld({ judged, runs }: HuntTally): { readonly tried: Tried; readonly because: string } | undefined {
    for (const [id, { tried, why }] of this.#shortest) {
      if (!judged[id])
        return { tried, because: `${id} held on no case in ${schedules(runs)}, and was undecided: ${why}` }
    }
    return undefined
  }
}

/** Why one schedule fails though the platform may have done right. */
export function whyOpen({ judgement }: Tried): { readonly because?: string } {
  if (judgement.verdict !== 'undecided') return {}
  const [open] = openBesideWaits(judgement)
  if (open) return judgement.waits ? { because: `${open.invariant} is undecided: ${open.why}` } : {}
  return { because: 'No promise broke. If it is right that they wait, say so: toHoldOn(schedule, { mayWait: true })' }
}

/** Fewer say little: even a plain bug may take a dozen. An idle core has time for more in the usual five seconds. */
const FEWEST_RUNS = 20

export function tooFewRuns({ runs }: HuntTally, asked: number): readonly string[] {
  const isNumbered = Number(asked) !== Infinity
  if (runs >= (isNumbered ? asked : FEWEST_RUNS)) return []
  const ran = isNumbered ? `${runs} of ${asked} schedules` : `only ${schedules(runs)}`
  return [
    `${ran} ran, then the time was up: give the test a longer time-out, and outside jest and vitest say it in timeoutMs`,
  ]
}

/**
 * Promises and kinds of step of one's own of which the runs say nothing.
 * @param isWanted whether steps of this kind were to be played
 */
export function untried(tally: HuntTally, own: OnOneSchedule, isWanted: (kind: string) => boolean): readonly string[] {
  const promises = (own.invariants ?? []).filter(({ id }) => !tally.judged[id])
  return [...promises.map(({ id }) => hadNoCase(id, tally.runs)), ...untriedKinds(tally, own, isWanted)]
}
