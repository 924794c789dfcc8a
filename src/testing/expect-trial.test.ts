import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import { z } from 'zod'
import uncoordinated from '../../platforms/seeded-bugs/uncoordinated.ts'
import { violatedBy } from '../harness/judge.ts'
import { runTrialNow } from '../harness/trial.ts'
import { each, held, type Invariant } from '../invariants/invariant.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { defineFault } from '../schedule/own-kinds.ts'
import { freeze, probeMachine, thaw } from '../worlds/world.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { expectTrial, TrialFailed } from './expect-trial.ts'
import { scheduleArbitrary } from './schedules.ts'
import { currentTest } from './time-limit.ts'

const out = join(mkdtempSync(join(tmpdir(), 'seatrial-test-')), 'run')
afterAll(() => rmSync(join(out, '..'), { recursive: true }))

const oneReboot: Schedule = {
  ...{ seatrial: 'schedule', version: 1, seed: 1, topology: cluster({ members: 1, workers: 1 }), tuning: QUICK },
  steps: [{ when: { at: 0 }, do: 'ask-reboot', machine: 'm1' }],
}

const noReboots: Invariant = {
  ...{ id: 'no-reboots', promise: 'No machine ever reboots.', nature: 'safety', cases: 'reboot' },
  judge: ({ reboots }) =>
    each(reboots, ({ machine, started }) => ({ says: `${machine} did.`, at: started.at, events: [started.id] })),
}

test('a promise that there is not is refused, and not found to hold', async () => {
  await expect(expectTrial(uncoordinated).toHold({ invariant: 'reboot-limt' })).rejects.toThrow(/"reboot-limit"/)
})

test.each([
  ['answers yes or no', () => true, 'The judge of no-reboots gave no verdict'],
  ['answers nothing', () => {}, 'gave no verdict'],
  ['throws', (view: { nope: { x: 1 } }) => view.nope.x, /threw TypeError: .*, at .*expect-trial\.test\.ts/],
  ['names no events', () => ({ kind: 'violated', violation: { says: 'It broke.' } }), 'It broke.'],
  ['returns held uncalled', () => held, 'what it returns is a function that was not called'],
  ['has a text for a violation', () => each([1], () => 'bad' as never), 'its violation is "bad", expected { says'],
  [
    'names events, not their ids',
    () => each([1], () => ({ says: 'No.', at: 0, events: [{ id: 'm0.1/1' } as never] })),
    'its violation.events[0] is { id }, expected a text',
  ],
  ['looks at its cases async', () => each([1], (async () => {}) as never), 'its violation is a Promise'],
  ['is async', async () => ({ kind: 'holds', judged: 1 }), 'judge is async'],
])('a judge that %s does not pass', async (_, judge, says) => {
  const invariants = [{ ...noReboots, judge } as unknown as Invariant]
  await expect(expectTrial(reference).toHoldOn(oneReboot, { invariants, out })).rejects.toThrow(says)
})

test.each([
  [{ updates: true }, 'updates cannot be true, expected one of never, sometimes, always'],
  [{ fleet: 'allways' }, 'did you mean "always"'],
  [{ pace: 'fast' }, 'pace cannot be fast'],
  [{ without: ['hang', 'set-clok'] }, 'did you mean "set-clock"'],
  [{ invariant: { id: 'mine' } }, 'options.invariant is { id }, expected the id of a promise'],
  [{ runs: 'many' }, 'options.runs is "many", expected a number'],
  [{ faults: { do: 'nap' } }, 'options.faults is { do }, expected a list'],
  [{ topology: 3 }, 'options.topology is 3, expected { machines }'],
  [{ goals: [{ id: 'mine', says: 'It is.', met: true }] }, 'goals[0].met is true, expected a function'],
  [500, 'options is 500'],
])('%j is refused', (options, says) => expect(expectTrial(reference).toHold(options as object)).rejects.toThrow(says))

test('a path is not taken for a schedule', () =>
  expect(expectTrial(reference).toHoldOn('s.json' as never)).rejects.toThrow(/schedule is "s.json", .*parseSchedule/))

describe('a hunt for one promise', () => {
  const few = { runs: 3, updates: 'never', fleet: 'never', out } as const

  test('does not pass where nothing put that to the test', () =>
    expect(expectTrial(reference).toHold({ ...few, invariant: 'updates-arrive' })).rejects.toThrow(
      /UNDECIDED .*no schedule of the hunt put it to the test/,
    ))

  test('nor where no schedule held', () => {
    const always = { ...noReboots, judge: () => ({ kind: 'violated', violation: { says: 'No.', at: 0, events: [] } }) }
    const options = { ...few, invariant: 'no-crash', invariants: [always as Invariant] }
    return expect(expectTrial(reference).toHold(options)).rejects.toThrow('VIOLATED  No.')
  })
})

