import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK, REALISTIC } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { askedAfterHours, askedAtClosing } from './after-hours-arbitrary.ts'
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

test.each([askedAfterHours, askedAtClosing])('nobody is asked where there are no windows', (story) =>
  expect(story(plain, 0)).toEqual([]),
)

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

test.each([
  ['etcd-lock', 'quick', QUICK, '10s'],
  ['etcd-lock', 'realistic', REALISTIC, '5m'],
  ['fleetlock', 'quick', QUICK, '10s'],
  ['fleetlock', 'realistic', REALISTIC, '5m'],
] as const)(
  'with %s at the %s pace a slot is mostly heard of when the window has closed',
  (strategy, _, tuning, length) => {
    const windowed = machines.map((spec) =>
      spec.id === 'm3' ? { ...spec, strategy, group: 'app', window: { start: '0:00', length } } : spec,
    )
    const seeds = Array.from({ length: 20 }, (_, seed) => seed)
    const tooLate = seeds.filter((seed) => {
      const setting = { ...plain, seed, tuning, topology: { machines: windowed }, startsAt: '2026-01-05T00:00:00Z' }
      const { events } = runTrialNow(
        simWorld,
        { ...setting, steps: askedAtClosing(setting, seed) },
        reference,
      ).recording
      return events.some((event) => event.kind === 'lock.window-closed' && event.held)
    })
    expect(tooLate.length).toBeGreaterThan(seeds.length / 2)
  },
)
