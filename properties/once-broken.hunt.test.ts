// Schedules that once broke a promise of the reference. Each was found by a hunt; what it was is mended, and stays so.

import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { hasUpdates, type Topology } from '../src/machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const APP = '[Service]\nExecStart=/usr/bin/app --port 8080\n'
const SLOW = `${APP.trimEnd()} --start-ms 1000\n`
const LONER = '[Service]\nExecStart=/usr/bin/app --stop-ms 300\n\n[X-Fleet]\nGlobal=true\nConflicts=my-app@*.service\n'
const NAME = 'my-app@1.service'
const PLAIN = '[Service]\nExecStart=/usr/bin/app\n'
const WITH_B = `[Unit]\nRequires=b.service\nAfter=b.service\n\n${PLAIN}\n[X-Fleet]\nMachineOf=b.service\n`

const FAILS_TO_STOP = `[Unit]\nOnFailure=b.service\n\n${PLAIN.trimEnd()} --ignore-term\n\n[X-Fleet]\nMachineOf=b.service\n`

/** Its machine has to fetch the image first. */
const PULLED = `[Service]
ExecStart=/usr/bin/docker run --rm --name web-%i -p 80:8080 example/web

[X-Fleet]
Conflicts=web@*.service
`

const UPDATING: Topology = {
  machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, channel: 'alpha' })),
}

const started = (at: number, unit: string, file: string): Step => ({
  when: { at },
  do: 'start-unit',
  machine: 'm1',
  unit,
  file,
})

interface Found {
  readonly topology: Topology
  /** It showed in some seeds only. */
  readonly seeds: number
  readonly steps: readonly Step[]
}

