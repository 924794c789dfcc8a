// A platform whose programs do not wait: the simulation could not go on. The trial ends there, and the platform has crashed.

import { expect, test } from '@jest/globals'
import endedStartedAgain from '../platforms/seeded-bugs/ended-started-again.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, REALISTIC } from '../src/machine/tuning.ts'
import { now, type Program, receive, sleep } from '../src/runtime/operation.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const schedule: Schedule = {
  seatrial: 'schedule',
  version: 1,
  seed: 1,
  topology: cluster({ both: 3 }),
  tuning: QUICK,
  steps: [
    { when: { at: 0 }, do: 'cut', machine: 'm1', direction: 'both', forMs: 100 },
    { when: { at: 1_000 }, do: 'ask-reboot', machine: 'm0' },
  ],
}

function* spins(): Program<never> {
  for (;;) yield* now()
}

const platforms: readonly Platform[] = [
  {
    ...reference,
    name: 'before any machine is up',
    *proveBoot() {
      yield* spins()
    },
  },
  {
    ...reference,
    name: 'once a fault was mended, and before that was witnessed',
    *lockDaemon() {
      yield* sleep(QUICK.goodAfterMs + 110)
      yield* spins()
    },
  },
]

test.each(platforms)('a program that never waits has crashed: $name', (platform) => {
  const { judgement, recording } = runTrialNow(simWorld, schedule, platform)
  expect(judgement.assumptions.filter(({ broken }) => broken)).toEqual([])
  expect([judgement.verdict, violatedBy(judgement)]).toEqual(['violated', ['no-crash']])
  expect(recording.events.at(-1)).toMatchObject({ kind: 'program.crashed', source: 'm0.1', final: true })
})

test.each<[string, (...given: Parameters<Platform['lockDaemon']>) => unknown, RegExp]>([
  [
    'sleeps for NaN',
    function* () {
      yield* sleep(NaN)
    },
    /sleep was given NaN, expected milliseconds\\n +at [^\\]*runaway\.property/,
  ],
  [
    'sleeps for a setting that is not there',
    function* () {
      yield* sleep(undefined as never)
    },
    /was given undefined/,
  ],
  [
    'waits for a message for NaN',
    function* (_, notices) {
      yield* receive(notices, NaN)
    },
    /receive was given NaN/,
  ],
  [
    'forgets the star',
    function* (...given) {
      yield reference.lockDaemon(...given)
    },
    /the star is missing/,
  ],
  [
    'yields a promise',
    function* () {
      yield Promise.resolve()
    },
    /it yields a promise/,
  ],
  [
    'yields nothing',
    function* () {
      yield
    },
    /what is no operation/,
  ],
])('so has one that %s, and it is told why', (_, lockDaemon, why) => {
  const { judgement, recording } = runTrialNow(simWorld, schedule, { ...reference, lockDaemon } as Platform)
  expect(violatedBy(judgement)).toContain('no-crash')
  expect(JSON.stringify(recording.events.find(({ kind }) => kind === 'program.crashed'))).toMatch(why)
})

test('one that waits has not, however long the schedule is: then it is the harness that gives up', () => {
  const platform: Platform = {
    ...reference,
    *lockDaemon() {
      for (;;) yield* sleep(20)
    },
  }
  const WEEK = 7 * 24 * 3_600_000
  const steps = [{ when: { at: WEEK }, do: 'compact' }] as const
  const long = { ...schedule, topology: cluster({ both: 1 }), tuning: { ...REALISTIC, stormMs: 2 * WEEK }, steps }
  const { judgement, recording } = runTrialNow(simWorld, long, platform)
  expect([judgement.verdict, violatedBy(judgement)]).toEqual(['harness-fault', []])
  expect(recording.events.at(-1)).toMatchObject({ kind: 'harness.fault', what: expect.stringContaining('too long') })
})

test('an agent that keeps starting a unit at its start limit is blamed for that, and the unit has not crashed', () => {
  const machines = cluster({ both: 1 }).machines.map((spec) => ({ ...spec, fleet: { metadata: {} } }))
  const file = '[Service]\nExecStart=/usr/bin/app --exit 1\n'
  const failing: Schedule = {
    ...schedule,
    topology: { machines },
    tuning: { ...fleetTimes(QUICK), stormMs: 1_000, settleMs: 1_000 },
    steps: [{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'a.service', file }],
  }
  const violated = violatedBy(runTrialNow(simWorld, failing, endedStartedAgain).judgement)
  expect(violated).toContain('started-with-reason')
  expect(violated).not.toContain('no-crash')
})
