// A machine without slots whose boot is never good. Those with slots are in updates/machine-updates.test.ts.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import { QUICK } from '../machine/tuning.ts'
import { sleep } from '../runtime/operation.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { fleetTimes } from '../schedule/fleet-arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { about, says } from './updates/update-story-fixture.ts'

const ID = 'machines-come-up'

const stuck: Platform = {
  ...reference,
  *proveBoot(context) {
    yield* context.boot > 1 ? sleep(Infinity) : reference.proveBoot(context)
  },
}

function rebooted(platform: Platform, settleMs: number, ...steps: readonly Step[]) {
  const machines = cluster({ both: 5 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } }))
  const setting = { topology: { machines }, tuning: { ...fleetTimes(QUICK), settleMs } }
  const reboot: Step = { when: { at: 1_000 }, do: 'ask-reboot', machine: 'm1' }
  return runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 1, ...setting, steps: [...steps, reboot] },
    platform,
  ).judgement
}

test('it breaks the promise if it waits for nothing', () =>
  expect(says(rebooted(stuck, 20_000), ID)).toMatch(
    /^m1 has not booted well since 00:01\.\d, though it has power\. It was given 19\d{3} ms for it, from 00:0\d\.\d on: settleMs of the tuning sets how long\.$/,
  ))

test('it leaves the run undecided where it has had little time', () =>
  expect(about(rebooted(stuck, 1_000), ID).kind).toBe('undecided'))

test('and where a unit is still starting', () => {
  const file = '[Service]\nExecStartPre=/usr/bin/sleep 600\nExecStart=/usr/bin/app\nTimeoutStartSec=0\n'
  const slow: Step = { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'a.service', file }
  expect(about(rebooted(reference, 20_000, slow), ID).kind).toBe('undecided')
})

test('and where the machine of a unit has yet to be given up', () => {
  const file = '[Service]\nExecStart=/usr/bin/app\n'
  const steps: readonly Step[] = [
    { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'a.service', file },
    { when: { at: 1_300 }, do: 'power-cut', machine: 'm0' },
  ]
  expect(about(rebooted(stuck, 5_000, ...steps), ID).kind).toBe('undecided')
})
