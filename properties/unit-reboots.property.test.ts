// A unit that reboots its machine takes no lock. That is played and judged as any other reboot; what is not played is no pass.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const MINUTE = 60_000
const [EVERYWHERE, ON_ONE] = ['[X-Fleet]\nGlobal=true\n', '[X-Fleet]\nMachineID=app-1\n']
const REBOOTS = '[Service]\nType=oneshot\nExecStart=/usr/bin/systemctl reboot\n'
const CRASHES = '[Service]\nExecStart=/usr/bin/app --exit 1 --after-ms 100000\n'

const order = (what: string, unit: string, file: string) => ({
  ...{ when: { at: 0 }, do: `${what}-unit`, machine: 'app-1', unit, file },
})
const job = (file: string) => order('start', 'job.service', file + ON_ONE)

/** A reboot at three minutes past each hour. */
const hourly = (where: string, timer = '', service = REBOOTS) => [
  order('load', 'job.service', service + where),
  order('start', 'job.timer', `[Timer]\nOnCalendar=*:03\n${timer}\n${where}`),
]

function tried(steps: readonly object[], app: object = {}, minutes = 5, startsAt?: string) {
  const groups = { etcd: { machines: 1, channel: false }, app: { machines: 3, channel: false, units: {}, ...app } }
  const all = [...steps, { when: { at: minutes * MINUTE }, do: 'wait' }]
  const schedule = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, startsAt, groups, steps: all }))
  const { judgement, recording } = runTrialNow(simWorld, schedule, reference)
  const objections = judgement.invariants.flatMap(({ id, verdict }) =>
    verdict.kind === 'holds' ? [] : [[id, verdict.kind === 'violated' ? verdict.violation.says : verdict.why]],
  )
  const reboots = recording.events.flatMap((event) => (event.kind === 'reboot.started' ? [event] : []))
  return { verdict: judgement.verdict, objections: Object.fromEntries(objections), reboots }
}

test('a timer that reboots all machines at the same time breaks the promises of the lock, and is named', () => {
  const named = expect.stringContaining('app-1 (since 03:00.0, ordered by job.service without the lock)')
  expect(tried(hourly(EVERYWHERE)).objections).toEqual({ 'never-all-rebooting': named, 'reboot-limit': named })
})

test('it is one too many beside a machine that has the lock, whichever begins first', () => {
  for (const at of [100_000, 130_000]) {
    const { objections } = tried([...hourly(ON_ONE), { when: { at }, do: 'ask-reboot', machine: 'app-2' }])
    expect(objections).toEqual({ 'reboot-limit': expect.stringContaining('ordered by job.service') })
  }
})

test.each([[{}], [{ strategy: 'off' }], [{ window: '12:00 1h' }]])(
  'one by itself is not blamed on the lock daemon of a machine with %j',
  (app) => {
    expect(tried(hourly(ON_ONE), app)).toMatchObject({
      verdict: 'holds',
      reboots: [{ machine: 'app-1', strategy: 'unit', orderedBy: 'job.service', revision: null }],
    })
  },
)

test.each([
  ['04:00', [3]],
  ['Mon 05:00 Europe/Berlin', [3]],
  ['2027-01-04 04:01', [4]],
  ['Thu 04:00', []],
  ['00:03', []],
])('a timer for %j goes by the calendar of the run', (when, minutes) => {
  const { reboots } = tried(hourly(ON_ONE, `OnCalendar=\nOnCalendar=${when}`), {}, 5, '2027-01-04T03:57:00Z')
  expect(reboots.map(({ at }) => Math.floor(at / MINUTE))).toEqual(minutes)
})

test.each(['sync', 'date', 'logger bye', 'echo bye', 'set -e', 'sleep 1'])(
  'a script goes on to its reboot after %s',
  (first) => {
    expect(tried(hourly(ON_ONE, '', `[Service]\nExecStart=/bin/sh -c "${first}; reboot"\n`)).reboots).toHaveLength(1)
  },
)

test('a reboot that a running unit has not come to is no pass', () => {
  const { objections } = tried([job('[Service]\nExecStart=/bin/sh -c "sleep 1d; reboot"\n')])
  expect(objections).toEqual({ 'steady-state': expect.stringMatching(/may take app-1 down .*this run has not tried/) })
})

test('RandomizedDelaySec= spreads them over that time', () => {
  const times = tried(hourly(EVERYWHERE, 'RandomizedDelaySec=10min'), {}, 14).reboots.map(({ at }) => at / MINUTE)
  expect(times).toHaveLength(3)
  expect(Math.max(...times) - Math.min(...times)).toBeGreaterThan(1)
  expect(times.filter((minute) => minute < 3 || minute > 13.1)).toEqual([])
})

