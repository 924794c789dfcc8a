// Does what was planned to containers that run already, for as long as a check holds.

import type { ContainerHands } from '../contract.ts'
import type { Clock } from '../workload/workload.ts'
import type { Step } from './plan.ts'
import { Storm } from './storm.ts'
import { type Check, Watch } from './watch.ts'

/** What happens, as it does. */
export type Told =
  | { readonly kind: 'begins'; readonly step: Step }
  | { readonly kind: 'began' | 'ended' | 'cut-short' | 'refused' | 'stuck'; readonly step: Step; readonly says: string }
  | { readonly kind: 'check-fails'; readonly says: string }
  | { readonly kind: 'check-holds'; readonly failedForMs: number }

export interface Outcome {
  readonly verdict: 'holds' | 'violated' | 'undecided' | 'interrupted'
  readonly why: string
  /** Without those that were cut short. */
  readonly faults: number
  readonly checks: number
}

export interface Around {
  readonly hands: ContainerHands
  /** Undefined: nothing is asked, and nothing can be said to hold. */
  readonly check: Check | undefined
  /** For so long the check may fail without a break. */
  readonly graceMs: number
  /** So many containers have a fault at once, however long one takes to begin. */
  readonly atMost: number
  /** For so long it goes on, also when the last fault is over before. */
  readonly totalMs: number
  /**
   * Says of each container that does not run what has become of it, whether it had a fault or not.
   * @param until ends the wait for one that its restart policy has started, and that has yet to stay
   */
  readonly away: (until: AbortSignal) => Promise<readonly string[]>
  readonly clock: Clock
  readonly signal: AbortSignal
  readonly tell: (told: Told) => void
}

/** Everything is mended when it returns or throws, but for what it has told to be stuck. */
export async function conduct(plan: readonly Step[], around: Around): Promise<Outcome> {
  const { check, signal } = around
  const askedAt = around.clock.now()
  const before = await check?.(signal)
  const nothing = { faults: 0, checks: check ? 1 : 0 }
  if (signal.aborted) return { verdict: 'interrupted', why: 'nothing was done', ...nothing }
  if (before !== undefined) {
    return { verdict: 'undecided', why: `nothing was done: the check does not hold before: ${before}`, ...nothing }
  }
  const start = around.clock.now()
  const clock: Clock = { now: () => around.clock.now() - start, sleep: (ms, until) => around.clock.sleep(ms, until) }
  const watch = new Watch({ ...around, clock }, start - askedAt)
  const stop = new AbortController()
  const storm = new Storm({ ...around, clock }, stop)
  const watching = watch.until(storm.until).then((says) => {
    if (says !== undefined) stop.abort()
    return says
  })
  await storm.play(plan)
  stop.abort()
  const during = await watching
  const [error] = storm.errors
  if (error !== undefined) throw error
  const outcome = async (verdict: Outcome['verdict'], because: string): Promise<Outcome> => {
    const why = `${because}${cutShortWords(storm)}`
    const counts = { faults: storm.faults - storm.cutShort, checks: check ? watch.checks : 0 }
    const until = verdict === 'violated' ? AbortSignal.abort() : signal // a failed check is told at once
    const away = storm.stuck ? [] : await around.away(until) // what is stuck has been named
    if (verdict === 'holds' && signal.aborted) return outcome('interrupted', 'stopped in the end, and all is mended')
    if (away.length === 0) return { verdict, why, ...counts }
    const inTheEnd = `${why}; in the end ${away.join('; ')}`
    return { verdict: verdict === 'holds' ? 'undecided' : verdict, why: inTheEnd, ...counts }
  }
  if (during !== undefined) return outcome('violated', `the check failed: ${during}`)
  if (storm.stuck) return outcome('undecided', 'stopped early, since not everything could be mended')
  if (signal.aborted) return outcome('interrupted', 'stopped early, and all is mended')
  const after = await watch.settle(signal)
  if (signal.aborted) return outcome('interrupted', 'stopped before the last check, and all is mended')
  if (after !== undefined) return outcome('violated', `the check fails now that all is mended: ${after}`)
  if (storm.faults === 0) return outcome('undecided', 'none of these faults was possible')
  if (storm.faults === storm.cutShort) return outcome('undecided', 'no fault lasted for its time')
  if (!check) return outcome('undecided', 'there was no --check to hold')
  return outcome('holds', howItHeld(watch))
}

function cutShortWords({ cutShort }: Storm): string {
  if (cutShort === 0) return ''
  return cutShort === 1
    ? '; 1 fault was cut short, and is not counted'
    : `; ${cutShort} faults were cut short, and are not counted`
}

function howItHeld({ longestMs, slowestMs }: Watch): string {
  const seconds = (ms: number): string => `${Math.ceil(ms / 1_000)} s`
  if (longestMs === 0 && slowestMs === 0) return 'the check held all the time'
  const failed = `the check never failed${longestMs === 0 ? '' : ` for longer than ${seconds(longestMs)}`}`
  if (slowestMs === 0) return failed
  return `${failed}, but waited up to ${seconds(slowestMs)} for its answer: give it a time limit if that is too long`
}
