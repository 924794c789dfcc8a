import { expect, test } from '@jest/globals'
import goodBeforeItAnswers from '../platforms/seeded-bugs/good-before-it-answers.ts'
import { seededBugs } from '../platforms/seeded-bugs/index.ts'
import { Shrinker } from '../src/harness/shrinker.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { huntFor, huntToTheEnd } from './hunts.ts'

// No plain story shows the last two: one needs three steps, the other four machines.
test.each(['cas-left-out', 'released-at-start', 'ended-started-again', 'waits-ever-longer', 'full-at-equal'])(
  'what three seeds find of %s ends in one schedule, byte for byte',
  (name) => {
    const bug = seededBugs.find(({ platform }) => platform.name === name)!
    const finds = [1, 2, 3].flatMap((seed) => {
      const found = huntToTheEnd(huntFor(bug, seed))
      return found.kind === 'found' ? [found] : []
    })
    expect(finds).toHaveLength(3)
    expect(new Set(finds.map(({ original }) => JSON.stringify(original.steps))).size).toBe(3)
    expect(new Set(finds.map(({ minimal }) => JSON.stringify(minimal.schedule))).size).toBe(1)
  },
)

test('instances that are to be kept apart get plain names, and keep their Conflicts=', () => {
  const file = '[Service]\nExecStart=/usr/bin/app --port 8080 --start-ms 1000\n\n[X-Fleet]\nConflicts=web@*.service\n'
  const steps = [
    ...[3, 4].map((instance) => ({
      when: { at: 0 },
      do: 'start-unit',
      machine: 'm0',
      unit: `web@${instance}.service`,
      file,
    })),
    ...['m0', 'm1', 'm2'].map((machine) => ({ when: { at: 2_000 }, do: 'ask-reboot', machine })),
  ] as Step[]
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } }))
  const setting = { topology: { machines }, tuning: fleetTimes(QUICK) }
  const find = runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 0, ...setting, steps },
    goodBeforeItAnswers,
  )
  const shrinker = new Shrinker(find, 'replicas-available', {
    world: simWorld,
    platform: goodBeforeItAnswers,
    clock: () => 0,
  })
  const apart = expect.stringContaining('Conflicts=a@*.service')
  expect(shrinker.shrink({ keepTopology: false }).schedule.steps.filter((step) => 'unit' in step)).toMatchObject([
    { unit: 'a@1.service', file: apart },
    { unit: 'a@2.service', file: apart },
  ])
})

test('a find that hangs on an odd instant gives way to a plain story of its size', () => {
  const bug = seededBugs.find(({ platform }) => platform.name === 'unlock-by-stranger')!
  const steps = ['ask-reboot', 'power-cut'].map((kind) => ({ when: { at: 0 }, do: kind }))
  expect(huntToTheEnd(huntFor(bug, 1))).toMatchObject({ minimal: { schedule: { steps } } })
})
