import { describe, expect, test } from '@jest/globals'
import { CannotDo } from '../contract.ts'
import { brokenIn, faultsIn, runTrial, ScheduleMisfit, type TrialOptions } from './conductor.ts'
import { faultScheduleOf } from './codec.ts'
import { huntContainers, type HuntOptions } from './hunt.ts'
import type { Subject } from './ports.ts'
import { verdictOf, whyUndecided } from './result.ts'
import { simplerThan } from './simpler.ts'
import { bugOf, makeSmaller } from './smaller.ts'
import { shop, type Shop } from './shop-fixture.ts'
import { TriedFaults } from './tried-faults.ts'

const never = new AbortController().signal
const head = { seatrial: 'container-schedule', version: 1 }
const cut = { at: '4.8s', do: 'cut', service: 'a', for: '700ms' }

type Steps = readonly object[]

const play = (steps: Steps, { start, clock }: Shop, options: Partial<TrialOptions> = {}) =>
  clock.through(
    runTrial(faultScheduleOf({ ...head, lasts: '10s', steps }), { start, clock, signal: never, ...options }),
  )

describe('one trial', () => {
  test('a cut in the right moment breaks what was promised, and the history says what was done', async () => {
    const world = shop()
    const trial = await play([cut], world)
    const { events, logs } = trial
    expect(brokenIn(trial)[0]).toMatchObject({
      id: 'exit: finally_count',
      why: expect.stringMatching(/^ended with code 1: counted \d+, expected \d+$/),
    })
    expect(events.filter(({ kind }) => /phase|fault/.test(kind))).toEqual([
      { kind: 'phase', at: 0, phase: 'prepare' },
      { kind: 'phase', at: 100, phase: 'storm' },
      { kind: 'fault.started', at: 4_910, step: 1, seen: 'seen to act' },
      { kind: 'fault.ended', at: 5_610, step: 1, seen: 'seen to end' },
      { kind: 'phase', at: 10_100, phase: 'calm' },
    ])
    expect(logs).toEqual({ a: 'log of a', b: 'log of b', c: 'log of c' })
    expect(world.counts).toEqual({ started: 1, running: 0 })
  })

  test('a cut at another time does not, and neither does what the host refuses', async () => {
    const broken = async (steps: Steps, world: Shop) => brokenIn(await play(steps, world))
    expect(await broken([{ ...cut, at: '1s' }], shop())).toEqual([])
    expect(await broken([cut], shop({ refuses: ['cut'] }))).toEqual([])
  })

  test('a service that stays away breaks a promise, though no command has missed it', async () => {
    const world = shop()
    const down = () => Promise.resolve([{ service: 'c', how: 'ended with 7', output: 'stale lock file' }])
    const trial = await play([], world, { start: async (signal) => ({ ...(await world.start(signal)), down }) })
    expect(brokenIn(trial)).toMatchObject([{ id: 'service: c', why: 'ended with 7' }])
    expect(trial.events.at(-1)).toMatchObject({ kind: 'service.down', output: 'stale lock file' })
  })

  test('a fault that something else has cut short is not counted', async () => {
    const world = shop()
    const start: Shop['start'] = async (signal) => {
      const subject = await world.start(signal)
      const begin: Subject['hands']['begin'] = async (fault) => ({
        ...(await subject.hands.begin(fault)),
        wasCutShort: () => fault.do === 'kill',
      })
      return { ...subject, hands: { ...subject.hands, begin } }
    }
    const kill = { at: '1s', do: 'kill', service: 'c', for: '1s' }
    expect(whyUndecided(await play([kill], world, { start }))).toBe('no fault lasted for its time: seen to end')
    const both = await play([kill, { ...kill, at: '3s', do: 'hang' }], world, { start })
    const tried = new TriedFaults()
    tried.add(both)
    expect([verdictOf(both), faultsIn(both), tried.faults]).toEqual(['holds', 1, { hang: 1 }])
  })

  test('what cannot be set up is not put on trial', async () => {
    const { judgement, events } = await play([cut], shop({ firstFails: true }))
    expect(judgement.unready).toBe('first_open ended with code 1: no such table')
    expect(events.some(({ kind }) => kind.startsWith('fault'))).toBe(false)
  })

  test('what broke is handed over where the harness fails, and is its verdict only if the trial was whole', async () => {
    const world = shop()
    const failing = (change: (subject: Subject) => Partial<Subject>) => ({
      start: async (signal: AbortSignal) => {
        const subject = await world.start(signal)
        return { ...subject, ...change(subject) }
      },
    })
    const gone = () => Promise.reject(new CannotDo('the engine is gone'))
    expect(
      verdictOf(
        await play(
          [cut],
          world,
          failing(() => ({ logOf: gone })),
        ),
      ),
    ).toBe('violated')
    const notMended = { hands: { begin: async () => ({ witness: '', mend: gone }), [Symbol.asyncDispose]: gone } }
    await expect(
      play(
        [cut],
        world,
        failing(() => notMended),
      ),
    ).rejects.toThrow('the engine is gone')
    const asserts = async () => ['{"antithesis_assert": {"assert_type": "unreachable", "message": "two leaders"}}']
    const trial = await play(
      [cut],
      world,
      failing(({ runner }) => ({ ...notMended, runner: { ...runner, readAssertions: asserts } })),
    )
    expect([verdictOf(trial), trial.judgement.unready]).toEqual([
      'harness-fault',
      'the harness failed (the engine is gone)',
    ])
    expect(brokenIn(trial)).toMatchObject([{ id: 'unreachable: two leaders' }])
  })

  test('a place that was never reached is no grounds for a verdict', async () => {
    const trial = await play([], shop())
    const promises = [{ id: 'unreachable: two leaders', says: '', verdict: 'held', cases: 1 }] as const
    expect(verdictOf({ ...trial, judgement: { promises, goals: [] } })).toBe('undecided')
  })

  test('one that is given up leaves nothing, and one for other services does not begin', async () => {
    const world = shop()
    const given = new AbortController()
    const onEvent: TrialOptions['onEvent'] = ({ kind }) => {
      if (kind === 'fault.started') given.abort(new Error('enough'))
    }
    await expect(play([cut], world, { signal: given.signal, onEvent })).rejects.toThrow('enough')
    await expect(play([{ ...cut, peer: 'bb' }], world)).rejects.toThrow(ScheduleMisfit)
    expect(world.counts).toEqual({ started: 2, running: 0 })
  })
})

