import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { REALISTIC } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { askedAfterHours } from './after-hours-arbitrary.ts'
import { cluster } from './arbitrary.ts'
import type { Schedule } from './schedule.ts'

const { machines } = cluster({ members: 1, workers: 3 })
const plain: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: { machines },
  tuning: REALISTIC,
  steps: [],
}

test('nobody is asked where there are no windows', () => expect(askedAfterHours(plain, 0)).toEqual([]))

test('one machine of each strategy is asked once its window has closed, and so waits', () => {
  const windowed = machines.map((spec) => ({
    ...spec,
    window: { start: '0:05', length: '5m' },
    ...(spec.id === 'm3' && { group: 'alone', strategy: 'reboot' as const }),
  }))
  const setting = { ...plain, topology: { machines: windowed }, startsAt: '2026-01-05T00:00:00Z' }
  const { events } = runTrialNow(simWorld, { ...setting, steps: askedAfterHours(setting, 0) }, reference).recording
  const asked = events.filter((event) => event.kind === 'reboot.asked')
  expect(asked.map(({ machine }) => machine).toSorted()).toEqual([expect.stringMatching(/m[12]/), 'm3'])
  for (const { at } of asked) expect(at).toBeGreaterThan(10 * 60_000)
  expect(events.filter(({ kind, at }) => kind === 'reboot.started' && at < 86_400_000)).toEqual([])
})
