// A planner has to take the places that fleet's rules demand, and not all that the reference's would.

import { expect, test } from '@jest/globals'
import { FLEET_ENGINE_RULES, fleetEngine, type Platform, reference, type Snapshot } from '../src/index.ts'
import { complaints, start, WITH_UNITS } from './own-pieces-fixture.ts'

function decide(snapshot: Snapshot) {
  const jobs = new Map([...snapshot.jobs].filter(([name]) => name !== 'new.service'))
  return FLEET_ENGINE_RULES.planner().decide({ ...snapshot, jobs })
}

const leavesOut: Platform = {
  ...reference,
  fleet: {
    ...reference.fleet,
    engine: (parts) => fleetEngine(parts, { ...FLEET_ENGINE_RULES, planner: () => ({ decide }) }),
  },
}

const NEW = start(2_000, 'new.service', 'Replaces=old.service')

test.each([
  { beside: 'a global rival', before: [start(0, 'old.service', 'Global=true', 'Conflicts=new.service')] },
  { beside: 'a rival', before: [start(0, 'old.service', 'Conflicts=new.service')] },
  {
    beside: 'its own replacer in a circle',
    before: [
      start(0, 'a.service', 'Replaces=new.service'),
      start(0, 'old.service', 'Replaces=a.service', 'MachineMetadata=no=where'),
    ],
  },
])('a unit that replaces may be left waiting where there is $beside, and machines still come back', ({ before }) => {
  const steps = [...before, NEW, { when: { at: 12_000 }, do: 'ask-reboot', machine: 'm1' } as const]
  expect(complaints(leavesOut, WITH_UNITS, steps)).toEqual([])
})

test('not so where nothing is in its way', () => {
  expect(complaints(leavesOut, WITH_UNITS, [start(0, 'old.service'), NEW])).toContainEqual(
    expect.stringMatching(/^fleet-settles: .* is to be (un)?scheduled/),
  )
})

test.each([
  { which: 'replaces another', steps: [start(0, 'old.service'), NEW] },
  {
    which: 'has nothing to do with one that replaces',
    steps: [start(0, 'a.service', 'Replaces=b.service'), start(0, 'new.service')],
  },
])("a unit that $which is missed by a judge that does not ask the reference's planner", ({ steps }) => {
  expect(complaints(leavesOut, WITH_UNITS, steps)).toContainEqual(
    expect.stringMatching(/^placed-where-possible: new.service was on no machine/),
  )
})