describe('making small', () => {
  const big = [
    { at: '0.7s', do: 'kill', service: 'b', for: '1.2s' },
    { at: '3.3s', do: 'cut', service: 'a', direction: 'to', for: '4.1s' },
    { at: '4s', do: 'hang', service: 'c', for: '2s' },
    { at: '8.1s', do: 'slow', service: 'b', delay: '200ms', for: '1s' },
  ]
  const small = async (world: Shop, most = Infinity) => {
    const found = await play(big, world)
    const bug = brokenIn(found).map(bugOf).join()
    return world.clock.through(
      makeSmaller(found, {
        bug,
        play: (schedule) => runTrial(schedule, { ...world, signal: never }),
        stop: () => world.counts.started >= most,
      }),
    )
  }

  test('leaves the one step that matters, between two services, with times that one can say', async () => {
    const { trial, seen, of, runs } = await small(shop())
    expect(trial.schedule.steps).toHaveLength(1)
    expect(trial.schedule.steps[0]?.fault).toEqual({ do: 'cut', service: 'a', peer: 'b', forMs: 2_000 })
    expect(String(trial.schedule.steps[0]?.atMs)).toMatch(/^\d0*$/)
    expect(trial.schedule.lastsMs).toBeLessThan(10_000)
    expect([seen, of]).toEqual([6, 6])
    expect(runs).toBeLessThan(30)
  })

  test('also where the bug shows in two of three runs, and then says how often', async () => {
    const { trial, seen, of } = await small(shop({ chance: (run) => run % 3 !== 2 }))
    expect(trial.schedule.steps).toHaveLength(1)
    expect(seen).toBeLessThan(of)
    expect(2 * seen).toBeGreaterThanOrEqual(of)
  })

  test('prefers what breaks each time to what is smaller and seldom does, also when the time is up', async () => {
    for (const most of [14, 16, 18, 20]) {
      const { seen, of } = await small(shop({ chance: (run) => run < 12 }), most)
      expect(2 * seen).toBeGreaterThanOrEqual(of)
    }
  })

  test('spends its first runs on fewer faults, and begins with those that may be to blame', async () => {
    const { trial } = await small(shop({ refuses: ['kill', 'hang', 'slow'] }), 2)
    expect(trial.schedule.steps).toHaveLength(1)
    expect((await small(shop(), 4)).trial.schedule.steps).toHaveLength(1)
  })

  test('of one fault again and again, tries a single one before any half', () => {
    const steps = ['1s', '3s', '5s', '7s'].map((at) => ({ ...cut, at }))
    const proposed = [...simplerThan(faultScheduleOf({ ...head, steps }), ['a', 'b'])]
    expect(proposed.slice(0, 3).map(({ schedule }) => schedule.steps.length)).toEqual([0, 1, 2])
  })

  test('hands over the smallest so far whenever it is stopped', async () => {
    const sizes: number[] = []
    for (const most of [1, 4, 8]) {
      const { trial } = await small(shop(), most)
      expect(brokenIn(trial)).toHaveLength(1)
      sizes.push(trial.schedule.steps.length)
    }
    expect(sizes[0]).toBe(4)
    expect(sizes.at(-1)).toBeLessThan(4)
  })
})

