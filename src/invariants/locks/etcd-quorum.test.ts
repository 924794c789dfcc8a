import { expect, test } from '@jest/globals'
import { runTrialNow } from '../../harness/trial.ts'
import { reference } from '../../machine/reference.ts'
import type { MachineSpec, Strategy } from '../../machine/topology.ts'
import { QUICK } from '../../machine/tuning.ts'
import type { Step } from '../../schedule/schedule.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import { says } from '../updates/update-story-fixture.ts'

/** What is said beyond who was down, where the first two of three members are asked to reboot. */
function causeWith(groups: string, ...strategies: readonly Strategy[]): string | undefined {
  const machines = [0, 1, 2].map((index): MachineSpec => ({
    id: `m${index}`,
    roles: ['etcd'],
    group: groups.charAt(index),
    strategy: strategies[index] ?? 'off',
  }))
  const steps = ['m0', 'm1'].map((machine, index): Step => ({ when: { at: 150 * index }, do: 'ask-reboot', machine }))
  const tuning = { ...QUICK, bootMs: 2_000, goodAfterMs: 2_000 }
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning, steps } as const
  return says(runTrialNow(simWorld, schedule, reference).judgement, 'etcd-quorum')?.replace(/^.*?\)\. ?/, '')
}

test.each<[string, Strategy, Strategy, string]>([
  ['abc', 'etcd-lock', 'etcd-lock', 'Their reboot groups (a, b) each have a lock of their own.'],
  ['abc', 'best-effort', 'best-effort', 'Their reboot groups (a, b) each have a lock of their own.'],
  ['abc', 'reboot', 'reboot', 'With the strategy reboot, m0 and m1 take no lock.'],
  ['aaa', 'reboot', 'reboot', 'With the strategy reboot, m0 and m1 take no lock.'],
  ['abc', 'etcd-lock', 'reboot', 'With the strategy reboot, m1 takes no lock.'],
])('the cause is named for groups %s with %s and %s', (groups, first, second, cause) => {
  expect(causeWith(groups, first, second)).toBe(cause)
})
