import { expect, test } from '@jest/globals'
import { mismatchesIn } from './shares.ts'

const share = (options: string, ...done: number[]) => ({ seed: 5, of: 2, options, done })

test('shards that were meant for one hunt are told in which options they differ', () =>
  expect(mismatchesIn([share('--fleet never', 1), share('--fleet never --without set-clock', 2)])).toEqual([
    'seed 5 was hunted with different options: shard 1/2 with none of its own; shard 2/2 with --without set-clock',
  ]))

test('not so hunts that are whole, or a shard that is alone', () => {
  expect(mismatchesIn([share('--platform a', 1, 2), share('--platform b', 1, 2)])).toEqual([])
  expect(mismatchesIn([share('--platform a', 1, 2), share('--platform b', 1)])).toEqual([])
})
