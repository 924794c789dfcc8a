// A machine that is removed while it asks for the lock takes no slot with it and stays off, and the judge sees one that does not.

import { expect, test } from '@jest/globals'
import { FLEET } from '../src/fleet/fleetd.ts'
import { judge, violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { acquire } from '../src/locksmith/lock.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const { machines } = cluster({ members: 1, workers: 2 })

/** A call takes 200 ms: the machine reads the lock, and then writes it. */
const removedAfter = (ms: number): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: fleetTimes(QUICK) },
  topology: { machines: machines.map((spec) => (spec.id === 'm0' ? spec : { ...spec, fleet: { metadata: {} } })) },
  steps: [
    { when: { at: 0 }, do: 'slow-link', machine: 'm1', delayMs: 100, forMs: 4_000 },
    { when: { at: 2_000 }, do: 'ask-reboot', machine: 'm1' },
    { when: { at: 2_000 + ms }, do: 'remove-machine', machine: 'm1' },
  ],
})

/** It takes the lock whenever it leaves the registry, so that nobody reboots while its units move. */
const leavesUnderLock: Platform = {
  ...reference,
  fleet: {
    ...FLEET,
    openSession(config, memory) {
      const session = FLEET.openSession(config, memory)
      const leave = session.leave.bind(session)
      return Object.assign(session, {
        *leave() {
          yield* acquire('app', config.machine)
          yield* leave()
        },
      })
    },
  },
}

const broken = (schedule: Schedule, platform: Platform) =>
  violatedBy(runTrialNow(simWorld, schedule, platform).judgement)

test.each([10, 90, 150, 250, 350])('removed %i ms into its request, the reference breaks no promise', (ms) =>
  expect(broken(removedAfter(ms), reference)).toEqual([]),
)

test('a machine that asks for a slot as it leaves breaks locks-drain', () =>
  expect(broken(removedAfter(10), leavesUnderLock)).toEqual(['locks-drain']))

test('one that has agreed to go and then reboots breaks reboots-with-reason', () => {
  const schedule = removedAfter(10)
  const { events } = runTrialNow(simWorld, schedule, reference).recording
  const rebooted = events.map((event) => (event.kind === 'machine.off' ? { ...event, why: 'reboot' as const } : event))
  expect(violatedBy(judge(schedule, rebooted))).toContain('reboots-with-reason')
})
