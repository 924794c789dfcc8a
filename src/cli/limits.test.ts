import { readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { MAX_DEPTH } from '../runtime/json.ts'
import { MOST_STEPS } from '../schedule/schedule.ts'
import { MOST_MACHINES } from '../schedule/setting-schema.ts'
import { LONGEST_TEXT } from './read-bytes.ts'
import { LONGEST_HISTORY } from './read-text.ts'

const page = readFileSync(new URL('../../docs/LIMITS.md', import.meta.url), 'utf8')

test.each([
  ['machines of a cluster', MOST_MACHINES, ''],
  ['steps of a schedule', MOST_STEPS, ''],
  ['lists and objects in each other', MAX_DEPTH, ''],
  ['a file:', LONGEST_TEXT / 1_000_000, ' MB'],
  ['a history', LONGEST_HISTORY / 1_000_000, ' MB'],
])('the page of limits says how many there may be: %s', (what, most, unit) => {
  const [, says] =
    page
      .split('\n')
      .find((line) => line.startsWith(`| ${what}`))
      ?.split(' | ') ?? []
  expect(says).toMatch(new RegExp(`^${most.toLocaleString('en')}${unit}\\b`))
})
