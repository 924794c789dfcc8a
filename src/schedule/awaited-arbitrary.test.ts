import { expect, test } from '@jest/globals'
import { SLOW_START_MS } from '../actions/units-arbitrary.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { awaited, stopAwaited } from './awaited-arbitrary.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

const CALM: Schedule = {
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) },
  tuning: fleetTimes(QUICK),
  steps: [],
}
const stories = Array.from({ length: 100 }, (_, chance) => awaited(CALM, chance))
const atOf = (step?: Step): number => (step && 'at' in step.when ? step.when.at : NaN)

test('something happens while a unit is slow to start, and one that needs it waits on its machine', () => {
  for (const [needed, other, trouble] of stories) {
    expect(needed).toMatchObject({ unit: 'db.service', file: expect.stringContaining('sleep 3') })
    expect(other).toMatchObject({ file: expect.stringMatching(/After=db.service\n[^]*MachineOf=db.service/) })
    expect(atOf(trouble) - atOf(needed)).toBeGreaterThan(0)
    expect(atOf(trouble) - atOf(needed)).toBeLessThan(SLOW_START_MS)
    expect(atOf(trouble)).toBeLessThan(QUICK.stormMs)
  }
})

test('to either unit, to fleet, or to a machine', () =>
  expect(new Set(stories.map(([, , trouble]) => trouble?.do))).toEqual(
    new Set(['stop-unit', 'unload-unit', 'destroy-unit', 'crash-daemon', 'ask-reboot']),
  ))

test('the same while one is slow to stop, and the stop of the one that it needs waits', () => {
  const waiting = Array.from({ length: 100 }, (_, chance) => stopAwaited(CALM, chance))
  for (const [needed, other, first, second, trouble] of waiting) {
    expect(other).toMatchObject({ file: expect.stringContaining('--ignore-term') })
    expect([first, second]).toMatchObject(
      [other, needed].map((step) => ({ do: 'stop-unit', unit: (step as { unit: string }).unit })),
    )
    expect(atOf(trouble)).toBeGreaterThan(atOf(second))
    expect(atOf(trouble) - atOf(first)).toBeLessThan(CALM.tuning.fleet!.stopTimeoutMs)
  }
  expect(new Set(waiting.map((steps) => steps[4]?.do))).toEqual(
    new Set(['start-unit', 'unload-unit', 'destroy-unit', 'crash-daemon', 'ask-reboot']),
  )
})

test('not to units of which steps speak already, nor where none run', () => {
  const steps: Step[] = [{ when: { at: 0 }, do: 'stop-unit', machine: 'm0', unit: 'db.service' }]
  expect(awaited({ ...CALM, steps }, 1)).toEqual([])
  expect(awaited({ ...CALM, topology: cluster({ both: 3 }) }, 1)).toEqual([])
})
