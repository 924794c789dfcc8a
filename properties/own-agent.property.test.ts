// The unit manager and the judges serve an agent that works in other ways than the reference's.

import { expect, jest, test } from '@jest/globals'
import { unrecorded } from '../platforms/seeded-bugs/installs-unrecorded.ts'
import * as seatrial from '../src/index.ts'
import { complaints, start, WITH_UNITS } from './own-pieces-fixture.ts'

jest.unstable_mockModule('seatrial', () => seatrial, { virtual: true })

const EXAMPLE = '../docs/own-engines/fleet-agent.ts'
const { default: example } = (await import(EXAMPLE)) as { default: seatrial.Platform }

test('a unit is killed at its deadline, though the agent sets that of others at the same instant', () => {
  const cut = { when: { at: 4_000 }, do: 'cut', machine: 'm1', direction: 'both', forMs: 8_000 } as const
  expect(complaints(example, WITH_UNITS, [start(0, 'a.service'), cut])).toEqual([])
})

const withAgent = (agent: seatrial.FleetPieces['agent']): seatrial.Platform => ({
  ...example,
  fleet: { ...example.fleet, agent },
})

test('a wrong argument to the manager throws in the line of the agent', () => {
  const slipped = withAgent(function* ({ manager }) {
    yield* manager.start({ name: 'a.service' } as never)
  })
  expect(complaints(slipped, WITH_UNITS, [])[0]).toMatch(/^no-crash: .*start: name is .*expected a text.*own-agent/)
})

test('an agent that begins anew after a lost session, and does not record that, is told of the event', () => {
  const silent = withAgent((parts) => unrecorded('fleet.fenced', example.fleet.agent(parts)))
  const steps = [
    {
      when: { at: 0 },
      do: 'start-unit',
      machine: 'm1',
      unit: 'a.service',
      file: '[Service]\nType=oneshot\nExecStart=/usr/bin/app --after-ms 300',
    },
    { when: { at: 4_000 }, do: 'cut', machine: 'm1', direction: 'both', forMs: 4_000 },
  ] as const
  expect(complaints(example, WITH_UNITS, steps)).toEqual([])
  expect(complaints(silent, WITH_UNITS, steps)).toEqual([expect.stringContaining('has to record fleet.fenced')])
})
