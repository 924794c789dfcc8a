// A few drawn schedules, run in containers: what a hunt tries in the simulation holds on real etcd too.

import { describe, test } from '@jest/globals'
import { drawn } from '../src/harness/draws.ts'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { hasHeld, SETTLE_MS } from './as-expected.ts'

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
      hasHeld(await runTrial(world, schedule, reference))
    }, 240_000)
  },
)
