import { afterEach, beforeEach, expect, jest, test } from '@jest/globals'
import { DelayLine } from './delay-line.ts'

beforeEach(() => void jest.useFakeTimers())
afterEach(() => void jest.useRealTimers())

test('without a delay a message is there at once; with one it holds up those after it', () => {
  const heard: string[] = []
  const line = new DelayLine((message: string) => void heard.push(message))
  line.send('first', 0)
  line.send('second', 100)
  line.send('third', 0)
  line.send('fourth', 300)
  const after = (ms: number) => (jest.advanceTimersByTime(ms), heard.splice(0))
  expect([0, 99, 1, 199, 1].map(after)).toEqual([['first'], [], ['second', 'third'], [], ['fourth']])
})

test('what is sent while one is delivered comes after it, once', () => {
  const heard: number[] = []
  const line: DelayLine<number> = new DelayLine((message) => {
    if (message < 3) line.send(message + 1, 0)
    heard.push(message)
  })
  line.send(1, 0)
  expect(heard).toEqual([1, 2, 3])
})
