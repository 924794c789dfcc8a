// On how much each promise was judged: `3 reboots`, or nothing.

import type { InvariantVerdict } from '../invariants/verdict.ts'
import type { RunResult } from './result.ts'
import { count } from './time-words.ts'

export const NOTHING = 'nothing to judge'

/**
 * On how many cases a promise held; undefined: an older version judged, or it does not hold. A hunt that held shows one of
 * its runs, and counts those of all.
 */
export function casesOf({ judgement, hunt }: RunResult, { id, verdict }: InvariantVerdict): number | undefined {
  if (verdict.kind !== 'holds') return undefined
  return judgement.verdict === 'holds' && hunt ? hunt.judged?.[id] : verdict.judged
}

/** `3 reboots`, `nothing to judge`; undefined: nobody counted. */
export function casesWords(result: RunResult, invariant: InvariantVerdict): string | undefined {
  const cases = casesOf(result, invariant)
  if (cases === undefined) return undefined
  return cases === 0 ? NOTHING : count(cases, invariant.cases ?? 'case')
}

/** A hunt for one promise that held has seen this other one broken, in runs that it does not show. */
export const brokeElsewhere = ({ judgement, hunt }: RunResult, id: string): boolean =>
  judgement.verdict === 'holds' && hunt?.broken?.[id] !== undefined

/** The promises that hold, apart by whether there was anything to judge them by. */
export function heldIn(result: RunResult): {
  readonly tried: readonly InvariantVerdict[]
  readonly untried: readonly InvariantVerdict[]
} {
  const holding = result.judgement.invariants.filter(
    ({ id, verdict }) => verdict.kind === 'holds' && !brokeElsewhere(result, id),
  )
  return {
    tried: holding.filter((invariant) => casesOf(result, invariant) !== 0),
    untried: holding.filter((invariant) => casesOf(result, invariant) === 0),
  }
}
