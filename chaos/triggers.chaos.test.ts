// A step that waits for an event is played in containers as in the simulation, though word of the event takes its time.

import { expect, test } from '@jest/globals'
import { runTrial } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { garbledOnceUp } from '../platforms/seeded-bugs/written.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { dockerWorld } from '../src/worlds/docker/docker-world.ts'
import { hasHeld, patiently } from './as-expected.ts'

test('the storm is not over before it is known what its last action began', async () => {
  const [start] = garbledOnceUp.steps
  const schedule: Schedule = {
    ...garbledOnceUp,
    steps: [start!, { when: { on: 'unit.up', plusMs: 0 }, do: 'compact' }],
  }
  await using world = dockerWorld()
  const tried = await runTrial(world, patiently(schedule), reference)
  expect(tried.recording.events.filter(({ kind }) => kind === 'step.skipped')).toEqual([])
  hasHeld(tried)
})
