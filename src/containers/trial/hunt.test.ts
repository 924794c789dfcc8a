import { describe, expect, test } from '@jest/globals'
import { scriptedRunner } from '../workload/workload-fixture.ts'
import type { Trial } from './conductor.ts'
import { huntContainers, type HuntOptions } from './hunt.ts'
import type { StartSubject } from './ports.ts'
import { endOf, stops } from './schedule.ts'
import { shop } from './shop-fixture.ts'

const ENDINGS = ['eventually_a', 'eventually_b', 'finally_c', 'finally_d']

/** On two services that nothing breaks. */
async function hunted(options: Partial<HuntOptions>) {
  const { clock, start: open } = shop()
  const script = Object.fromEntries(['anytime_ask', ...ENDINGS].map((name) => [name, { takesMs: 2_000 }]))
  const start: StartSubject = async (signal) => ({ ...(await open(signal)), runner: scriptedRunner(clock, script) })
  const trials: Trial[] = []
  const hunt = await clock.through(
    huntContainers({
      ...{ start, clock, signal: new AbortController().signal, spared: ['c'] },
      ...{ seed: 1, lastsMs: 15_000, budgetMs: Infinity, maxRuns: 12, ...options },
      onRun: ({ trial }) => void trials.push(trial),
    }),
  )
  return { hunt, stormy: trials.slice(1), steps: trials.flatMap(({ schedule }) => schedule.steps) }
}

describe('what a hunt plays', () => {
  test.each([1, 2])(
    'in a dozen runs each service is killed often, and hangs and is cut for long, seed %i',
    async (seed) => {
      const { steps } = await hunted({ seed })
      for (const service of ['a', 'b']) {
        const lengths = (kind: string) =>
          steps.flatMap(({ fault }) => (fault.do === kind && fault.service === service ? [fault.forMs] : []))
        expect(lengths('kill').length).toBeGreaterThanOrEqual(5)
        expect(Math.max(...lengths('hang'))).toBeGreaterThanOrEqual(7_000)
        expect(Math.max(...lengths('cut'))).toBeGreaterThanOrEqual(7_000)
      }
      // commands still run when the last one is back
      expect(Math.max(...steps.map(endOf))).toBeLessThan(13_500)
    },
  )

  test.each([1, 2, 3])('each service has to start while the other one is away, seed %i', async (seed) => {
    const lonely = (await hunted({ seed })).stormy.flatMap(({ schedule: { steps } }) => {
      const away = steps.filter(({ fault }) => stops(fault) || fault.do === 'hang')
      return steps.filter(
        (one) => stops(one.fault) && away.some((other) => other.atMs < endOf(one) && endOf(other) > endOf(one) + 1_000),
      )
    })
    expect(new Set(lonely.map(({ fault }) => fault.service))).toEqual(new Set(['a', 'b']))
  })

  test.each([1, 2, 3])('a short one on more services still kills, hangs and cuts, seed %i', async (seed) => {
    const { hunt } = await hunted({ seed, spared: [], maxRuns: 5 })
    expect(Object.keys(hunt.faults)).toEqual(expect.arrayContaining(['kill', 'hang', 'cut']))
  })

  test('a later run is long enough for a longer time-out', async () => {
    const { steps } = await hunted({ longMs: 45_000, maxRuns: 9 })
    expect(steps.some(({ fault }) => fault.forMs > 16_000)).toBe(true)
  })

  test('each last command has its turn before one has it again', async () => {
    const { stormy } = await hunted({ seed: 7, maxRuns: 5 })
    const last = stormy.map(({ events }) => events.findLast((event) => event.kind === 'command.ended')?.command)
    expect(new Set(last)).toEqual(new Set(ENDINGS))
  })

  test('the same seed plays the same, and the next one nothing of it', async () => {
    const played = async (seed: number) =>
      (await hunted({ seed, maxRuns: 3 })).stormy.map(({ schedule }) => JSON.stringify(schedule))
    const one = await played(1)
    expect(await played(1)).toEqual(one)
    expect((await played(2)).filter((each) => one.includes(each))).toEqual([])
  })
})

describe('what a hunt that found nothing tells', () => {
  test('what held in any of its runs', async () => {
    const { hunt } = await hunted({ maxRuns: 5 })
    expect(hunt.promises.map(({ verdict }) => verdict)).toEqual(Array.from({ length: 5 }, () => 'held'))
  })

  test('a command that met no fault was not tried', async () => {
    const { hunt } = await hunted({ maxRuns: 2 })
    expect(hunt.promises.filter(({ verdict }) => verdict === 'not-tried')).toHaveLength(3)
  })

  test('what its services were spared', async () => {
    expect((await hunted({ maxRuns: 1 })).hunt.untried).toEqual({
      a: ['kill', 'hang', 'cut'],
      b: ['kill', 'hang', 'cut'],
    })
    expect((await hunted({})).hunt.untried).toEqual({})
  })
})
