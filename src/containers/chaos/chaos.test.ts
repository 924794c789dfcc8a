import { describe, expect, test } from '@jest/globals'
import { CannotDo, type ContainerFault, type ContainerHands } from '../contract.ts'
import type { Clock } from '../workload/workload.ts'
import { conduct, type Told } from './conduct.ts'
import { readKinds, type Wanted } from './kinds.ts'
import { drawPlan, type Step } from './plan.ts'
import type { Check } from './watch.ts'

const kindsOf = (typed: string): readonly Wanted[] => {
  const kinds = readKinds(typed)
  if (typeof kinds === 'string') throw new Error(kinds)
  return kinds
}

const WISHES = { services: ['c', 'a', 'b'], seed: 7, eachMs: 10_000, everyMs: 4_000, totalMs: 600_000, atMost: 2 }

describe('what is planned', () => {
  test('is the same for the same seed, and touches no more containers at once than it may', () => {
    const plan = drawPlan({ ...WISHES, kinds: kindsOf('hang, cut:a,lose-packets:0.1') })
    expect(drawPlan({ ...WISHES, services: ['a', 'b', 'c'], kinds: kindsOf('hang,cut:a,lose-packets:0.1') })).toEqual(
      plan,
    )
    const under = plan.map(({ atMs }) => plan.filter((step) => step.atMs <= atMs && step.atMs + 10_000 >= atMs))
    expect(Math.max(...under.map((steps) => steps.length))).toBe(2)
    for (const steps of under) expect(new Set(steps.map(({ fault }) => fault.service)).size).toBe(steps.length)
    expect(new Set(plan.map(({ fault }) => fault.do))).toEqual(new Set(['hang', 'cut', 'lose-packets']))
    expect(plan.filter(({ fault }) => fault.do === 'cut' && fault.service === fault.peer)).toEqual([])
  })

  test('gives each container and each fault its turn before one has it again', () => {
    const plan = drawPlan({ ...WISHES, atMost: 1, everyMs: 20_000, totalMs: 60_000, kinds: kindsOf('hang,cut,slow') })
    expect(new Set(plan.map(({ fault }) => fault.service)).size).toBe(3)
    expect(new Set(plan.map(({ fault }) => fault.do)).size).toBe(3)
  })

  test.each([
    ['explode', 'there is no fault "explode"'],
    ['', 'there is no fault ""'],
    ['hang:3', 'hang takes no value'],
    ['lose-packets:30', 'expected lose-packets:VALUE, which is the share'],
    ['slow:', 'expected slow:VALUE'],
    ['fill-disk', 'expected fill-disk:VALUE, which is the folder'],
  ])('"%s" is refused', (typed, says) => {
    expect(readKinds(typed)).toContain(says)
  })
})

