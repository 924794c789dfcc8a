import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import type { Host } from './host.ts'
import { Mailbox } from './mailbox.ts'
import { now, type Program, receive, receiveUntil, send, sleep, spawn } from './operation.ts'
import { RandomStream } from './random.ts'
import { Exhausted, Runaway } from './runaway.ts'
import { runtimeContract } from '../worlds/contracts/runtime.ts'
import { virtualRunner } from './virtual.ts'

runtimeContract('virtual', () => {
  const { kernel, timers } = virtualRunner()
  return {
    kernel,
    async until(promise) {
      let kept = false
      const watched = promise.finally(() => (kept = true))
      for (let until = timers.now() + 10; !kept && until < 100_000; until += 10) {
        timers.advance(until)
        await Promise.resolve()
        await Promise.resolve()
      }
      return watched
    },
    close() {},
  }
})

test('a call back for part of a millisecond comes at its end', () => {
  const { timers } = virtualRunner()
  const called: number[] = []
  timers.callAt(2.25, () => called.push(timers.now()))
  timers.advance(10)
  expect(called).toEqual([3])
})

test('the queue is ordered by (time, sequence), whatever is asked for and whenever', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(20), fc.nat(20))), (asked) => {
      const { timers } = virtualRunner()
      const fired: { readonly at: number; readonly order: number }[] = []
      let order = 0
      const ask = (at: number) => {
        const mine = order++
        timers.callAt(at, () => fired.push({ at: timers.now(), order: mine }))
      }
      for (const [at, then] of asked) {
        ask(at)
        timers.callAt(at, () => ask(at + then)) // asked for while the queue is at work
      }
      timers.advance(1000)
      expect(fired).toHaveLength(2 * asked.length)
      for (const [index, each] of fired.entries()) {
        const before = fired[index - 1]
        if (!before) continue
        expect(before.at < each.at || (before.at === each.at && before.order < each.order)).toBe(true)
      }
    }),
  )
})

test('a place in the queue that was taken is used later as if it had been used at once', () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(10), fc.boolean())), fc.nat(10), (asked, pause) => {
      const { timers } = virtualRunner()
      const fired: number[] = []
      const later: { readonly at: number; readonly place: number; readonly index: number }[] = []
      for (const [index, [at, isLater]] of asked.entries()) {
        if (isLater) later.push({ at, place: timers.takePlace(), index })
        else timers.callAt(at, () => fired.push(index))
      }
      const order = asked.map(([at], index) => ({ at, index })).toSorted((a, b) => a.at - b.at || a.index - b.index)
      const due = (upTo: number) => order.filter(({ at }) => at <= upTo).map(({ index }) => index)
      timers.advance(pause)
      const past = later.filter(({ at, place }) => timers.isPast(at, place)).map(({ index }) => index)
      expect([...fired, ...past].toSorted((a, b) => a - b)).toEqual(due(pause).toSorted((a, b) => a - b))
      for (const { at, place, index } of later) {
        if (!past.includes(index)) timers.callAtPlace(at, place, () => fired.push(index))
      }
      timers.advance(20)
      expect(fired.filter((index) => !due(pause).includes(index))).toEqual(
        order.map(({ index }) => index).filter((index) => !due(pause).includes(index)),
      )
    }),
  )
})

/** The clock moves on only when everybody waits. */
describe('a program that keeps it from moving on', () => {
  const inTurns = { a: new Mailbox<void>(), b: new Mailbox<void>() }
  function* polls(): Program<void> {
    for (;;) yield* now()
  }
  function* naps(): Program<void> {
    for (;;) yield* sleep(0)
  }
  function* passes(from: Mailbox<void>, to: Mailbox<void>): Program<void> {
    for (;;) {
      yield* send(to, undefined)
      yield* receive(from)
    }
  }
  function* plays(): Program<void> {
    yield* spawn('a', passes(inTurns.a, inTurns.b))
    yield* passes(inTurns.b, inTurns.a)
  }
  function* holdsOn(): Program<void> {
    for (;;) {
      try {
        yield* polls()
      } catch {
        // whatever it is told
      }
    }
  }

  test.each([polls, naps, plays, holdsOn])('has crashed, at the place where it stands (%p)', (program) => {
    const { kernel, timers } = virtualRunner()
    const crashed: string[] = []
    kernel.start('sound', host('other', crashed), sound())
    kernel.start('busy', host('one', crashed), busy(program))
    expect(() => timers.advance(10_000)).toThrow(Runaway)
    expect(timers.now()).toBeLessThan(10)
    expect(crashed).toEqual([expect.stringMatching(/^one: Error: it does not wait: .*\n +at .*virtual\.test\.ts/)])
  })

  test('in one that is to end has crashed where it hardly ever waits', () => {
    const { kernel, timers } = virtualRunner({ all: 10_000, each: 1_000 })
    const crashed: string[] = []
    kernel.start('sound', host('other', crashed), sound())
    kernel.start(
      'busy',
      host('one', crashed),
      busy(() => sound(1)),
    )
    expect(() => timers.advance(100_000)).toThrow(/hardly ever waits/)
    expect(crashed).toHaveLength(1)
  })

  test('is none that only has much time to fill: the runner is exhausted, and nobody has crashed', () => {
    const { kernel, timers } = virtualRunner({ all: 10_000, each: 1_000 })
    const crashed: string[] = []
    kernel.start('sound', host('one', crashed), sound(20))
    expect(() => timers.advance(1_000_000)).toThrow(Exhausted)
    expect(crashed).toEqual([])
  })

  function* sound(ms = 1_000): Program<void> {
    for (;;) yield* sleep(ms)
  }
  function* busy(program: () => Program<void>): Program<void> {
    yield* sleep(5)
    yield* program()
  }
  const host = (name: string, crashed: string[]): Host => ({
    name,
    random: new RandomStream(1, name),
    ports: {},
    record: () => {},
    crashed: (_, error) => crashed.push(`${name}: ${(error as Error).stack}`),
    frozen: false,
  })
})

test('a deadline that moves on is not asked for any more once its task is dropped', () => {
  const { kernel, timers } = virtualRunner()
  const asked: number[] = []
  const until = (): number => {
    asked.push(timers.now())
    return timers.now() + 10
  }
  function* waits(): Program<void> {
    yield* receiveUntil(new Mailbox(), until)
  }
  const host = { name: 'h', random: new RandomStream(1, 'h'), ports: {}, record() {}, crashed() {}, frozen: false }
  const task = kernel.start('waits', host, waits())
  timers.advance(25)
  kernel.drop(task)
  timers.advance(100)
  expect(asked).toEqual([0, 10, 20])
})
