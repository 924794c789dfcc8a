import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { stoppedAtRest } from './stopped-at-rest-arbitrary.ts'

const start = (unit: string, file: string): Step => ({ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file })

const withSteps = (...steps: readonly Step[]): Schedule => ({
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) },
  tuning: fleetTimes(QUICK),
  steps,
})

test('the unit that another one needs is stopped, and looked after before the storm is over', () => {
  const schedule = withSteps(start('db.service', ''), start('web.service', '[Unit]\nWants=db.service\n'))
  const steps = stoppedAtRest(schedule, 1)
  expect(steps).toMatchObject([{ do: 'stop-unit', unit: 'db.service' }, { do: 'list' }])
  const [stopAt = NaN, lookAt = NaN] = steps.map(({ when }) => ('at' in when ? when.at : NaN))
  expect(lookAt - stopAt).toBeGreaterThan(4 * QUICK.callTimeoutMs)
  expect(lookAt).toBeLessThan(QUICK.stormMs)
})

test('nothing is stopped where no unit needs another', () =>
  expect(stoppedAtRest(withSteps(start('db.service', ''), start('web.service', '')), 1)).toEqual([]))