describe('a hunt', () => {
  const hunt = (world: Shop, options: Partial<HuntOptions> = {}) =>
    world.clock.through(
      huntContainers({
        ...{ start: world.start, clock: world.clock, signal: never, seed: 1 },
        ...{ lastsMs: 12_000, budgetMs: 1_200_000, maxRuns: 100, ...options },
      }),
    )

  test('finds the moment, and hands over a small schedule', async () => {
    const world = shop()
    const { ended, found, runs } = await hunt(world)
    expect(ended).toBe('found')
    expect(found?.trial.schedule.steps).toHaveLength(1)
    expect(found?.run).toBeGreaterThan(1)
    expect(runs).toBe(world.counts.started)
  })

  test('keeps its find where the services do not start again', async () => {
    const world = shop()
    const failures: unknown[] = []
    let isFound = false
    const { found } = await hunt(world, {
      start: (signal) => (isFound ? Promise.reject(new Error('the engine is gone')) : world.start(signal)),
      onFind: () => (isFound = true),
      onFailure: (error) => failures.push(error),
    })
    expect([found?.promise, failures]).toEqual(['exit: finally_count', [new Error('the engine is gone')]])
  })

  test('ends with its budget, and does not draw again what the host refuses', async () => {
    const world = shop({ refuses: ['cut'] })
    const { ended, refused, faults, ms } = await hunt(world, { budgetMs: 300_000 })
    expect([ended, refused]).toEqual(['time', { cut: 'this kernel cannot cut' }])
    expect(Object.keys(faults)).not.toContain('cut')
    expect(ms).toBeLessThan(330_000)
  })

  test.each([1, 2, 3, 4, 5, 6])(
    'goes on cutting where only some services cannot be cut apart, seed %i',
    async (seed) => {
      const refused: string[] = []
      const { ended } = await hunt(shop({ apart: 'c' }), {
        seed: 100 * seed,
        budgetMs: 3_600_000,
        maxRuns: 300,
        onRun: ({ trial, smaller }) => {
          if (!smaller && trial.events.some(({ kind }) => kind === 'fault.refused')) refused.push('a run')
        },
      })
      expect(ended).toBe('found')
      expect(refused.length).toBeLessThanOrEqual(4) // c with a and with b, twice each
    },
  )

  test('that cannot even set up the services says so after one run', async () => {
    const { ended, runs } = await hunt(shop({ firstFails: true }))
    expect([ended, runs]).toEqual(['unready', 1])
  })
})
