// What a replay says of its run beside the one before.

import { violatedBy } from '../harness/judge.ts'
import type { Judgement } from '../invariants/verdict.ts'
import { reference } from '../machine/reference.ts'
import type { RunResult } from '../reporting/result.ts'
import { replayOf, typed } from './results.ts'
import type { StoredRun } from './stored-run.ts'

/** @param hasEnded the run before has a result */
export function compare(before: StoredRun, now: RunResult, hasEnded: boolean): string {
  const is = wordsOf(now.judgement)
  const was = before.judgement && wordsOf(before.judgement)
  const verdict =
    was === undefined
      ? `${is}${hasEnded ? '' : '; the run before was killed'}`
      : was === is
        ? `the same verdict as before (${is})`
        : `another verdict: was ${was}, is ${is}`
  if (before.world !== 'sim' || now.world !== 'sim') return verdict
  const events = was === undefined ? now.events.slice(0, before.events.length) : now.events
  const bytes = JSON.stringify(before.events) === JSON.stringify(events)
  return `${verdict}, ${bytes ? 'the same history to the byte' : 'another history'}`
}

/**
 * In place of a comparison, where all that was played is a schedule.
 * @param is `edited`: in its run's directory; `beside`: another one of a run there; `alone`: nothing tells of a run
 */
export function uncompared(file: string, is: 'edited' | 'beside' | 'alone', typedPlatform: string | undefined): string {
  const why = {
    edited: 'differs from the schedule that its run has played',
    beside: 'has no history of its own',
    alone: 'is a schedule without its run',
  }[is]
  const taken = `, and names no platform; "${reference.name}" was taken, --platform takes another`
  return `nothing to compare with: ${file} ${why}${is === 'alone' && typedPlatform === undefined ? taken : ''}`
}

export const editNotPlayed = (file: string): string =>
  `${file}: differs from the schedule of the stored run, which was played; to play the file: ${replayOf(file)}`

const wordsOf = (judgement: Judgement): string => `${judgement.verdict} ${violatedBy(judgement).join(', ')}`.trim()

/**
 * Containers keep their own time, and a schedule that was made small often hangs on who is faster. So a promise that is kept
 * this time, with containers on either side, must not be taken for a bug that is gone or never was there.
 * @param path of the new run, which notes the platform that is tried now
 */
export function whyNotAgain(before: StoredRun, now: RunResult, path: string): readonly string[] {
  if (!before.judgement || now.judgement.verdict === 'harness-fault') return []
  if (before.world === 'sim' && now.world === 'sim') return []
  const broken = violatedBy(now.judgement)
  const kept = violatedBy(before.judgement).filter((id) => !broken.includes(id))
  if (kept.length === 0) return []
  return [
    `${kept.join(', ')} did not break this time, which may be chance: containers keep their own time`,
    `to try the timings around it: npx seatrial hunt --around ${typed(path)}`,
  ]
}
