// What is looked at of every scenario that was played in containers, and how long they may take there.

import { expect } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import type { Tried } from '../src/harness/trial.ts'

/** A storm ends with its last step, whose trigger a busy host is late for: this is only its limit. */
export const STORM_MS = 120_000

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