test.each([
  ['FailureAction', CRASHES],
  ['FailureAction', `${CRASHES}Restart=always\n`],
  ['SuccessAction', '[Service]\nExecStart=/bin/sleep 100\n'],
  ['SuccessAction', '[Service]\nExecStart=/bin/sleep 100\nRestart=always\n'],
])('%s=reboot is played when the first run of %j is over', (name, service) => {
  const [first] = tried([job(`[Unit]\n${name}=reboot\n${service}`)]).reboots
  expect([first?.orderedBy, Math.floor((first?.at ?? 0) / 1_000)]).toEqual(['job.service', 160])
})

test.each([REBOOTS, '[Unit]\nStartLimitAction=reboot\n[Service]\nExecStart=/bin/false\nRestart=always\n'])(
  'a loop of reboots is put down to its unit: %j',
  (file) => {
    const { verdict, objections } = tried([job(file)])
    expect(verdict).toBe('undecided')
    expect(objections['steady-state']).toMatch(/^job\.service reboots app-1 again and again/)
  },
)

test.each([
  [
    'FailureAction=reboot\n[Service]\nExecStart=/usr/bin/app --exit 1 --after-ms 60000\n',
    /^job\.service failed on app-1/,
  ],
  [
    'FailureAction=reboot\n[Service]\nExecStart=/usr/bin/app --exit 1 --after-ms 1000\n',
    /^job\.service reboots app-1 again/,
  ],
])('a unit that is stopped in the end has not run by ending with each reboot: %j', (file, why) => {
  const stop = { when: { at: 4 * MINUTE }, do: 'stop-unit', machine: 'app-2', unit: 'job.service' }
  expect(tried([job(`[Unit]\n${file}`), stop]).objections).toEqual({ 'steady-state': expect.stringMatching(why) })
})

test('fleet is not blamed for a cluster that units keep from coming to rest', () => {
  const machines = cluster({ both: 3 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } }))
  const steps = [{ ...order('start', 'job.service', REBOOTS + EVERYWHERE), machine: 'm0' }]
  const setting = { seed: 1, topology: { machines }, tuning: { ...QUICK, fleet: QUICK_FLEET } }
  const schedule = parseSchedule(JSON.stringify({ seatrial: 'schedule', version: 1, ...setting, steps }))
  const { invariants } = runTrialNow(simWorld, schedule, reference).judgement
  expect(invariants.find(({ id }) => id === 'fleet-settles')?.verdict).toMatchObject({ kind: 'undecided' })
})

test.each([
  ['FailureAction', '[Service]\nExecStart=/usr/bin/app\n'],
  ['SuccessAction', '[Service]\nExecStart=/usr/bin/app\n'],
  ['StartLimitAction', `${CRASHES}Restart=always\n`],
])('%s= that does not come about is none', (name, service) => {
  expect(tried([job(`[Unit]\n${name}=reboot\n${service}`)])).toMatchObject({ verdict: 'holds', reboots: [] })
})

test.each([
  [
    `${REBOOTS}ExecStartPre=/usr/bin/locksmithctl lock\n`,
    /may take app-1 down .*\(systemctl reboot\), which this run has not tried/,
  ],
  ['[Service]\nType=oneshot\nExecStart=/usr/bin/systemctl poweroff\n', /may take app-1 down .*, which no trial plays/],
  [
    `[Unit]\nFailureAction=reboot-force\n${CRASHES}Restart=always\n`,
    /takes app-1 down .*\(FailureAction=reboot-force\)/,
  ],
  ['[Unit]\nSuccessAction=poweroff\n[Service]\nType=oneshot\nExecStart=/bin/sleep 1\n', /takes app-1 down/],
  ['[Unit]\nStartLimitAction=poweroff\n[Service]\nExecStart=/bin/false\nRestart=always\n', /takes app-1 down/],
])('what is not played is no pass: %j', (file, why) => {
  const { objections, reboots } = tried([job(file)])
  expect({ objections, reboots }).toEqual({ objections: { 'steady-state': expect.stringMatching(why) }, reboots: [] })
})

test('a unit that had left its machine before the reboot is not missed after it', () => {
  const web = order('start', 'web.service', '[Service]\nExecStart=/usr/bin/app\n')
  const fenced = job('[Unit]\nFailureAction=reboot\n[Service]\nExecStart=/usr/bin/app\n')
  const hang = { when: { at: MINUTE }, do: 'hang', machine: 'app-1', forMs: 3 * MINUTE }
  const { objections, reboots } = tried([web, { ...fenced, when: { at: 10_000 } }, hang])
  expect({ objections, reboots }).toMatchObject({ reboots: [{ machine: 'app-1' }] })
  expect(objections).toEqual({})
})
