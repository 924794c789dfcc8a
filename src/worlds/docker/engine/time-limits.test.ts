import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, expect, jest, test } from '@jest/globals'
import { retryFor, TimeLimit, withTimeout } from './time-limits.ts'

afterEach(() => void jest.useRealTimers())

/** As a garbage collection does it, or a host that is busy. */
const standStill = (ms: number): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

test('an answer is not late because this process stood still', async () => {
  const answer = withTimeout(
    1_000,
    nextTurn()
      .then(() => nextTurn())
      .then(() => nextTurn('here')),
  )
  standStill(1_100)
  expect(await answer).toBe('here')
})

test('a limit is up once, when its time is over, and can be begun anew or called off', () => {
  jest.useFakeTimers()
  const up: string[] = []
  const limit = (name: string) => new TimeLimit(500, () => up.push(name))
  const [, renewed, calledOff] = [limit('plain'), limit('renewed'), limit('called off')] as const
  jest.advanceTimersByTime(499)
  expect(up).toEqual([])
  renewed.refresh()
  calledOff.cancel()
  jest.advanceTimersByTime(499)
  expect(up).toEqual(['plain'])
  jest.advanceTimersByTime(1)
  expect([up, jest.getTimerCount()]).toEqual([['plain', 'renewed'], 0])
})

test('what cannot be done at first is done later', async () => {
  let tries = 0
  const work = async (): Promise<string> => {
    if (++tries < 2) throw new Error('away')
    return `after ${tries}`
  }
  expect(await retryFor(10_000, work)).toBe('after 2')
})

test('when the time is over the last failure is told, and silence is one', async () => {
  await expect(retryFor(10, () => Promise.reject(new Error('away')))).rejects.toThrow('away')
  await expect(retryFor(10, () => new Promise(() => {}))).rejects.toThrow('no answer')
})
