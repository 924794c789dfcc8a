import { expect, test } from '@jest/globals'
import { virtualRunner } from '../../../runtime/virtual.ts'
import { Mvcc } from '../../../store/mvcc.ts'
import { Looks } from './looks.ts'

test('each look sees its own range as it is now, whatever was looked at before', () => {
  const [{ timers }, mvcc] = [virtualRunner(), new Mvcc()]
  const looks = new Looks(mvcc)
  const seen = (key: string, rangeEnd: string): string[] => {
    const values: string[] = []
    const concerns = (value = ''): boolean => values.push(value) === 0
    looks.nextAt({ kind: 'next-look', key, rangeEnd, firstMs: 0, everyMs: 1, concerns }, timers)()
    return values
  }
  for (const key of ['a', 'b']) mvcc.apply({ kind: 'put', key, value: key })
  expect([seen('a', 'b'), seen('a', 'c'), seen('b', 'c'), seen('b', 'c')]).toEqual([['a'], ['a', 'b'], ['b'], ['b']])
  mvcc.apply({ kind: 'put', key: 'b', value: 'changed' })
  expect(seen('b', 'c')).toEqual(['changed'])
})
