import { describe, expect, test } from '@jest/globals'
import { ownUnits } from '../actions/unit-pool.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { withNeeded, withOursNeeded, withoutDutyAlone } from './needed-units.ts'
import type { Schedule, Step } from './schedule.ts'
import { leftToTriggers } from './triggered-units.ts'
import { unitsBrought, unitsOf, unitsOfFolder } from './with-units.ts'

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

test('a unit that is started without a file need not run, unless another step has one', () => {
  const { file: _, ...byName } = DATA as Step & { file: string }
  expect(withoutDutyAlone(of([byName as Step]), own).expect?.notRunning).toEqual(['data.mount'])
  expect(withoutDutyAlone(of([DATA, byName as Step]), own).expect).toBeUndefined()
})

describe('a job that is left to its timer', () => {
  const texts = {
    'backup.timer': '[Timer]\nOnCalendar=daily\n',
    'backup.service': '[Unit]\nRequisite=db.service\n',
    'db.service': '[Service]\nExecStart=/usr/bin/app\n',
  }
  const { unitFiles, triggered } = unitsOfFolder(Object.entries(texts).map(([name, text]) => ({ name, text })))
  const timed = ownUnits(unitFiles, [], triggered).own
  const order = (does: string, unit: keyof typeof texts) => ({ ...step(does, unit), file: texts[unit] }) as Step
  const [timer, db] = [order('start-unit', 'backup.timer'), order('start-unit', 'db.service')]
  const [loaded, started] = [order('load-unit', 'backup.service'), order('start-unit', 'backup.service')]

  test('is loaded with it, and what it needs is started', () => {
    expect(withNeeded(of([timer]), timed).steps).toEqual([timer, loaded, db])
  })

  test('need not run in a drawn schedule, nor need its timer', () => {
    const { expect: expected } = withoutDutyAlone(of([timer, started, db]), timed)
    expect(expected?.notRunning).toEqual(['backup.service', 'backup.timer'])
  })

  test('is loaded before its timer is started, where all units are', () => {
    const later = { ...timer, when: { at: QUICK.callTimeoutMs } }
    expect(leftToTriggers(of([timer, started, db]), ['backup.service']).steps).toEqual([later, loaded, db])
  })

  test('is one of a schedule that only loads it, and expects it to run', () => {
    expect(unitsBrought(of([timer, loaded, db])).triggered).toEqual(['backup.service'])
    expect(unitsBrought(of([timer, started, db])).triggered).toBeUndefined()
    const expectation = { violated: [], notRunning: ['backup.service'] }
    expect(unitsBrought({ ...of([timer, loaded, db]), expect: expectation }).triggered).toBeUndefined()
  })
})
