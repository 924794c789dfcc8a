// `Conflicts=` is an option of systemd too, and under `[Unit]` it means something else. That slip is easily made, and has to be named.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const APP = '[Service]\nExecStart=/usr/bin/app\n'

const start = { do: 'start-unit', machine: 'm0' } as const

const judged = (steps: Schedule['steps']) =>
  runTrialNow(
    simWorld,
    {
      ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: fleetTimes(QUICK), steps },
      topology: { machines: cluster({ both: 1 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
    },
    reference,
  ).judgement

test('fleet is not blamed for a unit that gave way to one which has gone since', () => {
  const { verdict } = judged([
    { when: { at: 0 }, ...start, unit: 'a.service', file: `${APP}ExecStartPre=-/usr/bin/sleep 2\n` },
    { when: { at: 1_000 }, ...start, unit: 'b.service', file: `[Unit]\nConflicts=a.service\n${APP}` },
    { when: { at: 3_000 }, do: 'destroy-unit', machine: 'm0', unit: 'b.service' },
  ])
  expect(verdict).toBe('undecided')
})

test.each([
  ['while it starts', 'ExecStartPre=/usr/bin/sleep 2\n'],
  ['in a command that may fail', 'ExecStartPre=-/usr/bin/sleep 2\n'],
  ['once it runs', ''],
])('a unit that systemd stops for another %s is said to have given way, and fleet is not blamed', (_, more) => {
  const { verdict, invariants } = judged([
    { when: { at: 0 }, ...start, unit: 'a.service', file: `[Unit]\nConflicts=b.service\n${APP}${more}` },
    { when: { at: 1_000 }, ...start, unit: 'b.service', file: APP },
  ])
  expect(verdict).toBe('undecided')
  expect(JSON.stringify(invariants.find(({ id }) => id === 'steady-state')?.verdict)).toMatch(
    /a\.service .*had to give way to b\.service on m0: Conflicts= under \[Unit\]/,
  )
})
