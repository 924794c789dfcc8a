import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { BATCH } from '../../harness/draws.ts'
import { Tally } from '../../harness/hunt-tally.ts'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { MOST_RUNS } from './drive.ts'
import { Shared } from './shared.ts'
import { cutShortOf, unanswered } from './unanswered.ts'

const job = { seed: 1, maxRuns: 100, maxMs: 1 }
const none = new Tally().at(0)

test('a shard is cut short where its time was up before the schedules that its threads take', () => {
  const shards = fc
    .integer({ min: 1, max: 5 })
    .chain((of) => fc.record({ of: fc.constant(of), index: fc.integer({ min: 1, max: of }) }))
  fc.assert(
    fc.property(fc.integer({ min: 5 * BATCH, max: 2_000 }), shards, (maxRuns, shard) => {
      const shared = Shared.upTo(maxRuns, shard)
      let runs = 0
      for (let batch; (batch = shared.takeBatch()) !== undefined;) runs += Math.min(BATCH, maxRuns - batch * BATCH)
      const cut = (looked: number) => cutShortOf({ ...job, maxRuns, shard }, 'time', { ...none, runs: looked })
      expect([cut(runs - 1), cut(runs)]).toEqual([runs, undefined])
    }),
  )
  expect(cutShortOf({ ...job, maxRuns: MOST_RUNS }, 'time', none)).toBe(MOST_RUNS)
  expect(cutShortOf({ ...job, maxRuns: undefined }, 'time', none)).toBeUndefined()
  expect(cutShortOf(job, 'quiet', none)).toBeUndefined()
})

test('a hunt in which no machine may ever reboot has no answer; one in which some may has', () => {
  const window = { start: 'Sun 2:00', length: '1h' }
  const shut = cluster({ both: 3 }).machines.map((spec) => ({ ...spec, window }))
  const on = (machines: readonly object[], tally = none) =>
    unanswered(
      { ...job, topology: { machines: machines as typeof shut }, tuning: QUICK, startsAt: '2026-03-10T20:00:00Z' },
      tally,
    )
  expect(on(shut)).toMatch(/^no window opens: m0 and 2 more may not reboot/)
  expect(on([{ ...shut[0], window: undefined, strategy: 'off' }, ...shut.slice(1)])).toMatch(/: m1 and 1 more/)
  expect(on([{ ...shut[0], window: undefined }, ...shut.slice(1)])).toBeUndefined()
  expect(on(shut, { ...none, judged: { 'reboot-in-window': 1 } })).toBeUndefined() // at another pace
})
