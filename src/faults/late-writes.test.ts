import { expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { QUICK, QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { notApplicable } from '../schedule/kinds.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'

const { machines } = cluster({ both: 3 })
const AT_ONCE = { at: 0 }
const late = (server: 'impair-updates' | 'impair-fleetlock', forMs: number): Step => ({
  when: AT_ONCE,
  do: server,
  how: 'late-writes',
  forMs,
})

const withLockServer = {
  topology: { machines: machines.map((each) => ({ ...each, group: 'app', strategy: 'fleetlock' as const })) },
  tuning: QUICK,
}
const withUpdates = {
  topology: { machines: machines.map((each) => ({ ...each, channel: 'alpha' })) },
  tuning: QUICK_UPDATES,
}

const played = (setting: Pick<Schedule, 'topology' | 'tuning'>, steps: readonly Step[]) =>
  runTrialNow(simWorld, { seatrial: 'schedule', version: 1, seed: 1, ...setting, steps }, reference)

test.each([
  [
    'the FleetLock server',
    withLockServer,
    late('impair-fleetlock', 6_000),
    { do: 'ask-reboot', machine: 'm1' },
    /semaphore$/,
  ],
  [
    'the update server',
    withUpdates,
    late('impair-updates', 6_000),
    { do: 'check-for-update', machine: 'm1' },
    /instances/,
  ],
] as const)('a write of %s is made after it was given up, while the fault lasts', (_, setting, fault, asked, key) => {
  const { recording, judgement } = played(setting, [fault, { when: AT_ONCE, ...asked }])
  const witnessed = recording.events.filter((event) => event.kind === 'step.witnessed')
  expect(witnessed.map(({ what, verdict }) => `${what} ${verdict}`)).toEqual(['begin seen', 'end seen'])
  const from = witnessed[0]!.at
  const written = recording.events.find((event) => event.kind === 'store.put' && key.test(event.key) && event.at > from)
  expect(written!.at - from).toBeGreaterThan(QUICK.callTimeoutMs)
  expect(written!.at - from).toBeLessThan(6_000)
  expect(judgement.verdict).toBe('holds')
})

test('the fault is not over while a write is on its way', () => {
  const { events } = played(withLockServer, [
    late('impair-fleetlock', 100),
    { when: AT_ONCE, do: 'ask-reboot', machine: 'm1' },
  ]).recording
  const [begun, ended] = events.filter((event) => event.kind === 'step.witnessed')
  expect(ended!.at - begun!.at).toBeGreaterThan(QUICK.callTimeoutMs)
})

test('it takes a store', () => {
  const alone = cluster({ workers: 1 }).machines.map((each) => ({
    ...each,
    channel: 'alpha',
    strategy: 'fleetlock' as const,
  }))
  for (const step of [late('impair-updates', 1), late('impair-fleetlock', 1)]) {
    expect(notApplicable(step, { machines: alone })).toMatch(/etcd/)
  }
})
