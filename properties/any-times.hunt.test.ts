// A cluster of one's own brings its times, and they need not be in any proportion to each other.

import { expect, test } from '@jest/globals'
import fc from 'fast-check'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK_FLEET, QUICK_UPDATES, type Tuning } from '../src/machine/tuning.ts'
import { cluster, scheduleArbitrary } from '../src/schedule/arbitrary.ts'
import { formatSchedule, parseSchedule } from '../src/schedule/codec.ts'
import { settingProblems } from '../src/schedule/setting-schema.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const anyMs = fc.constantFrom(1, 2, 7, 30, 400, 5_000, 90_000, 3_600_000)

/** Each of these times is as it is, or any other. */
const varied = <T extends object>(times: T): fc.Arbitrary<T> =>
  fc.record(
    Object.fromEntries(
      Object.entries(times).map(([name, value]) => [
        name,
        name.endsWith('Ms') ? fc.oneof(fc.constant(value), anyMs) : fc.constant(value),
      ]),
    ),
  ) as fc.Arbitrary<T>

const tunings: fc.Arbitrary<Tuning> = fc
  .tuple(varied(QUICK_UPDATES), varied(QUICK_UPDATES.updates!), varied(QUICK_FLEET), fc.constantFrom(1, 3, 3_600))
  .map(([times, updates, fleet, ttlSeconds]) => ({
    ...times,
    heartbeatMs: 1,
    electionMs: Math.min(50_000, Math.max(5, times.electionMs)), // as etcd wants it
    updates,
    fleet: { ...fleet, ttlSeconds, fenceMs: Math.min(fleet.fenceMs, 500 * ttlSeconds) },
  }))

const topologies = fc
  .record(
    {
      channel: fc.constant('alpha'),
      fleet: fc.constant({ metadata: {} }),
      strategy: fc.constant('fleetlock' as const),
      window: fc.constant({ start: '3:00', length: '1h' }),
    },
    { requiredKeys: [] },
  )
  .map((more) => ({
    machines: cluster({ both: 3 }).machines.map((machine) => ({ ...machine, group: 'all', ...more })),
  }))

test('whatever times a cluster may have, schedules are drawn for it that can be read again', () => {
  const settings = fc
    .record({ topology: topologies, tuning: tunings })
    .filter((each) => settingProblems(each).length === 0)
  fc.assert(
    fc.property(settings, fc.nat(), (setting, seed) => {
      for (const schedule of fc.sample(scheduleArbitrary(setting), { seed, numRuns: 10 })) {
        expect(parseSchedule(formatSchedule(schedule))).toEqual(schedule)
      }
    }),
    { numRuns: 60 },
  )
})

test('a machine that takes long to boot has the time for two boots when it falls back', () => {
  const machines = cluster({ members: 1, workers: 1 }).machines.map((machine) =>
    machine.id === 'm1' ? { ...machine, channel: 'alpha', bootMs: 300_000 } : machine,
  )
  const steps = [{ when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha', behaviour: 'hangs' }] as const
  const setting = { topology: { machines }, tuning: { ...QUICK_UPDATES, settleMs: 450_000 } }
  const { judgement } = runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 0, ...setting, steps },
    reference,
  )
  expect(judgement.verdict).not.toBe('violated')
})

test('an update server that is slower than a call may take is seen to be slow', () => {
  const machines = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, channel: 'alpha' }))
  const steps = [{ when: { at: 0 }, do: 'impair-updates', how: 'slow', forMs: 2_000 }] as const
  const setting = { topology: { machines }, tuning: { ...QUICK_UPDATES, callTimeoutMs: 250 } }
  const { judgement } = runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 0, ...setting, steps },
    reference,
  )
  expect(judgement.verdict).toBe('holds')
})
