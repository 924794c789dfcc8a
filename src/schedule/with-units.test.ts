import { expect, test } from '@jest/globals'
import { QUICK, QUICK_FLEET } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { withUnits } from './with-units.ts'

const at = { at: 500 }
const [WEB, DB] = [
  { name: 'web@.service', text: 'their web' },
  { name: 'db.service', text: 'their db' },
]

const machines = cluster({ both: 2 }).machines
function schedule(steps: readonly Step[], fleet = true): Schedule {
  const having = machines.map((spec) => (fleet ? { ...spec, fleet: { metadata: {} } } : spec))
  const tuning = { ...QUICK, fleet: QUICK_FLEET }
  return { seatrial: 'schedule', version: 1, seed: 1, topology: { machines: having }, tuning, steps }
}
const started = (steps: readonly Step[]) =>
  withUnits(schedule(steps), [WEB, DB])?.steps.map((step) =>
    'unit' in step ? [step.do, step.unit, 'file' in step ? step.file : undefined].join(' ') : step.do,
  )

test('units are started at the beginning, two instances of a template', () => {
  expect(started([{ when: at, do: 'ask-reboot', machine: 'm0' }])).toEqual([
    'start-unit web@1.service their web',
    'start-unit web@2.service their web',
    'start-unit db.service their db',
    'ask-reboot',
  ])
  expect(withUnits(schedule([]), [DB])?.steps[0]?.when).toEqual({ at: 0 })
})

test('or those that have files of their own, and so has their sidekick', () => {
  const side = { name: 'side@.service', text: 'MachineOf=web@%i.service' }
  const files = [WEB, { ...WEB, name: 'web@80.service' }, side, { ...WEB, name: 'other@.service' }]
  expect(withUnits(schedule([]), files)?.steps).toMatchObject(
    ['web@80', 'side@80', 'other@1', 'other@2'].map((name) => ({ unit: `${name}.service` })),
  )
})

test('or those instances that the schedule names', () =>
  expect(started([{ when: at, do: 'stop-unit', machine: 'm0', unit: 'web@blue.service' }])).toEqual([
    'start-unit web@blue.service their web',
    'start-unit db.service their db',
    'stop-unit web@blue.service ',
  ]))

test('a step that brings a file of one of the names brings theirs, when it would have', () =>
  expect(started([{ when: at, do: 'start-unit', machine: 'm1', unit: 'web@7.service', file: 'old' }])).toEqual([
    'start-unit db.service their db',
    'start-unit web@7.service their web',
  ]))

test('without a machine that runs units there is nothing to start', () =>
  expect(withUnits(schedule([], false), [DB])).toBeUndefined())
