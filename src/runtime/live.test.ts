import { afterEach, expect, jest, test } from '@jest/globals'
import { runtimeContract } from '../worlds/contracts/runtime.ts'
import { Bench, note, TICK } from '../worlds/contracts/runtime/bench.ts'
import { liveRunner } from './live.ts'
import { join, now, sleepUntil, spawn } from './operation.ts'

afterEach(() => void jest.useRealTimers())

// The contract tells orders by lengths of time. A host that stands still between two lines of a program changes those, so the
// runner gets a clock that moves only when nothing is left to do.
runtimeContract('live', () => {
  jest.useFakeTimers()
  const runner = liveRunner(Date.now())
  return {
    kernel: runner.kernel,
    async until(promise) {
      let kept = false
      const watched = promise.finally(() => (kept = true))
      // after a turn, in which a promise that is kept already says so
      for (await jest.advanceTimersByTimeAsync(0); !kept && jest.getTimerCount() > 0;) {
        await jest.advanceTimersToNextTimerAsync()
      }
      return watched
    },
    close: () => runner[Symbol.dispose](),
  }
})

test("on the operating system's clock nobody wakes early, and equals keep their order", async () => {
  using runner = liveRunner(Date.now())
  const bench = new Bench({ kernel: runner.kernel, until: (promise) => promise, close() {} })
  const late = await bench.run(function* () {
    const at = (yield* now()) + 2 * TICK
    yield* spawn('first', note(sleepUntil(at), 'first'))
    yield* join(yield* spawn('second', note(sleepUntil(at), 'second')))
    return (yield* now()) - at
  })
  expect(late).toBeGreaterThanOrEqual(0)
  expect(bench.notes).toEqual(['first', 'second'])
})

test('a runner that is disposed of leaves no timer', () => {
  jest.useFakeTimers()
  const runner = liveRunner(Date.now())
  const bench = new Bench({ kernel: runner.kernel, until: (promise) => promise, close() {} })
  bench.start(bench.host('host'), () => note(sleepUntil(TICK), 'woke'))
  expect(jest.getTimerCount()).toBe(1)
  runner[Symbol.dispose]()
  expect(jest.getTimerCount()).toBe(0)
})
