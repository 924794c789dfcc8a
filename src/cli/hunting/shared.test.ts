import { expect, test } from '@jest/globals'
import { Shared } from './shared.ts'

test.each([
  [[], false],
  [[65], true],
  [[65, 40], true],
  [[1, 65], false],
  [[65, 10], false],
])('with finds in the runs %j, a thread at run 10 goes on beyond its time: %s', (finds, goesOn) => {
  const shared = Shared.upTo(1_000)
  for (const run of finds) shared.found(run, false)
  expect(shared.isBeforeFirstFind(10)).toBe(goesOn)
})
