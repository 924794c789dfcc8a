import { expect, test } from '@jest/globals'
import { SAMPLE_UNITS } from '../actions/unit-pool.ts'
import { hasFleet, hasUpdates } from '../machine/topology.ts'
import { QUICK, REALISTIC } from '../machine/tuning.ts'
import { cluster, type ScheduleOptions } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { allHardCases } from './files.ts'
import { asDrawn, HardCases } from './hard-cases.ts'

const DRAWN_SEED = 4_711
const ALL = allHardCases().length

function played(options: ScheduleOptions, seed = 1, places = 8 * ALL): readonly Schedule[] {
  const cases = new HardCases(options, seed)
  return Array.from({ length: places }, (_, place) => cases.at(place, DRAWN_SEED) ?? []).flat()
}

const texts = (schedules: readonly Schedule[]) => schedules.map((each) => JSON.stringify(each)).toSorted()

test('each is played once as it was found, and later more seldom with the latencies of what was drawn', () => {
  const all = played({ turns: true }, 1, 40 * ALL)
  expect(texts(all.slice(0, ALL))).toEqual(texts(allHardCases().map(asDrawn)))
  expect(texts(all.slice(ALL))).toEqual(texts(allHardCases().map((each) => asDrawn({ ...each, seed: DRAWN_SEED }))))
  expect(all.filter((each) => 'about' in each || 'name' in each)).toEqual([])
})

test('another seed begins with another one', () => expect(played({}, 1, 1)).not.toEqual(played({}, 2, 1)))

test.each<[ScheduleOptions, (schedule: Schedule) => boolean]>([
  [{ pace: 'quick' }, ({ tuning }) => tuning.callTimeoutMs === QUICK.callTimeoutMs],
  [{ pace: 'realistic' }, ({ tuning }) => tuning.callTimeoutMs === REALISTIC.callTimeoutMs],
  [{ updates: 'always', fleet: 'never' }, ({ topology }) => hasUpdates(topology) && !hasFleet(topology)],
  [{ updates: 'never', fleet: 'always' }, ({ topology }) => !hasUpdates(topology) && hasFleet(topology)],
  [{ without: ['power-cut'] }, ({ steps }) => steps.every((step) => step.do !== 'power-cut')],
  [{ turns: false }, ({ topology }) => topology.machines.every(({ soakMs, after }) => !soakMs && !after)],
])('only those that may be drawn with %j', (options, suits) => {
  expect(allHardCases().every(suits)).toBe(false)
  expect(new Set(played({ turns: true, ...options }).map(suits))).toEqual(new Set([true]))
})

test.each([{ topology: cluster({ both: 3 }) }, { tuning: QUICK }, { units: SAMPLE_UNITS }, { maxSteps: 6 }])(
  'none where somebody has said what to try: %#',
  (options) => expect(played(options)).toEqual([]),
)
