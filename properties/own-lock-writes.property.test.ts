// A lock daemon or server that says nothing of its writes of the lock is judged as one that does: here the reference's, and a wrong one, with
// what they say of them taken away.

import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import casLeftOut from '../platforms/seeded-bugs/cas-left-out.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import * as seatrial from '../src/index.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { type Program, Record } from '../src/runtime/operation.ts'
import { cluster, scheduleArbitrary } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { huntToTheEnd } from './hunts.ts'

function* saysNothing<T>(program: Program<T>): Program<T> {
  let step = program.next()
  while (step.done !== true) {
    const { value } = step
    const isAttempt = value instanceof Record && value.event.kind.startsWith('lock.attempt')
    step = program.next(isAttempt ? undefined : yield value)
  }
  return step.value
}

const silent = (platform: Platform): Platform => ({
  ...platform,
  lockDaemon: (context, notices) => saysNothing(platform.lockDaemon(context, notices)),
  answerFleetLock: (request, config) => saysNothing(platform.answerFleetLock(request, config)),
})

/** Each attempt at the lock and how it came out, but for its number. */
function attemptsOf(schedule: Schedule, platform: Platform): object {
  const { recording, judgement } = runTrialNow(simWorld, schedule, platform)
  const numbers = recording.events.flatMap((event) =>
    event.kind === 'lock.attempt' ? [`${event.source}:${event.attempt}`] : [],
  )
  expect(new Set(numbers).size).toBe(numbers.length)
  const attempts = recording.events.flatMap((event) => {
    if (event.kind !== 'lock.attempt' && event.kind !== 'lock.attempt-ended') return []
    const { id: _id, seq: _seq, attempt: _attempt, ...rest } = event
    return [rest]
  })
  return { violated: violatedBy(judgement), attempts }
}

/** A grant that is not said is seen in the write, also one that its machine finds too old to go by: that step would come earlier. */
const awaitsGrant = ({ steps }: Schedule): boolean =>
  steps.some(({ when }) => 'on' in when && when.on === 'lock.granted')

test('what it writes is the same in the history, said or not', () => {
  const drawn = scheduleArbitrary({ pace: 'quick', updates: 'never', fleet: 'never' })
  const schedules = fc.sample(
    drawn.filter((schedule) => !awaitsGrant(schedule)),
    { numRuns: 60, seed: 1 },
  )
  for (const schedule of schedules) {
    expect(attemptsOf(schedule, silent(reference))).toEqual(attemptsOf(schedule, reference))
  }
})

test('a daemon that writes without comparing is found, though it says nothing', () => {
  const options = { pace: 'quick', updates: 'never', fleet: 'never', seed: 1, maxRuns: 300 } as const
  const found = huntToTheEnd({ ...options, platform: silent(casLeftOut), invariant: 'semaphore-consistent' })
  expect(found).toMatchObject({ kind: 'found', minimal: { judgement: { verdict: 'violated' } } })
})

describe("a daemon that takes the lock with the package's acquire", () => {
  const {
    acquire,
    acquired,
    attempt,
    bootGood,
    locksmithConfig,
    reboot,
    receive,
    record,
    releaseUntilSure,
    sleep,
    untilOpen,
  } = seatrial

  /** It waits for its window with the lock in its hands. */
  const early = (take = acquire, saysItToo = false): Platform => ({
    ...reference,
    *lockDaemon(context, notices) {
      const lock = locksmithConfig(context)
      const { group, machine } = lock
      const isWanted = yield* bootGood(notices)
      yield* releaseUntilSure(lock)
      if (!isWanted) yield* receive(notices)
      let taken = yield* take(group, machine)
      for (; taken.kind !== 'done'; taken = yield* take(group, machine)) {
        if (saysItToo && taken.kind === 'full')
          yield* record({ kind: 'lock.busy', group, by: machine, holders: taken.holders })
        yield* sleep(lock.backoffMaxMs)
      }
      const { revision } = taken
      if (saysItToo) yield* record({ kind: 'lock.granted', group, holder: machine, revision })
      yield* untilOpen(lock)
      yield* reboot(context, revision)
    },
  })
  const byAttempt: typeof acquire = (group, holder) =>
    attempt(group, holder, { operation: 'acquire', holder }, (semaphore) => acquired(semaphore, holder))

  const run = (platform: Platform, m1: object, ...more: Schedule['steps']) => {
    const machines = cluster({ members: 1, workers: 2 }).machines.map((spec) =>
      spec.id === 'm1' ? { ...spec, ...m1 } : spec,
    )
    const steps = [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' } as const, ...more]
    const schedule = {
      seatrial: 'schedule',
      version: 1,
      seed: 1,
      tuning: QUICK,
      topology: { machines },
      steps,
    } as const
    return runTrialNow(simWorld, { ...schedule, startsAt: '2026-01-05T00:00:55Z' }, platform)
  }
  const grantsIn = ({ recording }: ReturnType<typeof run>) =>
    recording.events.filter(({ kind }) => kind === 'lock.granted')

  test.each([acquire, byAttempt])('is seen to take it outside of its window (%#)', (take) => {
    const { judgement } = run(early(take), { window: { start: '00:01', length: '10m' } })
    expect(violatedBy(judgement)).toEqual(['taken-in-window'])
  })

  test('sets off the steps that wait for a grant', () => {
    const { recording } = run(early(), {}, { when: { on: 'lock.granted', plusMs: 0 }, do: 'ask-reboot', machine: 'm0' })
    expect(recording.events.filter(({ kind }) => kind === 'reboot.started')).toHaveLength(2)
  })

  test('is granted a slot that it took by a write whose answer was lost', () => {
    const lost = { do: 'lose-answer', machine: 'm2', calls: 'writes', applied: true, count: 1, forMs: 500 } as const
    const later = { when: { at: 4_100 }, do: 'ask-reboot', machine: 'm2' } as const
    const tried = run(early(), {}, { when: { at: 4_000 }, ...lost }, later)
    expect(tried.recording.events).toContainEqual(expect.objectContaining({ kind: 'answer.lost', machine: 'm2' }))
    expect(grantsIn(tried)).toMatchObject([{ holder: 'm1' }, { holder: 'm2' }])
  })

  test.each([false, true])('has each grant and refusal in the history once (it says so too: %s)', (saysItToo) => {
    const { recording } = run(early(acquire, saysItToo), {}, { when: { at: 300 }, do: 'ask-reboot', machine: 'm2' })
    const told = recording.events.flatMap(({ kind }) => (kind === 'lock.granted' || kind === 'lock.busy' ? kind : []))
    expect(told).toEqual(['lock.granted', 'lock.busy', 'lock.granted'])
  })

  test("a server's grant stays out of it: its machine has yet to hear of it", () => {
    const served: Platform = {
      ...reference,
      *answerFleetLock(request, config) {
        if (request.path.endsWith('pre-reboot')) yield* acquire('app', 'm1')
        return yield* reference.answerFleetLock(request, config)
      },
    }
    const tried = run(served, { strategy: 'fleetlock' })
    expect(tried.recording.events.filter(({ kind }) => kind === 'reboot.started')).toHaveLength(1)
    expect(grantsIn(tried)).toEqual([])
  })
})
