import { expect, test } from '@jest/globals'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import { orderedGoingDown, withWorkGoingDown } from './going-down-arbitrary.ts'
import type { Schedule } from './schedule.ts'

const on = (size: Parameters<typeof cluster>[0], more: object): Schedule => ({
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  topology: {
    machines: cluster(size).machines.map((spec) => (spec.roles.includes('worker') ? { ...spec, ...more } : spec)),
  },
  tuning: fleetTimes(QUICK_UPDATES),
  steps: [{ when: { at: 0 }, do: 'start-unit', machine: 'm1', unit: 'a.service', file: '' }],
})

const ordersIn = (schedule: Schedule) =>
  new Set(Array.from({ length: 50 }, (_, chance) => orderedGoingDown(schedule, chance)[1]?.do))

const fleet = { metadata: {} }

test('a worker that goes down is rebooted by hand, removed or configured', () =>
  expect(ordersIn(on({ members: 1, workers: 2 }, { fleet, channel: 'alpha' }))).toEqual(
    new Set(['operator-reboot', 'remove-machine', 'configure']),
  ))

test('a member of the store is not removed, and a machine without a channel is not configured', () =>
  expect(ordersIn(on({ both: 3 }, { fleet }))).toEqual(new Set(['operator-reboot'])))

test('nothing is added where no units run', () => expect(orderedGoingDown(on({ both: 3 }, {}), 1)).toEqual([]))

test('now and then a machine is asked to reboot a moment after it was given a unit of its own', () => {
  const schedule = on({ both: 3 }, { fleet })
  const added = Array.from({ length: 80 }, (_, seed) => withWorkGoingDown({ ...schedule, seed }).steps.slice(1))
  const stories = added.filter(({ length }) => length > 0)
  expect(stories.length).toBeGreaterThan(4)
  for (const story of stories) {
    expect(story).toMatchObject([
      { do: 'start-unit', file: expect.stringContaining('MachineID=m0') },
      { do: 'ask-reboot', machine: 'm0' },
    ])
    const [started = NaN, asked = NaN] = story.map(({ when }) => ('at' in when ? when.at : NaN))
    expect(asked - started).toBeLessThan(50)
  }
})
