import { expect, test } from '@jest/globals'
import { executablesAmong } from './executable.ts'

const file = (name: string, executable = true, text = '#!/bin/sh\n') => ({ name, executable, head: Buffer.from(text) })
const driver = file('parallel_driver_a')

test('what editors, merges and downloads leave beside a command is none', () => {
  const left = ['~', '.bak', '.orig', '.rej', ':Zone.Identifier'].map((end) => file(`finally_a${end}`))
  expect(executablesAmong([driver, file('finally_a'), ...left])).toEqual([driver.name, 'finally_a'])
})

test.each([
  [file('checks/finally_b'), 'checks/finally_b never runs: put it beside the other commands'],
  [file('finally-b.sh', false), 'finally-b.sh never runs: call it finally_b.sh'],
])('the only check is not passed over in silence: %#', (check, why) => {
  expect(() => executablesAmong([driver, check])).toThrow(why)
  expect(executablesAmong([driver, check, file('finally_a')])).toEqual([driver.name, 'finally_a'])
})

test('notes, caches and helpers are not taken for checks', () => {
  const others = [file('finally.md', false, '# Notes'), file('__pycache__/finally_a.pyc', false, '\0')]
  expect(executablesAmong([driver, ...others, file('helper_old/finally_a')])).toEqual([driver.name])
})
