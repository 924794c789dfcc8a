// What a run says of people's units that have to do with each other: what systemd does by their files is not blamed on fleet.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const MINUTE = 60_000
const RUNS = 'ExecStart=/usr/bin/app'
const CRASHES = `${RUNS} --exit 1 --after-ms 20000`

const order = (what: string, unit: string, at = 0) => ({ when: { at }, do: `${what}-unit`, machine: 'app-1', unit })
const file = (about: string, service: string) => ({ file: `[Unit]\n${about}\n[Service]\n${service}\n` })
const start = (unit: string, about: string, service = RUNS) => ({ ...order('start', unit), ...file(about, service) })
const load = (unit: string, about: string, service = RUNS) => ({ ...order('load', unit), ...file(about, service) })

/** Each promise that does not hold, with its reason. */
function objections(...steps: readonly object[]): readonly string[] {
  const groups = { etcd: { machines: 1, channel: false }, app: { machines: 1, channel: false, units: {} } }
  const all = [...steps, { when: { at: 5 * MINUTE }, do: 'wait' }]
  const schedule = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps: all }))
  return runTrialNow(simWorld, schedule, reference).judgement.invariants.flatMap(({ id, verdict }) => {
    if (verdict.kind === 'holds') return []
    return `${id}: ${verdict.kind === 'violated' ? verdict.violation.says : verdict.why}`
  })
}

const undecided = (why: RegExp) => [expect.stringMatching(new RegExp(`^steady-state: .*${why.source}`))]

test.each([
  ['is part of it', '', 'PartOf=db.service'],
  ['it propagates its stop to', 'PropagatesStopTo=web.service', ''],
])('a unit has run that takes long to stop with one that %s', (_, ofDb, ofWeb) => {
  const units = [start('db.service', ofDb), start('web.service', ofWeb, `${RUNS} --stop-ms 3000`)]
  expect(objections(...units, order('stop', 'db.service', MINUTE))).toEqual([])
})

test('units that go with each other are restarted once, and not by fleet', () => {
  const stack = start('stack.service', 'BindsTo=web.service')
  const web = load('web.service', 'PartOf=stack.service', `${CRASHES}\nRestart=always\nRestartSec=10`)
  expect(objections(web, stack).filter((each) => !each.startsWith('steady-state'))).toEqual([])
})

test.each([
  ['StopWhenUnneeded=yes', /web\.service was stopped on app-1/],
  ['RefuseManualStart=yes', /web\.service failed on app-1 \(refused\).*RefuseManualStart=/],
])('a unit with %s that nobody needs has not run', (setting, why) => {
  expect(objections(start('web.service', setting))).toEqual(undecided(why))
})

test.each(['StopWhenUnneeded=yes', 'RefuseManualStart=yes'])('one with %s runs for another', (setting) => {
  expect(objections(load('db.service', setting), start('web.service', 'Requires=db.service'))).toEqual([])
})

test('a unit that refuses its stop is told as the reason', () => {
  const said = objections(start('web.service', 'RefuseManualStop=yes'), order('stop', 'web.service', 2 * MINUTE))
  expect(said).toContainEqual(expect.stringMatching(/^fleet-settles: .*with RefuseManualStop=yes/))
})

test('also where another one needs it', () => {
  const db = start('db.service', 'RefuseManualStop=yes')
  const said = objections(db, start('web.service', 'Wants=db.service'), order('stop', 'db.service', 2 * MINUTE))
  expect(said).toContainEqual(expect.stringMatching(/^stopped-though-needed: .*with RefuseManualStop=yes/))
})

test.each([
  ['restart', []],
  ['stop', undecided(/web\.service had run, and is down in the end/)],
  ['kill', undecided(/web\.service had run, and is down in the end/)],
])('a timer whose job has systemctl %s an app', (verb, expected) => {
  const job = load('job.service', '', `Type=oneshot\nExecStart=/usr/bin/systemctl ${verb} web`)
  const timer = { ...order('start', 'job.timer'), file: '[Timer]\nOnActiveSec=2min\n' }
  expect(objections(start('web.service', '', `${RUNS} --port 80`), job, timer)).toEqual(expected)
})

test('a unit that is only loaded runs with its claim where another has systemctl start it', () => {
  const job = start('job.service', '', 'Type=oneshot\nExecStart=/usr/bin/systemctl start web')
  expect(objections(load('web.service', ''), job)).toEqual([])
})
