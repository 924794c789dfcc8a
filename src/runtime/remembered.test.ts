import { expect, jest, test } from '@jest/globals'
import { LONGEST_TEXT, MOST_TEXTS, remembered } from './remembered.ts'

test('each text is read once, also one of which nothing comes', () => {
  const read = jest.fn((text: string) => text.at(1))
  expect(['ab', 'c', 'ab', 'c'].map(remembered(read))).toEqual(['b', undefined, 'b', undefined])
  expect(read.mock.calls).toEqual([['ab'], ['c']])
})

test('neither long texts nor ever new ones pile up', () => {
  const read = remembered((text) => ({ text }))
  const long = 'x'.repeat(LONGEST_TEXT + 1)
  expect(read(long)).not.toBe(read(long))
  const first = read('first')
  for (let count = 0; count < MOST_TEXTS; count++) read(String(count))
  expect(read('first')).not.toBe(first)
})

test('of longer texts, where they are asked for, fewer are kept', () => {
  const longest = 4 * LONGEST_TEXT
  const read = remembered((text) => ({ text }), longest)
  const long = 'x'.repeat(longest)
  const first = read(long)
  expect(read(long)).toBe(first)
  for (let count = 0; count < MOST_TEXTS / 4; count++) read(String(count))
  expect(read(long)).not.toBe(first)
})
