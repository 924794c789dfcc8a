// A find leaves its run as a schedule alone, to be kept in a test or a folder. Played without the promise that it broke, it would hold.

import { violatedBy } from './judge.ts'
import type { Tried } from './trial.ts'

/** The run, whose schedule says what it broke: whoever plays that without a promise of one's own is refused. */
export function asFind<Run extends Tried>(tried: Run): Run {
  const { schedule, judgement } = tried
  if (judgement.verdict !== 'violated') return tried
  const violated = [...new Set([...(schedule.expect?.violated ?? []), ...violatedBy(judgement)])]
  return { ...tried, schedule: { ...schedule, expect: { ...schedule.expect, violated } } }
}
