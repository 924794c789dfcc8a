import { expect, test } from '@jest/globals'
import { signalNamed, signalNumber } from './signals.ts'

test.each([
  ['SIGTERM', 'TERM', 15],
  ['02', 'INT', 2],
  ['WINCH', 'WINCH', 28],
  ['SYS', 'SYS', 31],
  ['SIGRTMIN+3', 'RTMIN+3', 37],
  ['RTMAX-1', 'RTMIN+29', 63],
])('%s is %s, number %i', (text, name, number) => {
  expect([signalNamed(text), signalNumber(name)]).toEqual([name, number])
})

test.each(['', '0', '32', '65', 'sigterm', 'SIGNO', 'RTMIN+31', 'RTMIN-1'])('%j is none', (text) => {
  expect(signalNamed(text)).toBe(undefined)
})
