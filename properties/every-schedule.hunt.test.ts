// Every schedule of a few steps on two machines. A hunt draws; this leaves nothing out.

import { expect, test } from '@jest/globals'
import { SAMPLE_UNITS } from '../src/actions/unit-pool.ts'
import { everyOne } from '../src/harness/small-scope/clusters.ts'
import { operationsOn } from '../src/harness/small-scope/operations.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow, type Tried } from '../src/harness/trial.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import { TOPOLOGIES } from '../src/machine/topologies.ts'
import type { Topology } from '../src/machine/topology.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { notApplicable } from '../src/schedule/kinds.ts'
import { scheduleSchema } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import unlockByStranger from '../platforms/seeded-bugs/unlock-by-stranger.ts'

const pair = cluster({ members: 1, workers: 1 })
const trio = cluster({ members: 1, workers: 2 })

/** Runs them all, up to the first that breaks a promise. */
function tryAll(platform: Platform, topology: Topology, mostSteps = 2) {
  const schedules = everyOne({ world: simWorld, topology, tuning: QUICK }, mostSteps)
  const tried: Tried[] = []
  for (let batch = 0, before = -1; before < tried.length; batch++) {
    before = tried.length
    for (const schedule of schedules.at(batch)) {
      const trial = runTrialNow(simWorld, schedule, platform)
      tried.push(trial)
      if (violatedBy(trial.judgement).length > 0) return { tried, covered: schedules.covered }
      schedules.saw(trial)
    }
  }
  return { tried, covered: schedules.covered }
}

test.each(Object.entries(TOPOLOGIES))('%s, which is known by its name, gets the times that it needs', (_, topology) => {
  const [first] = everyOne({ world: simWorld, topology }, 1).at(0)
  expect(scheduleSchema.safeParse(first).error).toBeUndefined()
})

test('each begins with the cluster’s limits, which are no step of its size', () => {
  const schedules = everyOne({ world: simWorld, topology: trio, limits: { app: 2 } }, 1)
  const lengths = new Set<number>()
  for (const schedule of schedules.at(0)) {
    expect(schedule.steps[0]).toEqual({ when: { at: 0 }, do: 'set-max', group: 'app', max: 2 })
    lengths.add(schedule.steps.length)
    schedules.saw(runTrialNow(simWorld, schedule, reference))
  }
  expect([...lengths]).toEqual([1, 2])
})

test('no schedule of up to two steps on two machines breaks a promise of the reference', () => {
  const { tried, covered } = tryAll(reference, pair)
  expect(violatedBy(tried.at(-1)!.judgement)).toEqual([])
  expect(covered.steps).toBe(2)
  expect(tried.length).toBeGreaterThan(500)
  expect(tried.filter(({ schedule }) => !scheduleSchema.safeParse(schedule).success)).toEqual([])
  // no schedule twice
  expect(new Set(tried.map(({ schedule }) => JSON.stringify(schedule.steps))).size).toBe(tried.length)
})

test('the first schedule that breaks a promise is one of the shortest that do', () => {
  const { tried } = tryAll(unlockByStranger, trio)
  const { schedule, judgement } = tried.at(-1)!
  expect(violatedBy(judgement)).toContain('lock-held-through-boot')
  expect(schedule.steps).toHaveLength(2)
  expect(tried.length).toBeLessThan(200)
})

test('values that shrinking takes for alike are each a choice here', () => {
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } }))
  const setting = { topology: { machines }, tuning: { ...QUICK, fleet: QUICK_FLEET } }
  const operations = operationsOn(setting, SAMPLE_UNITS.in(setting.topology))
  expect(operations.filter((step) => step.do === 'leave-garbage')).toHaveLength(2 * 3 * 6) // records, names, texts
  expect(operations).toContainEqual(expect.objectContaining({ do: 'set-metadata', value: null }))
})

test('on a cluster with many machines there is an end to what can be done, and all of it can be', () => {
  const setting = { topology: cluster({ members: 3, workers: 9 }), tuning: QUICK }
  const operations = operationsOn(setting, SAMPLE_UNITS.in(setting.topology))
  expect(operations.length).toBeGreaterThan(50)
  expect(operations.filter((operation) => notApplicable(operation, setting.topology) !== undefined)).toEqual([])
})
