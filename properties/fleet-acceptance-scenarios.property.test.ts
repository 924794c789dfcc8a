// Those of fleet's functional tests that are schedules; they run in containers too.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { firstFleetOf } from '../src/machine/topology.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { fleetScenarios, OUTCOMES, unexpected } from './fleet-scenarios.ts'

test('the ten are there of which an outcome is known: eight of upstream, and two of ours', () => {
  const known = Object.keys(OUTCOMES)
  expect(known).toHaveLength(10)
  expect(fleetScenarios.map(({ name }) => name)).toEqual(expect.arrayContaining(known))
})

describe.each(fleetScenarios)('scenario $name of fleet in the simulation', (schedule) => {
  test.each([1, 2, 3, 4, 5])('has the verdict and the outcome that are expected (seed %i)', (seed) => {
    const { judgement, recording } = runTrialNow(simWorld, { ...schedule, seed }, reference)
    expect(violatedBy(judgement)).toEqual(schedule.expect?.violated)
    expect(judgement.verdict).toBe('holds')
    expect(recording.events.filter(({ kind }) => kind === 'step.skipped' || kind === 'program.crashed')).toEqual([])
    expect(unexpected(schedule, recording.events)).toBeUndefined()
  })

  test('is told in two sentences', () => expect(schedule.about?.match(/[.!?](?=\s|$)/g)).toHaveLength(2))
})

// a link that is slow cannot be cut as well
const uncut = fleetScenarios.filter(({ steps }) => steps.every((step) => step.do !== 'cut'))

test.each(uncut)('scenario $name comes to the same on a host so busy that every message is late', (schedule) => {
  const slow = firstFleetOf(schedule.topology).map((machine): Step => {
    return { when: { at: 0 }, do: 'slow-link', machine, delayMs: 200, jitterMs: 100, forMs: 8_000 }
  })
  for (const seed of [1, 2, 3]) {
    const busy = { ...schedule, seed, steps: [...schedule.steps, ...slow] }
    expect(unexpected(schedule, runTrialNow(simWorld, busy, reference).recording.events)).toBeUndefined()
  }
})
