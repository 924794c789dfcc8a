// A policy that an everyday rollout breaks is not left to chance, neither by a drawn hunt nor by every schedule of one step.

import { expect, test } from '@jest/globals'
import { ownUnits } from '../src/actions/unit-pool.ts'
import type { AtWorkOptions } from '../src/harness/at-work.ts'
import { Batches } from '../src/harness/draws.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { Rollouts } from '../src/harness/rollouts.ts'
import { everyOne } from '../src/harness/small-scope/clusters.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import type { ScheduleOptions } from '../src/schedule/arbitrary.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { type Schedule, scheduleSchema } from '../src/schedule/schedule.ts'
import { unitsBrought } from '../src/schedule/with-units.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { huntToTheEnd } from './hunts.ts'

function clusterOf(groups: object, more: ScheduleOptions = {}) {
  const { topology, tuning } = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups }))
  return { topology, tuning, world: simWorld, ...more }
}

const WEB = '[Service]\nExecStart=/usr/bin/docker run --rm example/web\n'
const replicas = (text: string) => ownUnits([1, 2, 3].map((nth) => ({ name: `web@${nth}.service`, text })))
const SLOW = {
  units: replicas(`${WEB.replace('--rm', '--rm -p 80:80')}[X-Fleet]\nConflicts=web@*\n`),
  apps: { 'example/web': { answersAfterMs: 300_000 } },
}
const APP = { machines: 3, units: {} }

const plainRollouts = (options: AtWorkOptions) => new Rollouts(options).plain
const played = (schedule: Schedule) => runTrialNow(simWorld, scheduleSchema.parse(schedule), reference)

test.each([
  ['at any time', {}],
  ['in a window that is shorter than their start', { window: 'Thu 04:00 4m' }],
])('replicas that take longer than a reboot %s are the first find', (_, hours) => {
  const own = clusterOf({ etcd: 3, app: { ...APP, ...hours } }, SLOW)
  const outcome = huntToTheEnd({ ...own, platform: reference, seed: 3, maxRuns: 1, isSmallEnough: () => true })
  expect(outcome).toMatchObject({ kind: 'found', invariant: 'replicas-available' })
})

test('with a soak that is long enough they hold, and each machine has rebooted, also on a channel of its own', () => {
  const runs = plainRollouts(clusterOf({ etcd: 3, app: { ...APP, soak: '6m', channel: 'ours' } }, SLOW)).map(played)
  const seen = runs.map(({ judgement, recording }) => [
    judgement.verdict,
    recording.events.filter(({ kind }) => kind === 'reboot.started').length,
  ])
  expect(seen).toEqual([
    ['holds', 6],
    ['holds', 6],
  ])
})

test('a job that is left to its timer is not started by the boots of a rollout', () => {
  const everywhere = (name: string, text: string) => ({ name, text: `${text}[X-Fleet]\nGlobal=true\n` })
  const files = [
    everywhere('web.service', WEB.replace('--rm', '--rm --name web')),
    everywhere('reload.service', '[Service]\nType=oneshot\nExecStart=/usr/bin/docker kill -s HUP web\n'),
    everywhere('reload.path', '[Path]\nPathChanged=/etc/web.conf\n'),
  ]
  const verdicts = (triggered: string[]) =>
    plainRollouts(clusterOf({ etcd: 3, app: APP }, { units: ownUnits(files, [], triggered) })).map(
      (schedule) => played(schedule).judgement.verdict,
    )
  expect(verdicts(['reload.service'])).toEqual(['holds', 'holds'])
  expect(verdicts([])).toEqual(['undecided', 'undecided'])
})

test('windows that meet in summer alone have a rollout of their own', () => {
  const member = (window: string, timeZone = 'UTC') => ({ machines: 1, etcd: true, window, timeZone })
  const own = clusterOf(
    { a: member('Sun 03:00 1h', 'Europe/Berlin'), b: member('Sun 01:00 30m'), c: member('Tue 03:00 1h') },
    { without: ['publish'] },
  )
  expect(plainRollouts(own).flatMap((schedule) => violatedBy(played(schedule).judgement))).toEqual(['etcd-quorum'])
})

test('they take turns with drawn schedules, in the first batch alone, and have no step that is left out', () => {
  const { world, ...own } = clusterOf({ etcd: 3 })
  const [asked, released] = plainRollouts({ ...own, world })
  const [drawn, mixed] = [new Batches(own, 1), new Batches({ ...own, world }, 1)]
  expect(mixed.at(0)).toEqual(drawn.at(0).with(0, asked!).with(2, released!))
  expect(mixed.at(1)).toEqual(drawn.at(1))
  expect(plainRollouts({ ...own, world, without: ['ask-reboot'] })).toEqual([released])
})

test.each([
  [
    'replicas-available',
    clusterOf(
      { etcd: 3, app: { ...APP, machines: 2, channel: false } },
      { units: replicas(WEB), without: ['publish'] },
    ),
  ],
  ['etcd-quorum', clusterOf({ etcd: { machines: 3, channel: 'stable', boots: '8m' } }, { limits: { etcd: 2 } })],
])('one step is enough to break %s: units are up before it, and a release comes with its promotions', (id, own) => {
  const schedules = everyOne(own, 1)
  const broken: string[] = []
  for (const schedule of schedules.at(0)) {
    const tried = played(schedule)
    if (broken.push(...violatedBy(tried.judgement)) > 0) break
    schedules.saw(tried)
  }
  expect(broken).toContain(id)
})

test('replicas that gather only while a machine is away are found among the first schedules', () => {
  const own = clusterOf({ etcd: 3, app: { ...APP, machines: 4 } }, { units: replicas(WEB) })
  const broken = (schedules: readonly Schedule[]) => schedules.flatMap((each) => violatedBy(played(each).judgement))
  expect(broken(plainRollouts(own))).toEqual([])
  const outages = new Batches(own, 1).at(0).filter((_, place) => place % 8 === 7)
  expect(new Set(broken(outages))).toEqual(new Set(['replicas-available']))
})

test('a rollout has the units that the file starts, also from a template, and begins soon after they are up', () => {
  const steps = [
    ...['web@', 'tool@', 'db'].map((name) => ({ do: 'submit-unit', unit: `${name}.service`, file: WEB })),
    ...['x', 'y', 'z'].map((name) => ({ do: 'start-unit', unit: `web@${name}.service` })),
  ].map((step) => ({ when: { at: 0 }, machine: 'app-1', ...step }))
  const groups = { etcd: 3, app: APP }
  const { unitFiles = [], needNotRun } = unitsBrought(
    parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps })),
  )
  const [rollout] = plainRollouts(clusterOf(groups, { units: ownUnits(unitFiles, needNotRun) }))
  expect(rollout!.steps.flatMap((step) => ('unit' in step ? `${step.do} ${step.unit}` : []))).toEqual([
    ...['x', 'y', 'z'].map((name) => `start-unit web@${name}.service`),
    'load-unit db.service',
  ])
  expect(Object.values(rollout!.steps.at(-1)!.when)[0]).toBeLessThan(120_000)
})

test('a unit that need not run is not loaded where that step is left out', () => {
  const files = ['web', 'db'].map((name) => ({ name: `${name}.service`, text: WEB }))
  const own = clusterOf({ etcd: 3, app: APP }, { units: ownUnits(files, ['db.service']), without: ['load-unit'] })
  const [rollout] = plainRollouts(own)
  expect(rollout!.steps.filter((step) => 'unit' in step)).toMatchObject([{ do: 'start-unit', unit: 'web.service' }])
})
