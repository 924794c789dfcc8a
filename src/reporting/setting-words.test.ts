import { expect, test } from '@jest/globals'
import type { MachineSpec } from '../machine/topology.ts'
import { LEISURELY, QUICK, QUICK_FLEET, REALISTIC, type Tuning } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { formats } from './formats/index.ts'
import { violatedSample } from './sample-result.ts'
import { settingWords } from './setting-words.ts'

function resultWith(machines: readonly MachineSpec[], ...files: readonly string[]) {
  const result = violatedSample()
  const steps = files.map((file, nth): Step => ({
    when: { at: 0 },
    do: 'start-unit',
    machine: 'm0',
    unit: `u${nth}.service`,
    file,
  }))
  return { ...result, schedule: { ...result.schedule, topology: { machines }, steps } }
}

test('machines that are alike share a line, with all that their reboots and units go by', () => {
  const own = { window: { start: 'Sun 02:00', length: '1h' }, soakMs: 60_000, fleet: { metadata: { disk: 'ssd' } } }
  const machines = cluster({ members: 5, workers: 1 }).machines.map((spec) => ({
    ...spec,
    ...(spec.group === 'app' && own),
  }))
  expect(settingWords(resultWith(machines))).toEqual([
    'm0, m1 and 3 more: member of etcd; strategy etcd-lock; reboot group etcd',
    'm5: strategy etcd-lock; reboot group app; window Sun 02:00 1h UTC; soak 1 min; fleet (disk=ssd)',
  ])
})

const FILE =
  '[Service]\nEnvironment=KEY=hidden\nExecStart=/bin/app \\\n  -e KEY="hidden too" --password hidden db://me:hidden@db\n[X-Fleet]\nGlobal=true\n'

test('each file is there once, with its commands last and without the values of variables', () => {
  expect(settingWords(resultWith([], FILE, FILE, '[Service'))).toEqual([
    'u0.service, u1.service (steps 1, 2): Global=true; ExecStart=/bin/app -e KEY=… --password … db://…@db',
    'u2.service (step 3): cannot be read',
  ])
})

test('of many files the rest is counted', () => {
  const files = Array.from({ length: 9 }, (_, nth) => `[Service]\nExecStart=/bin/app${nth}\n`)
  expect(settingWords(resultWith([], ...files)).slice(6)).toEqual(['and 3 more files'])
})

test.each(formats.filter(({ id }) => id !== 'json'))('the report as $id has them', ({ render }) => {
  expect(render(violatedSample(), { colour: false })).toContain('member of etcd; strategy')
})

test('a password on the line after its flag is left out too', () => {
  const file = '[Service]\nExecStart=/bin/app --password \\\n\thidden\n'
  expect(settingWords(resultWith([], file))).toEqual(['u0.service (step 1): ExecStart=/bin/app --password …'])
})

test('a few times that are not those of the pace are named, and times of their own are not', () => {
  const linesWith = (tuning: Tuning) => {
    const result = resultWith([])
    return settingWords({ ...result, schedule: { ...result.schedule, tuning } })
  }
  const fleet = { ...QUICK_FLEET, fenceMs: 2_500 }
  expect(linesWith({ ...QUICK, bootMs: 40, fleet })).toEqual([
    'times: bootMs 40 (usually 200), fleet.fenceMs 2500 (usually 500)',
  ])
  expect(linesWith({ ...QUICK, fleet: { ...QUICK_FLEET, orderMs: 10 } })).toEqual([
    'times: fleet.orderMs 10 (usually 0)',
  ])
  for (const tuning of [QUICK, REALISTIC, LEISURELY]) expect(linesWith(tuning)).toEqual([])
})
