// The story of one unit, and nothing else. Amid a dozen other steps it mostly goes astray: its unit is there already, another write
// meets the fault that was meant for its own, or a reboot mends what it has brought about. So this takes the place of a schedule's steps.

import fc from 'fast-check'
import type { UnitPool } from '../actions/unit-pool.ts'
import { hasUpdates } from '../machine/topology.ts'
import { below, scattered } from './chance.ts'
import type { Schedule } from './schedule.ts'
import { unitGroup } from './unit-groups-arbitrary.ts'

/** Of the storms with units and no updates. */
const ONE_IN = 7

/** Undefined: it is not this schedule's turn. */
export function asLoneStory(schedule: Schedule, units: UnitPool): Schedule | undefined {
  const { seed, topology } = schedule
  if (below(ONE_IN, scattered(seed), 180) !== 0 || hasUpdates(topology)) return undefined
  const story = unitGroup(schedule, units)
  const [steps] = story ? fc.sample(story, { seed, numRuns: 1, unbiased: true }) : []
  return steps && { ...schedule, steps }
}
