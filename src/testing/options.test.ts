import { expect, test } from '@jest/globals'
import { SAMPLE_UNITS } from '../actions/unit-pool.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { expectTrial } from './expect-trial.ts'

const topology = cluster({ both: 3 })
const changed = (more: object) => ({ machines: topology.machines.map((machine) => ({ ...machine, ...more })) })

test.each([
  ['its own', { tuning: { ...QUICK, goodAfterMs: 555 } }, 555],
  ['quick ones, where it has none', {}, QUICK.goodAfterMs],
  ['those of a pace', { tuning: { ...QUICK, goodAfterMs: 555 }, pace: 'quick' as const }, QUICK.goodAfterMs],
])('the times of a cluster are %s', async (_, options, expected) => {
  const seen = new Set<number>()
  const watched: Platform = {
    ...reference,
    proveBoot(context) {
      seen.add(context.tuning.goodAfterMs)
      return reference.proveBoot(context)
    },
  }
  await expectTrial(watched).toHold({ runs: 1, topology, ...options })
  expect([...seen]).toEqual([expected])
})

test.each<[string, object]>([
  ['updates cannot be always: no machine of the topology has a channel', { topology, updates: 'always' }],
  ['fleet cannot be always: no machine of the topology has fleet', { topology, fleet: 'always' }],
  ['updates cannot be never', { topology: changed({ channel: 'stable' }), updates: 'never' }],
  ['limits needs a topology', { limits: { '': 3 } }],
  ['tuning needs a topology', { tuning: QUICK }],
  ['startsAt needs a topology', { startsAt: '2030-01-01T00:00:00Z' }],
  ['apps needs a topology', { apps: { web: {} } }],
  ['units: no machine would run them', { units: SAMPLE_UNITS, fleet: 'never' }],
  ['units: no machine would run them', { units: SAMPLE_UNITS, topology }],
  ['turns cannot be false', { turns: false }],
  ['limits: no machine is in a group "defualt", expected one of ""', { topology, limits: { defualt: 3 } }],
  ['limits[""] is "two"', { topology, limits: { '': 'two' } }],
  ['options.startsAt: ', { topology, startsAt: 'tomorrow' }],
  ['topology.machines[0]: has no field "stratgy"', { topology: changed({ stratgy: 'reboot' }) }],
  ['topology.machines[0].strategy: ', { topology: changed({ strategy: 'etcd_lock' }) }],
  ['tuning: has no field "botMs"', { topology, tuning: { ...QUICK, botMs: 1 } }],
  ['needs tuning.updates', { topology: changed({ channel: 'stable' }), tuning: QUICK }],
  ['options.timeoutMs is -1', { timeoutMs: -1 }],
])('refused: %s', (says, options) =>
  expect(expectTrial(reference).toHold({ runs: 1, out: '\0', ...options })).rejects.toThrow(says),
)

test.each<object>([
  { topology, updates: 'never', fleet: 'never', limits: { '': 1 }, startsAt: '2030-01-01T00:00:00Z' },
  { topology: changed({ channel: 'stable' }), updates: 'always' },
  { topology: changed({ fleet: { metadata: {} } }), fleet: 'always', tuning: QUICK },
  { limits: undefined, startsAt: undefined },
])('options that mean something are taken (%#)', async (options) => {
  expect(await expectTrial(reference).toHold({ runs: 1, ...options })).toMatchObject({ runs: 1 })
})

test.each([
  ['steps[0].do: unknown step "ask-rebot"', { do: 'ask-rebot', machine: 'm0' }],
  ['has no field "forMS"', { do: 'power-cut', machine: 'm0', forMS: 500 }],
  ['names an unknown machine "m9"', { do: 'ask-reboot', machine: 'm9' }],
])('a schedule is held to what its file would be: %s', (says, step) => {
  const steps = [{ when: { at: 0 }, ...step }]
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology, tuning: QUICK, steps } as Schedule
  return expect(expectTrial(reference).toHoldOn(schedule, { out: '\0' })).rejects.toThrow(says)
})
