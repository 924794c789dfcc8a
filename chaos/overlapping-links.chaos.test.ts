// Faults of one link that overlap, and do not end in the reverse order of their beginnings.

import { expect, test } from '@jest/globals'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { hasHeld, patiently } from './as-expected.ts'

test('a link that stops being slow while its machine has no power can be cut afterwards', async () => {
  const steps: readonly Step[] = [
    { when: { at: 0 }, do: 'slow-link', machine: 'm0', delayMs: 100, forMs: 2_500 },
    { when: { at: 1_500 }, do: 'power-cut', machine: 'm0', forMs: 3_000 },
    { when: { on: 'boot.good', machine: 'm0', plusMs: 1_000 }, do: 'power-cut', machine: 'm0', forMs: 500 },
  ]
  const topology = cluster({ both: 3 })
  await using world = dockerWorld()
  const schedule = patiently({ seatrial: 'schedule', version: 1, seed: 1, steps, topology, tuning: QUICK })
  const tried = await runTrial(world, schedule, reference)
  hasHeld(tried)
  expect(tried.recording.events.filter(({ kind }) => kind === 'step.mended')).toHaveLength(3)
}, 240_000)
