import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import { withLateChanges } from './late-changes-arbitrary.ts'
import type { Schedule } from './schedule.ts'

const { machines } = cluster({ both: 3 })
const schedule: Omit<Schedule, 'seed'> = {
  ...({ seatrial: 'schedule', version: 1 } as const),
  topology: { machines: machines.map((spec) => ({ ...spec, channel: 'alpha', fleet: { metadata: {} } })) },
  tuning: fleetTimes(QUICK),
  steps: [{ when: { at: 100 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file: '[Service]\n' }],
}

test('no two stories take a member each, which would cost the store its majority', () => {
  const losses = Array.from({ length: 3_000 }, (_, seed) =>
    withLateChanges({ ...schedule, seed })
      .steps.filter((step) => step.do === 'replace-machine' || (step.do === 'power-cut' && step.forMs === undefined))
      .map((step) => step.do)
      .join(),
  )
  expect(new Set(losses)).toEqual(new Set(['', 'power-cut', 'replace-machine']))
})
