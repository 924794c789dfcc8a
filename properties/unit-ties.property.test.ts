// Units that need others, as systemd and fleet treat them between them: what comes of each, and that no promise is broken.

import { expect, test } from '@jest/globals'
import neededNeverStopped from '../platforms/seeded-bugs/needed-never-stopped.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { runningIn } from './fleet-running.ts'

const { machines } = cluster({ both: 3 })
const topology = { machines: machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) }

const [DB, APP] = ['db.service', 'app.service']
const file = (unit: string, fleet = '', program = '/usr/bin/app'): string =>
  `[Unit]\n${unit}\n\n[Service]\nExecStart=${program}\n\n[X-Fleet]\n${fleet}\n`
const TOGETHER = `MachineOf=${DB}`

type Order = readonly ['load-unit' | 'start-unit' | 'stop-unit' | 'unload-unit' | 'destroy-unit', string, string?]

const ordered = (orders: readonly Order[]): readonly Step[] =>
  orders.map(
    ([verb, unit, text], index) =>
      ({ when: { at: 1_500 * index }, do: verb, machine: 'm0', unit, ...(text && { file: text }) }) as Step,
  )

const played = (steps: readonly Step[], platform = reference) =>
  runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 1, topology, tuning: fleetTimes(QUICK), steps },
    platform,
  )

test.each<[string, readonly Order[], readonly string[]]>([
  ['requires one that is loaded', [['load-unit', DB, file('')], ['start-unit', APP, file(`Requires=${DB}`, TOGETHER)]], [APP, DB]], // oxfmt-ignore
  ['requires one that is loaded, and waits for it', [['load-unit', DB, file('')], ['start-unit', APP, file(`Requires=${DB}\nAfter=${DB}`, TOGETHER)]], [APP, DB]], // oxfmt-ignore
  ['is bound to one that is loaded', [['load-unit', DB, file('')], ['start-unit', APP, file(`BindsTo=${DB}`, TOGETHER)]], [APP, DB]], // oxfmt-ignore
  ['needs one to be up that is loaded', [['load-unit', DB, file('')], ['start-unit', APP, file(`Requisite=${DB}\nAfter=${DB}`, TOGETHER)]], []], // oxfmt-ignore
  ['requires one on another machine', [['start-unit', DB, file('')], ['start-unit', APP, file(`Requires=${DB}`, `Conflicts=${DB}`)]], [DB]], // oxfmt-ignore
  ['requires one that nobody knows', [['start-unit', APP, file(`Requires=${DB}`)]], []],
  ['wants one that nobody knows', [['start-unit', APP, file(`Wants=${DB}`)]], [APP]],
  ['is bound to one that fails', [['start-unit', DB, file('', '', '/usr/bin/app --exit 1')], ['start-unit', APP, file(`BindsTo=${DB}\nAfter=${DB}`, TOGETHER)]], []], // oxfmt-ignore
  ['requires one that is stopped', [['start-unit', DB, file('')], ['start-unit', APP, file(`Requires=${DB}`, TOGETHER)], ['stop-unit', DB]], []], // oxfmt-ignore
  ['is stopped, and had one started', [['load-unit', DB, file('')], ['start-unit', APP, file(`Requires=${DB}`, TOGETHER)], ['stop-unit', APP]], []], // oxfmt-ignore
])('a unit that %s', (_, orders, running) => {
  const { schedule, recording, judgement } = played(ordered(orders))
  expect(violatedBy(judgement)).toEqual([])
  expect(Object.keys(runningIn(schedule, recording.events)).toSorted()).toEqual(running)
})

test.each([
  ['is not there', [['start-unit', APP, file(`Requires=${DB}`)]]],
  ['fails', [['start-unit', DB, file('', '', '/usr/bin/app --exit 1')], ['start-unit', APP, file(`Requires=${DB}\nAfter=${DB}`, TOGETHER)]]], // oxfmt-ignore
] satisfies [string, Order[]][])(
  'machines reboot one after the other though a unit requires one that %s',
  (_, orders) => {
    const reboots = machines.map(({ id: machine }) => ({ when: { at: 4_000 }, do: 'ask-reboot' as const, machine }))
    const { judgement } = played([...ordered(orders), ...reboots])
    expect([violatedBy(judgement), judgement.waits]).toEqual([[], undefined])
  },
)

test('a run that ends with a stop lasts until the stop has happened, or is overdue', () => {
  const wanting = ordered([
    ['start-unit', DB, file('')],
    ['start-unit', APP, file(`Wants=${DB}`, TOGETHER)],
  ])
  const steps: Step[] = [...wanting, { when: { at: 5_000 }, do: 'stop-unit', machine: 'm0', unit: DB }]
  const [obeyed, ignored] = [played(steps), played(steps, neededNeverStopped)]
  expect([violatedBy(obeyed.judgement), violatedBy(ignored.judgement)]).toEqual([[], ['stopped-though-needed']])
  expect(obeyed.recording.endedAt).toBeLessThan(ignored.recording.endedAt - 2 * QUICK.callTimeoutMs)
})
