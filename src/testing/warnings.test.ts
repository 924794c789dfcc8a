import { expect, test } from '@jest/globals'
import { fileAt } from './warnings.ts'

test.each([
  ['    at Object.<anonymous> (/app (old)/a b.test.ts:3:14)', '/app (old)/a b.test.ts'],
  ['    at /app (old)/a.test.ts:3:14\n    at run (/app/runner.js:1:1)', '/app (old)/a.test.ts'],
  ['    at async file:///app/a%20b.test.ts?v=1:3:14', '/app/a b.test.ts'],
  ['    at TestContext.<anonymous> (file:///app/a.test.ts:3:14)', '/app/a.test.ts'],
  ['    at Array.map (<anonymous>)', undefined],
  ['    at REPL1:1:1', undefined],
])('the file of %j', (at, file) => expect(fileAt(at)).toBe(file))
