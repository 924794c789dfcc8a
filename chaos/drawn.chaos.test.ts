// A few drawn schedules, run in containers: what a hunt tries in the simulation holds on real etcd too.

import { describe, expect, test } from '@jest/globals'
import { drawn } from '../src/harness/draws.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { formatSchedule } from '../src/schedule/codec.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { SETTLE_MS } from './as-expected.ts'

const SEED = 815

const source = drawn({ pace: 'quick', topology: cluster({ both: 3 }) }, SEED)
/** Drawn times are for the simulation, where a boot takes no processor. Settling ends as soon as the cluster is at rest. */
const schedules = Array.from({ length: 4 }, (): Schedule => {
  const schedule = source.next().value as Schedule // they never run out
  return { ...schedule, tuning: { ...schedule.tuning, settleMs: SETTLE_MS } }
})

describe.each(schedules.map((schedule, index) => ({ schedule, index })))(
  `drawn from seed ${SEED}: $index`,
  ({ schedule }) => {
    test('holds in containers', async () => {
      await using world = dockerWorld()
      const { judgement } = await runTrial(world, schedule, reference)
      if (judgement.verdict !== 'holds') throw new Error(`${JSON.stringify(judgement)}\n${formatSchedule(schedule)}`)
      expect(violatedBy(judgement)).toEqual([])
    }, 240_000)
  },
)