const found: Readonly<Record<string, Found>> = {
  'a boot was good while an app elsewhere still waited for its image': {
    topology: {
      machines: UPDATING.machines.map((machine, n) => ({ ...machine, channel: ['alpha', 'beta', 'stable'][n] })),
    },
    seeds: 50,
    steps: [
      started(0, 'web@2.service', PULLED),
      { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'web@1.service', file: PULLED },
      { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
      { when: { at: 1000 }, do: 'promote', version: '1.1.0', channel: 'beta' },
    ],
  },
  'an engine that had heard late of everything took a unit from a machine that was back from its reboot': {
    topology: cluster({ both: 3 }),
    seeds: 50,
    steps: [
      { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'my-app@4.service', file: SLOW },
      { when: { at: 0 }, do: 'ask-reboot', machine: 'm1' },
      { when: { at: 1000 }, do: 'defragment', machine: 'm1', forMs: 10_000 },
      { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' },
    ],
  },
  'a unit was started for another that requires it, from a new file on the claim to the old one': {
    topology: UPDATING,
    seeds: 300,
    steps: [
      started(0, 'b.service', PLAIN),
      started(100, 'a.service', WITH_B),
      started(1_000, 'b.service', `${PLAIN}Nice=5\n`),
    ],
  },
  'a unit was never started, since the one that it waited for was stopped while it started': {
    topology: cluster({ both: 3 }),
    seeds: 5,
    steps: [
      started(0, 'a.service', WITH_B),
      started(0, 'b.service', `${PLAIN}ExecStartPre=/bin/sleep 1\n`),
      { when: { at: 500 }, do: 'stop-unit', machine: 'm1', unit: 'b.service' },
    ],
  },
  'no boot was good, since a unit was waited for that needs one which lacks another': {
    topology: cluster({ both: 3 }),
    seeds: 5,
    steps: [
      started(0, 'a.service', WITH_B),
      {
        when: { at: 0 },
        do: 'load-unit',
        machine: 'm1',
        unit: 'b.service',
        file: `[Unit]\nBindsTo=c.service\n\n${PLAIN}`,
      },
      { when: { at: 2_000 }, do: 'ask-reboot', machine: 'm1' },
      { when: { at: 2_100 }, do: 'ask-reboot', machine: 'm2' },
    ],
  },
  'nor where that needs a global unit which spares its machine': {
    topology: cluster({ both: 3 }),
    seeds: 5,
    steps: [
      started(0, 'a.service', `[Unit]\nRequires=b.service\n\n${PLAIN}`),
      started(0, 'b.service', `${PLAIN}\n[X-Fleet]\nGlobal=true\nConflicts=a.service\n`),
      { when: { at: 2_000 }, do: 'ask-reboot', machine: 'm1' },
    ],
  },
  'a unit that was killed for a reboot had its OnFailure= started, whose claim was given back by then': {
    topology: cluster({ both: 3 }),
    seeds: 50,
    steps: [
      { when: { at: 0 }, do: 'load-unit', machine: 'm1', unit: 'b.service', file: PLAIN },
      started(0, 'a.service', FAILS_TO_STOP),
      { when: { at: 2_000 }, do: 'ask-reboot', machine: 'm0' },
    ],
  },
  'a unit was taken for moved without reason, whose peer is global and was replaced': {
    topology: cluster({ both: 3 }),
    seeds: 5,
    steps: [
      started(0, 'a.service', `${PLAIN}\n[X-Fleet]\nGlobal=true\n`),
      started(0, 'b.service', `${PLAIN}\n[X-Fleet]\nMachineOf=a.service\n`),
      started(3_000, 'c.service', `${PLAIN}\n[X-Fleet]\nReplaces=a.service\nMachineOf=d.service\n`),
      started(0, 'd.service', `${PLAIN}\n[X-Fleet]\nMachineID=m0\n`),
    ],
  },
  'a machine that comes last waited for one that had the release, and could not say so any more': {
    topology: {
      machines: UPDATING.machines.map((machine) =>
        machine.id === 'm2' ? { ...machine, after: ['m0', 'm1'] } : machine,
      ),
    },
    seeds: 5,
    steps: [
      { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
      {
        when: { on: 'boot.started', machine: 'm0', plusMs: 300 },
        ...{ do: 'configure', machine: 'm0', text: '[updates]\nstrategy = "imediate"\n' },
      },
    ],
  },
  'a new agent did not know what a unit conflicts with whose job was destroyed while it was away': {
    topology: cluster({ both: 2 }),
    seeds: 200,
    steps: [
      started(0, 'loner.service', LONER),
      { when: { at: 0 }, do: 'start-unit', machine: 'm1', unit: NAME, file: APP },
      { when: { on: 'unit.up', plusMs: 0 }, do: 'crash-daemon', machine: 'm0', daemon: 'fleet', forMs: 1000 },
      { when: { on: 'unit.up', plusMs: 0 }, do: 'destroy-unit', machine: 'm1', unit: 'loner.service' },
    ],
  },
  'a member that hung wrote the state of a unit after its machine had taken that back through another member': {
    topology: cluster({ members: 3, workers: 3 }),
    seeds: 400,
    steps: [
      { when: { at: 0 }, do: 'start-unit', machine: 'm3', unit: 'pong.service', file: APP }, // no answer: m3 turns to m1
      { when: { at: 0 }, do: 'ask-reboot', machine: 'm2' },
      { when: { on: 'lock.attempt', plusMs: 0 }, do: 'hang', machine: 'm1', forMs: 3000 },
      { when: { on: 'boot.good', plusMs: 500 }, do: 'start-unit', machine: 'm5', unit: NAME, file: APP },
      { when: { on: 'boot.good', plusMs: 1000 }, do: 'destroy-unit', machine: 'm4', unit: NAME },
    ],
  },
  'a unit had no fence any more once its session had been thought lost, and was not': {
    topology: cluster({ both: 3 }),
    seeds: 100,
    steps: [
      { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' },
      { when: { at: 0 }, do: 'kill-member', machine: 'm0', forMs: 1500 },
      { when: { on: 'unit.claimed', plusMs: 0 }, do: 'crash-daemon', machine: 'm0', daemon: 'fleet', forMs: 3000 },
      { when: { at: 500 }, do: 'isolate-member', machine: 'm2', forMs: 3000 },
      { when: { at: 2000 }, do: 'start-unit', machine: 'm2', unit: NAME, file: APP },
    ],
  },
  'a machine that was configured anew as it went down started its lock daemon, which gave the lock back': {
    topology: UPDATING,
    seeds: 200,
    steps: [
      started(150, 'pinned@b.service', APP),
      { when: { at: 350 }, do: 'ask-reboot', machine: 'm0' },
      { when: { at: 365 }, do: 'configure', machine: 'm0', strategy: 'etcd-lock' },
      { when: { at: 360 }, do: 'ask-reboot', machine: 'm1' },
    ],
  },
}

test.each(Object.entries(found))('%s', (_, { topology, seeds, steps }) => {
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 0, steps },
    topology: { machines: topology.machines.map(withFleet) },
    tuning: fleetTimes(hasUpdates(topology) ? QUICK_UPDATES : QUICK),
  }
  for (let seed = 0; seed < seeds; seed++) {
    const { judgement } = runTrialNow(simWorld, { ...schedule, seed }, reference)
    expect([seed, violatedBy(judgement)]).toEqual([seed, []])
  }
})

/** Finds as they were shrunk, which need their own cluster, times or seed, and are not fit to be hard cases (hard-cases.hunt.test.ts). */
const FILES = new URL('once-broken/', import.meta.url)

test.each(readdirSync(FILES).map((name) => parseSchedule(readFileSync(new URL(name, FILES), 'utf8'))))(
  '$about',
  (schedule) => {
    const { judgement } = runTrialNow(simWorld, schedule, reference)
    expect(violatedBy(judgement)).toEqual([])
    expect(judgement.verdict).not.toBe('harness-fault')
  },
)

const withFleet = (machine: Topology['machines'][number]): Topology['machines'][number] =>
  machine.roles.includes('worker') ? { ...machine, fleet: { metadata: {} } } : machine

test('a machine that comes back to the channel whose update it left is given that again', () => {
  const left = { on: 'rollout.granted', machine: 'm0' } as const
  const { judgement, recording } = runTrialNow(
    simWorld,
    {
      ...{ seatrial: 'schedule', version: 1, seed: 0, topology: UPDATING, tuning: QUICK_UPDATES },
      steps: [
        { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha' },
        { when: { ...left, plusMs: 100 }, do: 'configure', machine: 'm0', channel: 'beta' },
        { when: { ...left, plusMs: 200 }, do: 'publish', version: '1.9.0', channel: 'alpha', behaviour: 'missing' },
        { when: { ...left, plusMs: 300 }, do: 'promote', version: '1.9.0', channel: 'beta' },
        { when: { ...left, plusMs: 3_000 }, do: 'configure', machine: 'm0', channel: 'alpha' },
      ],
    },
    reference,
  )
  expect(violatedBy(judgement)).toEqual([])
  const answers = recording.events.flatMap((event) =>
    event.kind === 'update.checked' && event.machine === 'm0' && event.track === 'alpha'
      ? [event.version ?? event.why]
      : [],
  )
  expect(answers.filter((answer) => answer !== undefined).slice(0, 2)).toEqual(['1.1.0', '1.1.0'])
})

test('the claim of an OnFailure= is kept while the unit that names it stops', () => {
  const { recording } = runTrialNow(
    simWorld,
    {
      ...{ seatrial: 'schedule', version: 1, seed: 0, tuning: fleetTimes(QUICK) },
      topology: { machines: cluster({ both: 3 }).machines.map(withFleet) },
      steps: [
        { when: { at: 0 }, do: 'load-unit', machine: 'm1', unit: 'b.service', file: PLAIN },
        started(0, 'a.service', FAILS_TO_STOP),
        { when: { at: 2_000 }, do: 'stop-unit', machine: 'm1', unit: 'a.service' },
      ],
    },
    reference,
  )
  const ofB = recording.events.flatMap((event) => ('unit' in event && event.unit === 'b.service' ? [event.kind] : []))
  const told = ofB.filter((kind) => ['unit.claimed', 'unit.up', 'unit.down', 'unit.unclaimed'].includes(kind))
  expect(told).toEqual(['unit.claimed', 'unit.up', 'unit.down', 'unit.unclaimed'])
})

test.each([
  ['a timer', '[Timer]\nOnActiveSec=1\nOnUnitActiveSec=2\nAccuracySec=1ms\n'],
  ['a global timer', '[Timer]\nOnActiveSec=1\nOnUnitActiveSec=2\nAccuracySec=1ms\n\n[X-Fleet]\nGlobal=true\n'],
])('%s whose target state cannot be read goes on starting its service', (_, timer) => {
  const runsWith = (...steps: readonly Step[]): number => {
    const { judgement, recording } = runTrialNow(
      simWorld,
      {
        ...{ seatrial: 'schedule', version: 1, seed: 0, tuning: fleetTimes(QUICK) },
        topology: { machines: cluster({ both: 1 }).machines.map(withFleet) },
        steps: [
          {
            when: { at: 0 },
            do: 'load-unit',
            machine: 'm0',
            unit: 'a.service',
            file: '[Service]\nType=oneshot\nExecStart=/usr/bin/true\n',
          },
          { when: { at: 1_000 }, do: 'start-unit', machine: 'm0', unit: 'a.timer', file: timer },
          ...steps,
          { when: { at: 9_000 }, do: 'wait' },
        ],
      },
      reference,
    )
    expect(judgement.verdict).toBe('holds')
    return recording.events.filter(({ kind }) => kind === 'unit.up').length
  }
  const garbled = runsWith({ when: { at: 3_000 }, do: 'garble-state', unit: 'a.timer', state: 'Launched' })
  expect([garbled, runsWith()]).toEqual([4, 4])
})
