// What a machine keeps while it is cut off from the store, and that the judge sees who keeps less.

import { expect, test } from '@jest/globals'
import fencedAtOnce from '../platforms/seeded-bugs/fenced-at-once.ts'
import fencedWithoutLease from '../platforms/seeded-bugs/fenced-without-lease.ts'
import { FLEET } from '../src/fleet/fleetd.ts'
import { judge, violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import { REALISTIC } from '../src/machine/tuning.ts'
import { Call, fail, FirstOf, type Outcome, type Program, sleep } from '../src/runtime/operation.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { FAILURES, type StoreEnvelope } from '../src/store/contract.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const ID = 'outages-ridden-out'
const [unit, file] = ['a.service', '[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\nGlobal=true\n']

const cutOff = (at: number, forMs: number): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: fleetTimes(REALISTIC) },
  topology: { machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
  steps: [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file },
    { when: { at }, do: 'cut', machine: 'm1', direction: 'both', forMs },
  ],
})

test('an outage of three seconds costs nothing, whenever between two keep-alives it begins', () => {
  const schedules = Array.from({ length: 10 }, (_, second) => cutOff(60_000 + 1_000 * second, 3_000))
  const [sound, hasty] = [reference, fencedAtOnce].map((platform) =>
    schedules.flatMap((schedule) => violatedBy(runTrialNow(simWorld, schedule, platform).judgement)),
  )
  expect(sound).toEqual([])
  expect(new Set(hasty)).toEqual(new Set([ID]))
})

test('a lease that the store ends early costs no unit, whenever between two keep-alives that is', () => {
  const schedules = Array.from({ length: 10 }, (_, second): Schedule => {
    const start = { do: 'start-unit', machine: 'm0', unit, file: '[Service]\nExecStart=/usr/bin/app\n' } as const
    const revoked = { when: { at: 60_000 + 1_000 * second }, do: 'revoke-leases', machine: 'm0' } as const
    return { ...cutOff(0, 0), steps: [{ when: { at: 0 }, ...start }, revoked] }
  })
  const [sound, hasty] = [reference, fencedWithoutLease].map((platform) =>
    schedules.map((schedule) => violatedBy(runTrialNow(simWorld, schedule, platform).judgement).join()),
  )
  expect(new Set(sound)).toEqual(new Set(['']))
  expect(new Set(hasty)).toEqual(new Set([ID]))
})

test.each([20_000, 21_000, 28_000])(
  'a fence of %i ms before a lease of 30 s ends stays open while all is well',
  (fenceMs) => {
    const { tuning, ...rest } = cutOff(0, 0)
    const steps = [
      { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file: '[Service]\nExecStart=/usr/bin/app\n' },
      { when: { at: 200_000 }, do: 'list', machine: 'm0', what: 'units' },
    ] as const
    const schedule = { ...rest, tuning: { ...tuning, fleet: { ...tuning.fleet!, fenceMs } }, steps }
    const { judgement, recording } = runTrialNow(simWorld, schedule, reference)
    expect(judgement.verdict).toBe('holds')
    expect(recording.events.filter(({ kind }) => kind === 'fleet.fenced')).toEqual([])
  },
)

type Failed = (answer: Outcome<unknown> | undefined) => Program<unknown>

/** A keep-alive that has failed comes back as this makes it. */
const failingAs = (failed: Failed): Platform => ({
  ...reference,
  fleet: {
    ...FLEET,
    openSession(config, memory) {
      const session = FLEET.openSession(config, memory)
      const run = session.run.bind(session)
      return Object.assign(session, { run: () => afterFailure(run(), failed) })
    },
  },
})

/** It does not send a keep-alive again that has failed, and waits for the next but one. */
const triesOnce = failingAs(function* (answer) {
  yield* sleep(20_000)
  return answer
})

/** It takes no answer for the end of its lease. */
const givesUp = failingAs(function* () {
  yield* sleep(0)
  return fail(FAILURES.leaseNotFound)
})

function* afterFailure<T>(program: Program<T>, failed: Failed): Program<T> {
  for (let step = program.next(); ;) {
    if (step.done === true) return step.value
    const { value: operation } = step
    if (operation instanceof FirstOf) {
      const programs = Object.entries(operation.programs as Record<string, Program<unknown>>)
      step = program.next(
        yield new FirstOf(Object.fromEntries(programs.map(([name, one]) => [name, afterFailure(one, failed)]))),
      )
      continue
    }
    const answer = (yield operation) as Outcome<unknown> | undefined
    const isKeepAlive =
      operation instanceof Call && (operation.request as StoreEnvelope).request?.kind === 'lease-keep-alive'
    step = program.next(isKeepAlive && answer?.kind !== 'ok' ? yield* failed(answer) : answer)
  }
}

test('a keep-alive that was lost is sent again before the fence closes, and costs no session', () => {
  const lost = { do: 'lose-answer', machine: 'm1', calls: 'writes', applied: false, forMs: 2_000 } as const
  const schedules = Array.from({ length: 10 }, (_, second): Schedule => {
    const { steps, ...setting } = cutOff(0, 1)
    return {
      ...setting,
      steps: [steps[0]!, { when: { at: 60_000 + 1_000 * second }, ...lost }, { when: { at: 120_000 }, do: 'compact' }],
    }
  })
  const [sound, slow, hasty] = [reference, triesOnce, givesUp].map((platform) =>
    schedules.flatMap((schedule) => violatedBy(runTrialNow(simWorld, schedule, platform).judgement)),
  )
  expect(sound).toEqual([])
  expect(slow).toContain(ID)
  expect(hasty).toContain(ID)
})

test('a long one closes the fence, which must leave a global unit alone', () => {
  const { schedule, recording, judgement } = runTrialNow(simWorld, cutOff(60_000, 90_000), reference)
  expect(judgement.invariants.find(({ id }) => id === ID)?.verdict).toEqual({ kind: 'holds', judged: 3 })
  const killed = recording.events.map((event) => (event.kind === 'fleet.fenced' ? { ...event, units: [unit] } : event))
  expect(violatedBy(judge(schedule, killed))).toContain(ID)
})

test('a daemon that is back at once costs no unit its life, and one that is killed in silence is seen', () => {
  const { steps: _, ...setting } = cutOff(0, 1)
  const schedule: Schedule = {
    ...setting,
    steps: [
      { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit, file: '[Service]\nExecStart=/usr/bin/app\n' },
      { when: { at: 60_000 }, do: 'crash-daemon', machine: 'm0', daemon: 'fleet', forMs: 100 },
    ],
  }
  const killsAtStart: Platform = {
    ...reference,
    fleet: {
      ...FLEET,
      *agent(parts) {
        yield* parts.manager.allow(new Set([unit]), () => -Infinity)
        yield* FLEET.agent(parts)
      },
    },
  }
  const [sound, killing] = [reference, killsAtStart].map((platform) =>
    violatedBy(runTrialNow(simWorld, schedule, platform).judgement),
  )
  expect(sound).toEqual([])
  expect(killing).toEqual([ID])
})

test('a fence is one case, however many units it kills', () => {
  const verdictWith = (...units: readonly string[]) => {
    const { steps, ...setting } = cutOff(60_000, 90_000)
    const onM1 = '[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\nMachineID=m1\n'
    const starts = units.map(
      (name) => ({ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: name, file: onM1 }) as const,
    )
    const { judgement } = runTrialNow(simWorld, { ...setting, steps: [...starts, ...steps] }, reference)
    return judgement.invariants.find(({ id }) => id === ID)?.verdict
  }
  expect(verdictWith('b.service', 'c.service')).toEqual(verdictWith())
})
