// What faults that slow links have in common: an answer over the link is timed, and takes at least as long as it was slowed by.

import type { Operation, Program } from '../runtime/operation.ts'
import type { Tuning } from '../machine/tuning.ts'
import { type CutId, mend, probeMember, type Slowness } from '../worlds/world.ts'
import type { Applied, Observation } from './fault.ts'
import { untilSeen } from './observation.ts'

/** What is less than this could be the host's own slowness. */
export const LEAST_DELAY_MS = 50

/** A delay of about so long that a step can have, however short the times are that it was worked out from. */
export const delayOf = (ms: number): number => Math.max(LEAST_DELAY_MS, Math.floor(ms))

export interface SlowedLinks {
  readonly cuts: readonly CutId[]
  readonly how: Slowness
  /** One of them, such as `etcd on m0, asked from m1,`; the others are slowed in the same way. */
  readonly name: string
  /** The member at its far end. */
  readonly member: string
  /** How long that takes to answer over it. */
  readonly time: (withinMs: number) => Operation<number | undefined>
}

/** The fault in force, for links that have just been slowed. */
export function slowed({ cuts, how, name, member, time }: SlowedLinks, tuning: Tuning): Applied {
  const { delayMs, jitterMs } = how
  const withinMs = 2 * (delayMs + jitterMs) + tuning.callTimeoutMs
  function* observed(expected: 'slow' | 'quick'): Program<Observation> {
    const ms = yield* time(withinMs)
    if (ms !== undefined) {
      const is = ms >= 2 * delayMs ? 'slow' : 'quick'
      return { verdict: is === expected ? 'seen' : 'unseen', evidence: `${name} answers in ${Math.round(ms)} ms` }
    }
    const runs = (yield* probeMember(member)) === 'answers'
    return { verdict: 'inconclusive', evidence: `${name} ${runs ? 'does not answer' : 'is not running'}` }
  }
  return {
    *begun() {
      const first = yield* observed('slow')
      // a real proxy lets go of what it holds back at the moment when another fault of that link begins or ends
      return first.verdict === 'unseen' ? yield* observed('slow') : first
    },
    *mend() {
      for (const cut of cuts) yield* mend(cut)
    },
    ended: () => untilSeen(tuning, () => observed('quick')),
  }
}

/** `by 50 ms`, or `by 50 to 80 ms`. */
export const byHowMuch = (delayMs: number, jitterMs = 0): string =>
  `by ${delayMs}${jitterMs === 0 ? '' : ` to ${delayMs + jitterMs}`} ms`
