// A schedule that is kept for a situation may no longer get there. That is said, and the verdict stays what it is.

import type { RunResult } from './result.ts'

/** After `expected`: `etcd-quorum to break, and it did not`. */
export function notAsExpected({ schedule, judgement }: RunResult): readonly string[] {
  const { violated = [], goals = [] } = schedule.expect ?? {}
  const isBroken = (id: string): boolean =>
    judgement.invariants.some((each) => each.id === id && each.verdict.kind === 'violated')
  const isMet = (id: string): boolean => judgement.goals.some((each) => each.id === id && each.met)
  return [
    ...violated.filter((id) => !isBroken(id)).map((id) => `${id} to break, and it did not`),
    ...goals.filter((id) => !isMet(id)).map((id) => `${id} to be met, and it was not`),
  ]
}
