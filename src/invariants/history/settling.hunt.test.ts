// A cluster that is left less time to settle than a sound machine needs has broken nothing.

import { expect, test } from '@jest/globals'
import { reference } from '../../machine/reference.ts'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { drawn } from '../../harness/draws.ts'
import { violatedBy } from '../../harness/judge.ts'
import { runTrialNow } from '../../harness/trial.ts'

test.each([
  { pace: 'quick', updates: 'never', fleet: 'never' },
  { pace: 'quick', updates: 'always', fleet: 'never' },
  { pace: 'realistic', updates: 'always', fleet: 'never' },
  { pace: 'quick', updates: 'never', fleet: 'always' },
] as const)('however short, at the $pace pace, with updates $updates and units $fleet', (options) => {
  const source = drawn(options, 99)
  for (let run = 0; run < 40; run++) {
    const schedule = source.next().value as Schedule // they never run out
    const { settleMs } = schedule.tuning
    const tuning = { ...schedule.tuning, settleMs: Math.ceil(settleMs / [2, 5, 20, 100, settleMs][run % 5]!) }
    expect([run, violatedBy(runTrialNow(simWorld, { ...schedule, tuning }, reference).judgement)]).toEqual([run, []])
  }
})

test('or less than a FleetLock client waits for a request that may still arrive', () => {
  const { machines } = cluster({ members: 1, workers: 2 })
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 0, tuning: { ...QUICK, callTimeoutMs: 15_000, settleMs: 32_000 } },
    topology: { machines: machines.map((machine) => ({ ...machine, strategy: 'fleetlock' })) },
    steps: [
      { when: { at: 0 }, do: 'lose-answer', machine: 'm2', calls: 'requests', applied: false, forMs: 20_000 },
      { when: { at: 1_000 }, do: 'ask-reboot', machine: 'm2' },
    ],
  }
  expect(runTrialNow(simWorld, schedule, reference).judgement.verdict).toBe('undecided')
})
