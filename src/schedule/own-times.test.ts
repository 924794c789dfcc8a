import { expect, test } from '@jest/globals'
import { QUICK, REALISTIC } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { edgesOf } from './own-times.ts'

const window = { start: '00:02', length: '1h' }
const topology = { machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, window })) }

test('the edges of windows count from when the machines are up', () => {
  expect(edgesOf({ topology, tuning: REALISTIC })).toEqual([120_000 - REALISTIC.bootMs - REALISTIC.goodAfterMs])
})

test('or from when the store has a leader, where that is later', () => {
  expect(edgesOf({ topology, tuning: QUICK, startsAt: '2026-01-05T00:01:55Z' })).toEqual([5_000 - 2 * QUICK.electionMs])
})
