// A registry of thousands of keys is read in several pages, between which the store changes and calls fail. So many units would take
// the time of a hundred trials; with small pages a few of them do. As in same-id-arbitrary.ts it follows from the schedule's own seed.

import { below } from './chance.ts'
import type { Schedule } from './schedule.ts'

/** One in so many of the clusters that run units. */
const EACH = 4

/** A cluster of three machines has about ten keys, and each unit adds five. */
const FEWEST_KEYS = 4
const MOST_KEYS = 12

export function withSmallPages(schedule: Schedule): Schedule {
  const { seed, tuning } = schedule
  if (tuning.fleet === undefined || below(EACH, seed, 70) !== 0) return schedule
  const pageKeys = FEWEST_KEYS + below(MOST_KEYS - FEWEST_KEYS + 1, seed, 71)
  return { ...schedule, tuning: { ...tuning, fleet: { ...tuning.fleet, pageKeys } } }
}
