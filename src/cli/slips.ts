// What a person wrote and likely did not mean is refused before anything is started, with what was meant. Only where it is
// written anew: what is stored of a run can be played again as it was.

import type { OwnPromises } from '../harness/judge.ts'
import { goals } from '../invariants/goals.ts'
import { invariants } from '../invariants/index.ts'
import { suggestion } from '../runtime/meant.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { slipsIn } from '../schedule/slips.ts'
import { UsageError } from './exit.ts'

/** @throws UsageError */
export function refuseTypos(file: string, schedule: Schedule, own: OwnPromises): void {
  refuse(file, [...slipsIn(schedule), ...strangersExpected(schedule, own)])
}

/** Promises and goals that it expects something of, and that nobody would judge. */
export function strangersExpected(schedule: Schedule, own: OwnPromises): readonly string[] {
  const { violated = [], goals: met = [] } = schedule.expect ?? {}
  const [promises, situations] = [
    [...invariants, ...(own.invariants ?? [])],
    [...goals, ...(own.goals ?? [])],
  ]
  return [
    ...violated.flatMap((id, index) => strange(`expect.violated[${index}]`, 'invariant', id, promises)),
    ...met.flatMap((id, index) => strange(`expect.goals[${index}]`, 'goal', id, situations)),
  ]
}

/** @throws UsageError that names the first of them */
export function refuse(file: string, found: readonly string[]): void {
  const [first] = found
  if (first === undefined) return
  throw new UsageError(`${file}: ${first}${found.length > 1 ? ` (and ${found.length - 1} more)` : ''}`)
}

interface Named {
  readonly id: string
}

function strange(at: string, what: string, id: string, known: readonly Named[]): readonly string[] {
  const ids = known.map((each) => each.id)
  return ids.includes(id) ? [] : [`${at}: there is no ${what} "${id}"${suggestion(id, ids)}`]
}
