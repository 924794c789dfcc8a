import { expect, test } from '@jest/globals'
import { runTrialNow } from '../../harness/trial.ts'
import { reference } from '../../machine/reference.ts'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { about } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

test('a request is counted once, in however many rows of refusals it stands', () => {
  const story = new LockStory(2).acquire('m0')
  for (let i = 0; i < 20; i++) story.wait(800).tell('m1', { kind: 'lock.busy', group: '', by: 'm1', holders: ['m0'] })
  expect(about(story.judged(), 'backs-off')).toEqual({ kind: 'holds', judged: 20 })
})

test("an operator's set-max is one change", () => {
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: QUICK, topology: cluster({ both: 3 }) },
    steps: [{ when: { at: 0 }, do: 'set-max', group: '', max: 2 }],
  }
  const { judgement } = runTrialNow(simWorld, schedule, reference)
  expect(about(judgement, 'semaphore-consistent')).toEqual({ kind: 'holds', judged: 1 })
})
