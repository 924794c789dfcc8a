import { describe, expect, test } from '@jest/globals'
import { formatSchedule } from '../src/schedule/codec.ts'
import { fleetGoals } from '../src/invariants/fleet/goals-fleet.ts'
import { lockGoals } from '../src/invariants/locks/goals-locks.ts'
import { updateGoals } from '../src/invariants/updates/goals-updates.ts'
import { reference } from '../src/machine/reference.ts'
import { huntToTheEnd } from './hunts.ts'

/**
 * Met only by a machine that holds the lock and is lost for good, which is not drawn (`trio-lost` is the scenario for it);
 * or by two units that come to conflict, once in a thousand schedules.
 */
const NOT_DRAWN = ['holder-never-returns', 'conflict-moves-unit', 'destroyed-while-scheduled']

describe('the reference implementation keeps every promise', () => {
  test.each([
    { pace: 'realistic', updates: 'never', fleet: 'never', runs: 2_000, goals: lockGoals },
    { pace: 'quick', updates: 'never', fleet: 'never', runs: 2_000, goals: lockGoals },
    { pace: 'realistic', updates: 'always', fleet: 'never', runs: 1_000, goals: updateGoals },
    { pace: 'quick', updates: 'always', fleet: 'never', runs: 1_000, goals: updateGoals },
    { pace: 'quick', updates: 'never', fleet: 'always', runs: 1_000, goals: fleetGoals },
    { pace: 'realistic', updates: 'always', fleet: 'always', runs: 100, goals: [] },
    { pace: 'mixed', updates: 'sometimes', fleet: 'sometimes', runs: 500, goals: [] }, // here alone times are drawn
  ] as const)(
    'in $runs drawn schedules at the $pace pace, with updates $updates and units $fleet, and they meet every goal',
    ({ pace, updates, fleet, runs, goals }) => {
      const outcome = huntToTheEnd({ platform: reference, pace, updates, fleet, seed: 4_711, maxRuns: runs })
      if (outcome.kind === 'found')
        throw new Error(`${outcome.invariant}:\n${formatSchedule(outcome.minimal.schedule)}`)
      if (outcome.kind === 'harness-fault') throw new Error(`harness fault:\n${formatSchedule(outcome.tried.schedule)}`)
      // where a drawn window is over, machines that are asked then wait for that of the next day
      expect(outcome.tally.undecided).toBe(outcome.tally.waiting)
      const missed = goals.map(({ id }) => id).filter((id) => (outcome.tally.goals[id] ?? 0) === 0)
      expect(missed.filter((id) => !NOT_DRAWN.includes(id))).toEqual([])
    },
  )
})
