import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterAll, afterEach, beforeAll, describe, expect, jest, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import { expectTrial } from './expect-trial.ts'
import { callTimeMs, runningTest, testTimeMs } from './time-limit.ts'

afterEach(() => void jest.useRealTimers())

test('0 is no limit in vitest', () => expect(runningTest({ timeout: 0 }).limitMs).toBe(Infinity))

test('0 is the usual limit in jest', async () => expect(await testTimeMs()).toBeGreaterThanOrEqual(5_000), 0)

test('the calls of a test share its time, which begins anew when it is tried again', () => {
  const task = { timeout: 1_000, result: { retryCount: 0 } }
  const at = (now: number): number => callTimeMs(runningTest(task), now)
  expect([at(50), at(650), at(5_000)]).toEqual([1_000, 300, 0])
  task.result.retryCount++
  expect(at(6_000)).toBe(1_000)
})

test('a later call of this test has less time', async () => {
  expect(await testTimeMs()).toBe(7_000)
  expect(await testTimeMs()).toBeLessThan(7_000)
}, 7_000)

for (const limitMs of [10_000, 11_000]) {
  test.concurrent(
    'a concurrent test has its own time, also beside one of its name',
    async () => {
      await nextTurn()
      expect(await testTimeMs()).toBe(limitMs)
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
        expect(await testTimeMs()).toBe(limitMs)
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
