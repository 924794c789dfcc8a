import { expect, test } from '@jest/globals'
import type { HuntSummary } from './result.ts'
import { joinShares, mismatchesIn, missingOf, overlapsIn } from './shares.ts'

const share = (options: string, ...done: number[]) => ({ seed: 5, of: 2, options, done })

test('shards that were meant for one hunt are told in which options they differ', () =>
  expect(mismatchesIn([share('--fleet never', 1), share('--fleet never --without set-clock', 2)])).toEqual([
    'seed 5 was hunted with different options: shard 1/2 with none of its own; shard 2/2 with --without set-clock',
  ]))

test('not so hunts that are whole, or a shard that is alone', () => {
  expect(mismatchesIn([share('--platform a', 1, 2), share('--platform b', 1, 2)])).toEqual([])
  expect(mismatchesIn([share('--platform a', 1, 2), share('--platform b', 1)])).toEqual([])
})

const PIECE = { seed: 5, of: 1, options: '', done: [1] }

function hunted(runs: number, more: Partial<HuntSummary>) {
  const sums = { seed: 5, runs, ms: 1, virtualMs: runs, undecided: 0, goals: {}, steps: {}, violated: [] }
  return { hunt: { ...sums, shares: [PIECE], ...more } }
}
const timed = (runs: number, asked?: number) => hunted(runs, { ended: 'time', ...(asked && { asked }) })
const plain = (runs: number) => hunted(runs, { ended: 'runs' })
const halves = [1, 2].map((index) => hunted(64, { ended: 'runs', shares: [{ ...share('', index), runs: 128 }] }))

test.each([
  ['a smaller hunt', [timed(55), plain(54)], [54, 55], 'in one piece 2 times'],
  ['a larger one', [timed(55), plain(56), plain(20)], [55, 56], 'in one piece 2 times'],
  ['one with fewer --runs', [timed(55, 100), plain(99)], [55, 99], 'in one piece 2 times'],
  ['others that time has ended', [timed(55), timed(54), timed(53)], [53, 54, 55], 'in one piece 3 times'],
  ['shards that stand for a third', [timed(55), plain(56), ...halves], [55, 64, 64], 'in one piece and in 2 shards'],
  ['itself', [timed(55), timed(55)], [55], undefined],
  ['one that went through its --runs', [timed(55, 100), plain(100)], [100], undefined],
  ['shards that did', [timed(55, 100), ...halves], [64, 64], undefined],
  ['one that tried every schedule', [timed(55), hunted(70, { ended: 'whole' })], [70], undefined],
  [
    'one that was given up',
    [timed(55), hunted(9, { ended: 'interrupted', shares: [{ ...PIECE, done: [], cut: [1] }] })],
    [55],
    undefined,
  ],
  ['a merge of it', [timed(55), hunted(109, { shares: [PIECE, PIECE] })], [109], undefined],
])('a hunt that time has ended, and that has gaps, beside %s', (_, hunts, runs, how) => {
  for (const given of [hunts, hunts.toReversed()]) {
    const { counted, shares } = joinShares(given)
    expect(counted.map(({ hunt }) => hunt.runs).toSorted((a, b) => a - b)).toEqual(runs)
    expect(overlapsIn(shares)).toEqual(how === undefined ? [] : [expect.stringContaining(`seed 5 was hunted ${how}: `)])
    expect(missingOf(shares)).toEqual([])
  }
})
