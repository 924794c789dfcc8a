// What is looked at of every scenario that was played in containers, and how long they may take there.

import { expect } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import type { Tried } from '../src/harness/trial.ts'
import type { Event } from '../src/history/event.ts'
import type { Violation } from '../src/invariants/verdict.ts'
import { describeEvent } from '../src/reporting/event-words.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { notAssumed } from './not-assumed.ts'

const STORM_MS = 120_000
export const SETTLE_MS = 90_000

/**
 * With limits for a busy host: quick ones suit the simulation, where a boot takes no processor. It costs nothing, since a storm ends with
 * its last step, and settling as soon as the cluster is at rest. Where somebody waits for good it never is.
 */
export function patiently(schedule: Schedule): Schedule {
  const { tuning, expect: expected } = schedule
  if (expected?.goals?.includes('holder-never-returns')) return schedule
  const limits = { stormMs: Math.max(tuning.stormMs, STORM_MS), settleMs: Math.max(tuning.settleMs, SETTLE_MS) }
  return { ...schedule, tuning: { ...tuning, ...limits } }
}

const [EVENTS_BEFORE, EVENTS_AFTER] = [12, 6]

/** With what happened around it: a run in containers cannot be played again, and CI keeps only what is printed. */
function inContext({ says, at }: Violation, events: readonly Event[]): string {
  const next = events.findLastIndex((event) => event.at <= at) + 1
  const around = events.slice(Math.max(0, next - EVENTS_BEFORE), next + EVENTS_AFTER)
  return [says, ...around.map((event) => `${event.at} ${event.id} ${describeEvent(event)}`)].join('\n')
}

/** How each promise was broken, or why it is open. */
const notHeld = ({ judgement, recording }: Tried): readonly string[] =>
  judgement.invariants.flatMap(({ id, verdict }) => {
    if (verdict.kind === 'holds') return []
    return `${id}: ${verdict.kind === 'violated' ? inContext(verdict.violation, recording.events) : verdict.why}`
  })

/** Fails unless every promise held, on solid ground. */
export function hasHeld(tried: Tried): void {
  const { judgement } = tried
  expect(notAssumed(tried)).toEqual([])
  expect(notHeld(tried)).toEqual([])
  expect(judgement.verdict).toBe('holds')
}

/** Fails unless the trial has the verdict that its schedule expects, and met the goals that it names. */
export function hasExpectedVerdict(tried: Tried): void {
  const { schedule, judgement } = tried
  if (schedule.expect?.violated.length === 0) hasHeld(tried)
  expect(notAssumed(tried)).toEqual([])
  expect(violatedBy(judgement)).toEqual(schedule.expect?.violated)
  expect(judgement.verdict).toBe(schedule.expect?.violated.length === 0 ? 'holds' : 'violated')
  const met = judgement.goals.filter((goal) => goal.met).map(({ id }) => id)
  expect(met).toEqual(expect.arrayContaining([...(schedule.expect?.goals ?? [])]))
}
