import { expect, test } from '@jest/globals'
import { Mvcc } from '../../../store/mvcc.ts'
import { newsOf } from './watch-messages.ts'

test('the news of a revision is made once, and is that of its own store', () => {
  const [one, other] = [new Mvcc(), new Mvcc()]
  for (const mvcc of [one, one, other]) mvcc.apply({ kind: 'put', key: 'key', value: '' })
  expect(newsOf(one, 2)).toBe(newsOf(one, 2))
  expect(newsOf(other, 2)).not.toBe(newsOf(one, 2))
  expect(newsOf(one, 3).revision).toBe(3)
})
