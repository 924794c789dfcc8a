import { expect, test } from '@jest/globals'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import type { Schedule } from './schedule.ts'
import { turnedAway } from './turned-away-arbitrary.ts'

const schedule: Schedule = {
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: { machines: cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) },
  tuning: QUICK,
  steps: [
    { when: { at: 900 }, do: 'stop-unit', machine: 'm1', unit: 'db.service' },
    { when: { at: 100 }, do: 'start-unit', machine: 'm0', unit: 'db.service', file: '[Service]\n' },
    { when: { at: 2_000 }, do: 'ask-reboot', machine: 'm2' },
  ],
}

test('with the last order for a unit, the writes of every machine fail but of the one that takes it', () => {
  const ways = new Set<boolean>()
  for (let chance = 0; chance < 20; chance++) {
    const steps = turnedAway(schedule, chance)
    const lost = { when: { at: 900 }, do: 'lose-answer', calls: 'writes', applied: false }
    expect(steps).toMatchObject(['m0', 'm2'].map((machine) => ({ ...lost, machine })))
    ways.add(steps.every((step) => 'refused' in step))
  }
  expect(ways).toEqual(new Set([true, false]))
})

test('nothing fails where nothing is ordered', () =>
  expect(turnedAway({ ...schedule, steps: schedule.steps.slice(2) }, 1)).toEqual([]))
