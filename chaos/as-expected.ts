// What is looked at of every scenario that was played in containers, and how long they may take there.

import { expect } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import type { Tried } from '../src/harness/trial.ts'
import type { Schedule } from '../src/schedule/schedule.ts'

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

/** Fails unless every promise held, on solid ground; says in a line how one was broken, or why it is open. */
export function hasHeld({ judgement }: Tried): void {
  expect(judgement.assumptions.filter(({ broken }) => broken)).toEqual([])
  const notHeld = judgement.invariants.flatMap(({ id, verdict }) =>
    verdict.kind === 'holds' ? [] : `${id}: ${verdict.kind === 'violated' ? verdict.violation.says : verdict.why}`,
  )
  expect(notHeld).toEqual([])
  expect(judgement.verdict).toBe('holds')
}

/** Fails unless the trial has the verdict that its schedule expects, and met the goals that it names. */
export function hasExpectedVerdict({ schedule, judgement }: Tried): void {
  expect(judgement.assumptions.filter(({ broken }) => broken)).toEqual([])
  expect(violatedBy(judgement)).toEqual(schedule.expect?.violated)
  expect(judgement.verdict).toBe(schedule.expect?.violated.length === 0 ? 'holds' : 'violated')
  const met = judgement.goals.filter((goal) => goal.met).map(({ id }) => id)
  expect(met).toEqual(expect.arrayContaining([...(schedule.expect?.goals ?? [])]))
}
