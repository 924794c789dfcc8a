import { expect, test } from '@jest/globals'
import { execHint } from './exec-hint.ts'

test.each([
  ['exec /e.sh: no such file or directory', /^; \/e.sh is there, but has Windows line ends/],
  ['exec /e.sh: exec format error', /lacks a first line/],
  ['unable to start container process: exec: "/e.sh": permission denied: unknown', /chmod \+x/],
  ['exec: "/e.sh": stat /e.sh: no such file or directory: unknown', /^$/],
])('what the engine means by %s', (said, hint) => expect(execHint(said)).toMatch(hint))