test('what is misspelt is refused, and not left out', async () => {
  await expect(expectTrial(reference).toHold({ promises: [noReboots] } as object)).rejects.toThrow('no option promises')
  expect(() => expectTrial({ ...reference, *lockDeamon() {} } as Platform)).toThrow('expected lockDaemon')
  expect(() => expectTrial({ ...reference, *lockDemon() {} } as Platform)).toThrow('expected lockDaemon')
  expect(() => expectTrial({ ...reference, program: {} } as Platform)).toThrow('expected programs')
  const myLockDaemon = uncoordinated.lockDaemon
  expect(() => expectTrial({ ...uncoordinated, myLockDaemon } as Platform)).not.toThrow()
  expect(() => expectTrial({ default: reference } as unknown as Platform)).toThrow('is no platform')
})

test('a platform that ends its process fails the test, and does not end it', async () => {
  const exits: Platform = {
    ...reference,
    lockDaemon: () => process.exit(0),
  }
  await expect(expectTrial(exits).toHoldOn(oneReboot, { out })).rejects.toThrow('it ended its process')
})

test('what broke is said though its report cannot be written', async () => {
  const blocked = join(out, '..', 'blocked')
  writeFileSync(blocked, '')
  const failing = expectTrial(reference).toHoldOn(oneReboot, { invariants: [noReboots], out: blocked })
  await expect(failing).rejects.toThrow(/VIOLATED {2}m1 did\.[^]*not written: .*blocked/)
})

test('one schedule fails where it misses a goal that it is kept for, and takes no option of a hunt', async () => {
  const kept = { ...oneReboot, expect: { violated: [], goals: ['contended-lock'] } }
  await expect(expectTrial(reference).toHoldOn(kept)).rejects.toThrow('expected contended-lock to be met')
  await expect(expectTrial(reference).toHoldOn(oneReboot, { seed: 2 } as object)).rejects.toThrow('no option seed')
})

test('what holds passes', async () => {
  await expectTrial(reference).toHold({ runs: 20 })
  await expectTrial(reference).toHoldOn(oneReboot)
})

test('a failure says what broke, by which steps, where the report is, and which line of the test asked', async () => {
  const error = await expectTrial(uncoordinated)
    .toHold({ runs: 500, out })
    .catch((thrown: unknown) => thrown)
  if (!(error instanceof TrialFailed)) throw new Error('it held')
  expect(error.message).toMatch(/^✘ VIOLATED {2}m0 began a reboot .* without the lock/)
  expect(error.message).toContain('1. at 0 s: ask m0 to reboot')
  expect(existsSync(join(out, 'report.html'))).toBe(true)
  expect(error.stack?.split('\n').find((line) => line.trim().startsWith('at '))).toContain('expect-trial.test.ts')
  expect(violatedBy(error.tried.judgement)).toContain('reboot-holds-lock')
  await expect(expectTrial(uncoordinated).toHoldOn(error.tried.schedule, { out })).rejects.toThrow('without the lock')
})

test('a find is told by its own promise, whatever else breaks on the way', () => {
  const sought = { invariants: [noReboots], invariant: noReboots.id, runs: 100, timeoutMs: 0, out }
  return expect(expectTrial(uncoordinated).toHold(sought)).rejects.toThrow(/^✘ VIOLATED {2}m0 did\./)
})

test('a promise of one’s own is judged beside the others', async () => {
  const own = { invariants: [noReboots], out }
  await expect(expectTrial(reference).toHoldOn(oneReboot, own)).rejects.toThrow('m1 did.')
  await expect(expectTrial(reference).toHold({ ...own, runs: 100 })).rejects.toThrow('did.')
})

test('a platform that never waits fails the test, and does not hang it', async () => {
  const greedy: Platform = {
    ...reference,
    name: 'greedy',
    // eslint-disable-next-line require-yield
    *lockDaemon() {
      for (;;);
    },
  }
  await expect(expectTrial(greedy).toHoldOn(oneReboot, { out })).rejects.toThrow(TrialFailed)
})

