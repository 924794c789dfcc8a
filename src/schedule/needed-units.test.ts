import { expect, test } from '@jest/globals'
import { ownUnits } from '../actions/unit-pool.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { withNeeded, withOursNeeded, withoutDutyAlone } from './needed-units.ts'
import type { Schedule, Step } from './schedule.ts'
import { unitsOf } from './with-units.ts'

const FILES = {
  'side@.service': '[X-Fleet]\nMachineOf=web@%i.service\n',
  'web@.service': '[Unit]\nRequires=docker.service data.mount\n',
  'data.mount': '[Mount]\nWhere=/data\n',
  'endless@.service': '[Unit]\nRequires=endless@x%i.service\n',
}
const { own } = ownUnits(Object.entries(FILES).map(([name, text]) => ({ name, text })))

const step = (does: string, unit: string) =>
  ({ when: { at: 0 }, do: does, machine: 'm0', unit, file: FILES[unit.replace(/@\d/, '@') as 'data.mount'] }) as Step
const of = (steps: readonly Step[], seed = 1): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed, steps, topology: cluster({ both: 1 }), tuning: QUICK },
})
const [SIDE, WEB] = [step('start-unit', 'side@2.service'), step('start-unit', 'web@2.service')]
const DATA = step('start-unit', 'data.mount')

test('a unit brings along what it needs, also in turn, and now and then has to wait for it', () => {
  const drawn = Array.from({ length: 80 }, (_, seed) => withNeeded(of([SIDE], seed), own).steps)
  expect(drawn).toContainEqual([SIDE])
  expect(drawn).toContainEqual([SIDE, WEB, DATA])
  expect(drawn.filter(({ length }) => length === 3).length).toBeGreaterThan(60)
})

test('one of ours does in about every second schedule', () => {
  const topology = { machines: cluster({ both: 1 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } })) }
  const follower = { ...SIDE, unit: 'follower.service', file: '[X-Fleet]\nMachineOf=sidekick.service\n' } as Step
  const drawn = Array.from({ length: 80 }, (_, seed) => withOursNeeded({ ...of([follower], seed), topology }))
  const counts = Map.groupBy(drawn, (schedule) => String(unitsOf(schedule).map(({ name }) => name)))
  expect([...counts.keys()].toSorted()).toEqual(['follower.service', 'follower.service,sidekick.service,db.service'])
  for (const some of counts.values()) expect(some.length).toBeGreaterThan(25)
})

test('but not what a step brings, and not without end', () => {
  expect(withNeeded(of([SIDE, DATA]), own).steps).toEqual([SIDE, DATA, WEB])
  expect(unitsOf(withNeeded(of([step('start-unit', 'endless@1.service')]), own))).toHaveLength(100)
})

test.each([
  ['started', [DATA], undefined],
  ['loaded', [step('load-unit', 'data.mount')], undefined],
  ['missing', [], ['side@2.service', 'web@2.service']],
  ['only submitted', [step('submit-unit', 'data.mount')], ['side@2.service', 'web@2.service']],
  ['destroyed', [DATA, step('destroy-unit', 'data.mount')], ['side@2.service', 'web@2.service']],
])('who need not run where a required unit is %s', (_, steps, excused) => {
  expect(withoutDutyAlone(of([SIDE, WEB, ...steps]), own).expect?.notRunning).toEqual(excused)
})
