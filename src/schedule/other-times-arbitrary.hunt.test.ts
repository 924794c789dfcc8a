import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { MOST_ODD_TIMES, oddTimesIn, TIMES } from '../machine/odd-times.ts'
import { refusedByEtcd } from '../machine/tuning.ts'
import { cluster, scheduleArbitrary, type ScheduleOptions } from './arbitrary.ts'
import { settingProblems } from './setting-schema.ts'

const drawn = (options: ScheduleOptions, numRuns: number) => fc.sample(scheduleArbitrary(options), { seed: 1, numRuns })

test('each time is now and then longer and shorter than usual, a few at once, and a cluster can run with them', () => {
  const seen = new Set<string>()
  for (const schedule of drawn({ updates: 'always', fleet: 'always', maxSteps: 4 }, 800)) {
    const odd = oddTimesIn(schedule.tuning)
    expect(odd.length).toBeLessThanOrEqual(MOST_ODD_TIMES)
    expect([settingProblems(schedule), refusedByEtcd(schedule.tuning)]).toEqual([[], undefined])
    for (const { time, value, usual } of odd) seen.add(`${time.path} ${value > usual}`)
  }
  expect(seen.size).toBe(2 * TIMES.length)
})

test.each([{ pace: 'quick' }, { pace: 'realistic' }, { topology: cluster({ both: 3 }) }] as const)(
  'none is where a pace or a cluster was asked for: %#',
  (options) => expect(drawn(options, 60).flatMap(({ tuning }) => oddTimesIn(tuning))).toEqual([]),
)
