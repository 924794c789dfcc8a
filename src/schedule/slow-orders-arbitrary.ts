// Now and then the unit managers take their time over each order (fleet/manager/slow-manager.ts). Not always, since such a trial takes
// more steps of the simulation. As in same-id-arbitrary.ts it follows from the schedule's own seed.

import type { Tuning } from '../machine/tuning.ts'
import { below } from './chance.ts'
import type { Schedule } from './schedule.ts'

/** One in so many of the clusters that run units. */
const EACH = 4

/** Longer than a call to the store takes, so that answers and news overtake it. */
export const slowOrderMs = ({ callTimeoutMs }: Tuning): number => Math.ceil(callTimeoutMs / 100)

export function withSlowOrders(schedule: Schedule): Schedule {
  const { seed, tuning } = schedule
  if (tuning.fleet === undefined || below(EACH, seed, 230) !== 0) return schedule
  return { ...schedule, tuning: { ...tuning, fleet: { ...tuning.fleet, orderMs: slowOrderMs(tuning) } } }
}
