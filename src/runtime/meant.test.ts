import { expect, test } from '@jest/globals'
import { closestName, suggestion } from './meant.ts'

const KNOWN = ['alpha', 'beta', 'stable', 'web-1', 'web-2', 'db', 'never-all-rebooting']

test.each([
  ['Alpha', 'alpha'],
  ['aplha', 'alpha'],
  ['ａｌｐｈａ', 'alpha'],
  ['stabel', 'stable'],
  ['sta', undefined],
  ['DB', 'db'],
  ['dc', undefined],
  ['wbe-2', 'web-2'],
  ['web-3', undefined],
  ['never-al-rebootin', 'never-all-rebooting'],
  ['edge', undefined],
  ['alpha', undefined],
  ['', undefined],
])('%s: %s was meant', (name, better) => {
  expect(closestName(name, KNOWN)).toBe(better)
  expect(suggestion(name, KNOWN)).toBe(better === undefined ? '' : `, did you mean "${better}"?`)
})
