import { expect, test } from '@jest/globals'
import { bothEnds } from './log-ends.ts'

const log = (length: number): string => Array.from({ length }, (_, at) => at + 1).join('\n')

test('a short log is shown whole, and of a long one the beginning and the end', () => {
  expect(bothEnds(log(31))).toBe(log(31))
  expect(bothEnds(log(100))).toMatch(/^1\n2\n[^]*\n10\n\(70 lines left out\)\n81\n[^]*\n100$/)
})
