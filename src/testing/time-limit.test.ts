import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, jest, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import { expectTrial } from './expect-trial.ts'
import { callTimeMs, currentTest, runningTest, testTimeMs } from './time-limit.ts'

afterEach(() => void jest.useRealTimers())

test('0 is no limit in vitest', () => expect(runningTest({ timeout: 0 }).limitMs).toBe(Infinity))

test(
  '0 is the usual limit in jest',
  async () => expect((await currentTest())?.limitMs).toBeGreaterThanOrEqual(5_000),
  0,
)

test('the calls of a test share its time, which begins anew when it is tried again', () => {
  const task = { timeout: 1_000, result: { retryCount: 0 } }
  const at = (now: number): number => callTimeMs(runningTest(task), now)
  expect([at(50), at(650), at(5_000)]).toEqual([1_000, 300, 0])
  task.result.retryCount++
  expect(at(6_000)).toBe(1_000)
})

test.each([
  ['in jest', { startedAt: 5_000 }, [600, 400]],
  ['in vitest', { result: { startTime: 5_000 } }, [600, 400]],
  [
    'tried again',
    { result: { startTime: 0, retryCount: 1, attempts: [{ startTime: 0, duration: 5_000 }] } },
    [600, 400],
  ],
  ['tried again, nobody knows since when', { result: { startTime: 5_000, retryCount: 1 } }, [1_000, 800]],
  ['behind hooks that took longer than it may', { startedAt: 0 }, [1_000, 800]],
  ['by a clock that was set back', { startedAt: 9_000 }, [1_000, 800]],
])('the calls have what the set-up of a test has left: %s', (_, began, left) => {
  const running = runningTest({ timeout: 1_000, ...began })
  expect([callTimeMs(running, 5_400), callTimeMs(running, 5_500)]).toEqual(left)
})

test('a call of this test has less time than the test, and a later one less again', async () => {
  const task = (await currentTest())?.task ?? {}
  const { startedAt } = task
  Object.assign(task, { startedAt: Number(startedAt) - 200_000 })
  const first = await testTimeMs()
  Object.assign(task, { startedAt })
  expect(first).toBeLessThan(500_000)
  expect(await testTimeMs()).toBeLessThan(first)
}, 600_000)

for (const limitMs of [10_000, 11_000]) {
  test.concurrent(
    'a concurrent test has its own time, also beside one of its name',
    async () => {
      await nextTurn()
      expect((await currentTest())?.limitMs).toBe(limitMs)
    },
    limitMs,
  )
}

describe('in a jest that tells only the name of a concurrent test', () => {
  let currentTestIdentity: unknown
  beforeAll(() => {
    currentTestIdentity = Reflect.get(expect.getState(), 'currentTestIdentity')
    expect.setState({ currentTestIdentity: undefined } as object)
  })
  afterAll(() => expect.setState({ currentTestIdentity } as object))

  for (const limitMs of [12_000, 13_000]) {
    test.concurrent(
      `it has its ${limitMs} ms`,
      async () => {
        await nextTurn()
        expect((await currentTest())?.limitMs).toBe(limitMs)
      },
      limitMs,
    )
  }
})

test('a hunt ends though timers are faked', async () => {
  jest.useFakeTimers()
  const { ms } = await expectTrial(reference).toHold({ updates: 'never', fleet: 'never', timeoutMs: 1_000 })
  expect(ms).toBeGreaterThan(0)
}, 15_000)
