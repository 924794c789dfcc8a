// What a hunt keeps: the heap after a garbage collection, early and late in the same hunt.

import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { Batches } from '../src/harness/draws.ts'
import { hunt } from '../src/harness/hunt.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { type Row, row } from './row.ts'

const EARLY = 256
const LATE = 1_280

setFlagsFromString('--expose-gc')
const collect = runInNewContext('gc') as (options?: { type: 'minor' }) => void

function heapMb(): number {
  collect()
  return process.memoryUsage().heapUsed / 1e6
}

/** What is in the old generation once all that is young has moved there or is gone. */
function oldKb(): number {
  collect({ type: 'minor' })
  collect({ type: 'minor' })
  return (getHeapSpaceStatistics().find(({ space_name }) => space_name === 'old_space')?.space_used_size ?? 0) / 1e3
}

/** What nine trials of ten leave to the next full collection at most: docs/ARCHITECTURE.md, Memory. */
function outlivesKb(): number {
  const sizes = new Batches({}, 1).at(0).map((schedule) => {
    const before = oldKb()
    runTrialNow(simWorld, schedule, reference)
    return oldKb() - before
  })
  return sizes.toSorted((a, b) => a - b)[Math.floor(0.9 * sizes.length)] as number
}

export function* memoryRows(): Generator<Row> {
  const run = hunt({
    world: simWorld,
    platform: reference,
    clock: () => 0,
    seed: 1,
    maxRuns: 2 * LATE,
    maxMs: Infinity,
  })
  let early: number | undefined
  for (let next = run.next(); next.done !== true; next = run.next()) {
    const { runs } = next.value
    if (early === undefined && runs >= EARLY) early = heapMb()
    if (early === undefined || runs < LATE) continue
    const late = heapMb()
    yield row(`heap of a hunt after ${LATE.toLocaleString('en')} schedules`, late, 'MB')
    yield row(`the same, by that after ${EARLY.toLocaleString('en')}`, late / early, '×', { atMost: 1.2 })
    yield row('what outlives a trial, in nine of ten at most', outlivesKb(), 'kB', { atMost: 100 })
    return
  }
  throw new Error('the hunt ended early')
}