describe('what is done', () => {
  const hang = (atMs: number): Step => ({ atMs, fault: { do: 'hang', service: 'a', forMs: 10_000 } })

  /** Plays two hangs on a clock that costs nothing. */
  async function play(
    check: ((signal: AbortSignal, clock: Clock) => ReturnType<Check>) | undefined,
    { graceMs = 0, refuse = false, stuck = false, dies = false, beginsInMs = 0, ctrlCAt = Infinity } = {},
    { plan = [hang(0), hang(30_000)], totalMs = 40_000, endsAt = Infinity, provesInMs = 0, cutShort = 0 } = {},
  ) {
    let nowMs = 0
    let atOnce = 0
    const inForce = new Set<ContainerFault>()
    const told: Told[] = []
    const interrupt = new AbortController()
    const hands: ContainerHands = {
      async begin(fault) {
        if (refuse) throw new CannotDo('not here')
        inForce.add(fault)
        atOnce = Math.max(atOnce, inForce.size)
        await clock.sleep(beginsInMs, new AbortController().signal)
        const mend = async () => {
          if (stuck) throw new Error('it does not run again')
          inForce.delete(fault)
          return 'it goes on'
        }
        const isCutShort = cutShort-- > 0
        const wasCutShort = () => isCutShort
        return { witness: 'it hangs', mend, wasCutShort, ...(dies && { harm: async () => 'it has ended' }) }
      },
      async [Symbol.asyncDispose]() {},
    }
    const waiting: { readonly atMs: number; readonly wake: () => void }[] = []
    const clock = {
      now: () => nowMs,
      sleep: (ms: number, signal: AbortSignal) =>
        new Promise<void>((wake) => {
          if (signal.aborted) return wake()
          signal.addEventListener('abort', () => wake())
          waiting.push({ atMs: nowMs + Math.max(0, ms), wake })
        }),
    }
    const around = {
      hands,
      check: check && ((signal: AbortSignal) => check(signal, clock)),
      graceMs,
      atMost: 1,
      totalMs,
      async away(until: AbortSignal) {
        if (provesInMs > 0) await clock.sleep(provesInMs, until)
        return nowMs >= endsAt ? ['b has ended with exit status 1'] : []
      },
      clock,
      signal: interrupt.signal,
      tell: (it: Told) => void told.push(it),
    }
    const done = conduct(plan, around)
    let over = false
    void done.finally(() => (over = true))
    while (!over) {
      await new Promise(setImmediate) // everything that could go on has done so
      const [next] = waiting.sort((a, b) => a.atMs - b.atMs).splice(0, 1)
      nowMs = Math.max(nowMs, next?.atMs ?? 0)
      if (nowMs >= ctrlCAt) interrupt.abort()
      next?.wake()
    }
    return { ...(await done), mended: inForce.size === 0, atOnce, nowMs, told: told.map(({ kind }) => kind) }
  }

  const one = ['begins', 'began', 'ended']
  const all = [...one, ...one]
  const failing = (from: number, to: number): Check => {
    let asked = 0
    return async () => (++asked >= from && asked <= to ? 'exit status 1' : undefined)
  }

  test.each([
    ['holds', 'a check that holds', failing(0, 0), {}, all],
    ['undecided', 'no check', undefined, {}, all],
    ['undecided', 'a check that does not hold before', failing(1, 1), {}, []],
    ['violated', 'a check that fails', failing(5, 5), {}, ['begins', 'began', 'check-fails', 'ended']],
    [
      ...(['holds', 'one that fails for no longer than it may', failing(5, 7), { graceMs: 5_000 }] as const),
      ['begins', 'began', 'check-fails', 'check-holds', 'ended', ...one],
    ],
    [
      ...(['violated', 'one that fails for longer', failing(5, 99), { graceMs: 5_000 }] as const),
      ['begins', 'began', 'check-fails', 'ended'],
    ],
    [
      ...(['undecided', 'no fault that is possible', failing(0, 0), { refuse: true }] as const),
      ['begins', 'refused', 'begins', 'refused'],
    ],
    ['interrupted', 'Ctrl-C', failing(0, 0), { ctrlCAt: 3_000 }, one],
    ['holds', 'one that is slow to begin keeps others from it', failing(0, 0), { beginsInMs: 25_000 }, all],
    ['holds', 'or for so long that they are left out', failing(0, 0), { beginsInMs: 50_000 }, [...one, 'refused']],
  ])('%s: %s', async (verdict, _, check, options, told) => {
    const atOnce = told.includes('began') ? 1 : 0
    expect(await play(check, options)).toMatchObject({ verdict, mended: true, atOnce, told })
  })

  test.each([
    ['waits through a hang', [0, 0, 9], 0, 'holds', /never failed, but waited up to 9 s/],
    ['fails, and then waits beyond its grace', [0, 0, -1, 8], 3_000, 'violated', /held again only after 10 s/],
    ['is under way at the end, and fails', [...Array<number>(35).fill(0), -15], 0, 'violated', /timed out/],
  ])('a check that %s', async (_, seconds, graceMs, verdict, why) => {
    const left = [...seconds] // how long each takes; below 0: it fails
    const check = async (signal: AbortSignal, clock: Clock) => {
      const next = left.shift() ?? 0
      if (next !== 0) await clock.sleep(Math.abs(next) * 1_000, signal)
      return next < 0 ? 'timed out' : undefined
    }
    expect(await play(check, { graceMs })).toMatchObject({ verdict, why: expect.stringMatching(why), mended: true })
  })

  test.each([{ stuck: true }, { dies: true }])('what is not as it was ends it: %j', async (how) => {
    const told = ['begins', 'began', 'stuck']
    expect(await play(failing(0, 0), how)).toMatchObject({ verdict: 'undecided', mended: !how.stuck, told })
  })

  test.each([
    ['undecided', 'a check that holds', failing(0, 0)],
    ['undecided', 'no check', undefined],
    ['violated', 'a check that fails', failing(20, 20)],
  ])('a container that does not run in the end is named: %s with %s', async (verdict, _, check) => {
    const why = expect.stringContaining('in the end b has ended with exit status 1')
    expect(await play(check, {}, { endsAt: 12_000 })).toMatchObject({ verdict, why })
  })

  test.each([
    ['undecided', failing(0, 0), {}, /in the end b has ended/],
    ['violated', failing(20, 20), {}, /^the check failed: exit status 1$/],
    ['interrupted', failing(0, 0), { ctrlCAt: 90_000 }, /all is mended/],
  ])('one that has yet to stay is waited for only while all may hold: %s', async (verdict, check, how, why) => {
    const outcome = await play(check, how, { endsAt: 90_000, provesInMs: 60_000 })
    expect(outcome).toMatchObject({ verdict, why: expect.stringMatching(why) })
  })

  test.each([
    [1, 'holds', 'the check held all the time; 1 fault was cut short, and is not counted'],
    [2, 'undecided', 'no fault lasted for its time; 2 faults were cut short, and are not counted'],
  ])('of two faults %d cut short: %s', async (cutShort, verdict, why) => {
    const outcome = await play(failing(0, 0), {}, { cutShort })
    expect(outcome).toMatchObject({ verdict, why, faults: 2 - cutShort })
    expect(outcome.told.slice(0, 3)).toEqual(['begins', 'began', 'cut-short'])
  })

  test('it goes on for as long as was asked, and so does the check', async () => {
    expect(await play(failing(50, 50), {}, { totalMs: 60_000 })).toMatchObject({ verdict: 'violated' })
  })

  test('but not where nothing was done', async () => {
    expect((await play(undefined, { refuse: true }, { totalMs: 60_000 })).nowMs).toBe(30_000)
  })

  test('a container that is started again at the very end has time to fail', async () => {
    const plan: Step[] = [{ atMs: 0, fault: { do: 'kill', service: 'b', forMs: 10_000 } }]
    const { verdict } = await play(failing(0, 0), {}, { plan, totalMs: 10_000, endsAt: 13_000 })
    expect(verdict).toBe('undecided')
  })
})
