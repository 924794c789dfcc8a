// What FleetLock cannot keep, on any platform: a schedule that asks for it is violated, and none that is drawn does.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { REALISTIC_UPDATES } from '../src/machine/tuning.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { withinFleetLock } from '../src/schedule/within-fleetlock.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

/** The machine's `steady-state` lies with a server that stands still, when it is given another strategy. */
const leavingFor = (strategy: 'etcd-lock' | 'best-effort' | 'off'): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: REALISTIC_UPDATES },
  topology: {
    machines: [
      { id: 'm0', roles: ['etcd'], group: 'app', strategy: 'fleetlock', channel: 'alpha' },
      { id: 'm1', roles: ['etcd'], group: 'app', strategy: 'etcd-lock' },
      { id: 'm2', roles: ['etcd'], group: 'app', strategy: 'etcd-lock' },
    ],
  },
  steps: [
    { when: { at: 0 }, do: 'ask-reboot', machine: 'm0' },
    { when: { at: 0 }, do: 'impair-fleetlock', how: 'hung', forMs: 50_000 },
    { when: { at: 9_000 }, do: 'configure', machine: 'm0', strategy },
  ],
})

const broken = (schedule: Schedule): readonly string[] =>
  violatedBy(runTrialNow(simWorld, schedule, reference).judgement)

describe.each(['etcd-lock', 'best-effort'] as const)('a machine that leaves its server for %s', (strategy) => {
  test('loses its slot when the server goes on after a long time', () =>
    expect(broken(leavingFor(strategy))).toEqual(['lock-held-through-boot']))

  test('and not where that is drawn', () => expect(broken(withinFleetLock(leavingFor(strategy)))).toEqual([]))
})

test('beside one that takes no slot any more the server may stand still for long', () =>
  expect(withinFleetLock(leavingFor('off'))).toEqual(leavingFor('off')))
