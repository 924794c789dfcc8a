import { expect, test } from '@jest/globals'
import { Batches } from './draws.ts'

test('a batch has the same schedules, whether they are drawn together or one by one', () => {
  expect([...new Batches({}, 1).oneByOne(1)]).toEqual(new Batches({}, 1).at(1))
})
