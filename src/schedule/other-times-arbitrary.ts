// Each pace has its times in one proportion, and code that compares two of them would always take the same branch: no fence is most of
// a lease, no call outlasts a boot. Real clusters are set up in any proportion, so now and then a few times are longer or shorter. As in
// same-id-arbitrary.ts it follows from the schedule's own seed.

import { MOST_ODD_TIMES, TIMES } from '../machine/odd-times.ts'
import { refusedByEtcd } from '../machine/tuning.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import type { Schedule } from './schedule.ts'
import { settingProblems } from './setting-schema.ts'

/** One in so many schedules. */
const EACH = 4

const FACTORS = [1 / 5, 1 / 3, 1 / 2, 2, 3, 5]

export function withOtherTimes(schedule: Schedule): Schedule {
  const below = numbersFrom(schedule.seed + 190)
  if (below(EACH) !== 0) return schedule
  const pick = pickingBy(below)
  let { tuning } = schedule
  let slowest = 1
  const times = TIMES.filter((time) => time.in(tuning) !== undefined)
  for (const time of new Set(Array.from({ length: MOST_ODD_TIMES }, () => pick(times)))) {
    const factor = pick(FACTORS) ?? 1
    const other = time?.set(tuning, Math.ceil(factor * (time.in(tuning) ?? 0)))
    if (other === undefined || !isSensible({ ...schedule, tuning: other })) continue
    tuning = other
    slowest = Math.max(slowest, factor)
  }
  // a run ends as soon as it is at rest, so more time for that costs nothing
  return { ...schedule, tuning: { ...tuning, settleMs: slowest * tuning.settleMs } }
}

function isSensible(schedule: Schedule): boolean {
  const { tuning } = schedule
  if (refusedByEtcd(tuning) !== undefined || tuning.lockBackoffMs > tuning.lockBackoffMaxMs) return false
  return settingProblems(schedule).length === 0
}