describe('the time of the test', () => {
  test('is read', async () => expect((await currentTest())?.limitMs).toBe(7_000), 7_000)

  test('bounds a hunt', async () => {
    const { runs, judged } = await expectTrial(reference).toHold({ runs: 1_000_000 })
    expect(runs).toBeLessThan(1_000_000)
    expect(judged['no-crash']).toBeGreaterThan(0)
  }, 2_000)

  test.each([1, 2, 3, 4, 5, 6, 7, 8])(
    'may be enough for one schedule alone, which is decided (seed %i)',
    async (seed) => {
      expect(await expectTrial(reference).toHold({ runs: 1, seed, out })).toMatchObject({ runs: 1, undecided: 0 })
    },
  )

  test('is not up before it says what broke, however slow the machine is', async () => {
    const slowly: Invariant = {
      ...noReboots,
      judge(view) {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400)
        return noReboots.judge(view)
      },
    }
    const failure = expectTrial(reference).toHoldOn(oneReboot, { invariants: [slowly], out })
    await expect(failure).rejects.toThrow('m1 did.')
  }, 300)
})

test('fast-check shrinks drawn schedules as a hunt does', () => {
  const breaks = (schedule: Schedule): boolean =>
    violatedBy(runTrialNow(simWorld, schedule, uncoordinated).judgement).includes('reboot-holds-lock')
  const property = fc.property(scheduleArbitrary({ pace: 'quick', updates: 'never', fleet: 'never' }), (schedule) => {
    expect(breaks(schedule)).toBe(false)
  })
  const { counterexample } = fc.check(property, { seed: 1, numRuns: 200 })
  expect(counterexample?.[0].steps).toHaveLength(1)
  expect(counterexample?.[0].topology.machines.length).toBeLessThanOrEqual(2)
})

test('a fault of one’s own is drawn, judged and made small like the others', async () => {
  const nap = defineFault({
    do: 'nap',
    schema: z.strictObject({ do: z.literal('nap'), machine: z.string(), forMs: z.int().positive() }),
    arbitrary: ({ topology }) =>
      fc.record({
        do: fc.constant('nap' as const),
        machine: fc.constantFrom(...topology.machines.map(({ id }) => id)),
        forMs: fc.integer({ min: 1_000, max: 5_000 }),
      }),
    words: ({ machine }) => `let ${machine} sleep`,
    *apply({ machine }) {
      yield* freeze(machine)
      return {
        *begun() {
          const seen = (yield* probeMachine(machine)) === 'silent'
          return { verdict: seen ? 'seen' : 'inconclusive', evidence: `${machine} ${seen ? 'sleeps' : 'has no power'}` }
        },
        *mend() {
          yield* thaw(machine)
        },
        *ended() {
          const awake = (yield* probeMachine(machine)) === 'answers'
          return { verdict: awake ? 'seen' : 'inconclusive', evidence: `${machine} was woken` }
        },
      }
    },
  })
  const noNaps: Invariant = {
    ...{ id: 'no-naps', promise: 'Nobody sleeps.', nature: 'safety', cases: 'step' },
    judge: ({ events }) =>
      each(
        events.filter((event) => event.kind === 'step.applied'),
        ({ does, at, id }) => (does.includes('sleep') ? { says: `${does}.`, at, events: [id] } : undefined),
      ),
  }
  const found = expectTrial(reference).toHold({ faults: [nap], invariants: [noNaps], runs: 500, out })
  await expect(found).rejects.toThrow(/1\. at 0 s: let m\d sleep for \d+ s\n/)
})

test('a fault of one’s own whose probe says something unknown is not taken for one that took effect', async () => {
  const doze = defineFault({
    do: 'doze',
    schema: z.strictObject({ do: z.literal('doze') }),
    arbitrary: () => undefined,
    words: () => 'doze',
    *apply() {
      yield* freeze('m0')
      return {
        *begun() {
          yield* thaw('m0')
          return { verdict: 'not-seen', evidence: 'it is awake' }
        },
      } as never
    },
  })
  const steps = [...oneReboot.steps, { when: { at: 0 }, do: 'doze' }] as Schedule['steps']
  const tried = expectTrial(reference).toHoldOn({ ...oneReboot, steps }, { faults: [doze], out })
  await expect(tried).rejects.toThrow('its verdict is "not-seen", expected seen')
})

test('a daemon that does not pass its mailbox on has crashed, and is named', async () => {
  const mine: Platform = { ...reference, lockDaemon: (context) => reference.lockDaemon(context, undefined as never) }
  const failure = expectTrial(mine).toHoldOn(oneReboot, { out })
  await expect(failure).rejects.toThrow(/m\d's lock daemon crashed at \S+ TypeError: a mailbox is missing/)
})
