// The test of a seeded bug: a hunt finds it and makes it small. docs/TRACK-RECORD.md has more seeds, and so has `SEATRIAL_SEED=2 npm test`.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { huntFor, huntToTheEnd } from './hunts.ts'
import type { SeededBug } from '../platforms/seeded-bugs/seeded-bug.ts'

const seed = Number(process.env['SEATRIAL_SEED'] ?? 1)

export const huntEach = (seededBugs: readonly SeededBug[]): void =>
  describe.each(seededBugs)('the seeded bug $platform.name', (bug) => {
    const { caughtBy, atMostSteps } = bug
    test(`is caught by ${caughtBy} and made small (seed ${seed})`, () => {
      const outcome = huntToTheEnd({
        ...huntFor(bug, seed),
        isSmallEnough: ({ steps }) => steps.length <= atMostSteps,
      })
      if (outcome.kind !== 'found') throw new Error(`${outcome.kind} after ${outcome.tally.runs} runs`)
      const { schedule, judgement } = outcome.minimal
      expect(judgement.verdict).toBe('violated')
      expect(violatedBy(judgement)).toContain(caughtBy)
      expect(schedule.steps.length).toBeLessThanOrEqual(atMostSteps)
      // It is the bug, and not the schedule: the reference keeps the promise.
      expect(violatedBy(runTrialNow(simWorld, schedule, reference).judgement)).not.toContain(caughtBy)
    })
  })
