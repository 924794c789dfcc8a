// A run in which nothing happened is undecided if that is because its steps had no effect.

import { describe, expect, test } from '@jest/globals'
import { reference } from '../machine/reference.ts'
import type { MachineSpec } from '../machine/topology.ts'
import { QUICK_FLEET, QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { onlyUntried } from '../harness/judge.ts'
import { about } from './updates/update-story-fixture.ts'
import { runTrialNow } from '../harness/trial.ts'

const when = { at: 0 }
const window = { start: '02:00', length: '1h' }
const promoted: Step = { when, do: 'promote', version: '1.1.0', channel: 'beta' }
const publish: Step = { when, do: 'publish', version: '1.1.0', channel: 'alpha' }
const raised: Step = { when, do: 'set-max', group: '', max: 2 }
const wrong: Step = { when, do: 'configure', machine: 'm0', text: 'REBOOT_STRATEGY=etcd_lock\n' }
const untimely: Step = { when: { on: 'reboot.started', plusMs: 0 }, do: 'hang', machine: 'm0', forMs: 100 }
const loaded: Step = {
  when,
  do: 'load-unit',
  machine: 'm0',
  unit: 'a.service',
  file: '[Service]\nExecStart=/bin/true\n',
}
const delayed: Step = { ...untimely, when: { on: 'unit.placed', plusMs: 3_600_000 } }
const disabled: Step = { when, do: 'set-policy', track: 'alpha', policy: { updatesEnabled: false } }
const mistyped: Step = { when: { at: 500 }, do: 'promote', version: '1.1.1', channel: 'stable' }
const STABLE = { channel: 'stable' }
const reboot: Step = { when, do: 'operator-reboot', machine: 'm0' }

function judged(steps: readonly Step[], machine: Partial<MachineSpec> = {}) {
  const machines = cluster({ members: 3 }).machines.map((spec) => ({ ...spec, channel: 'alpha', ...machine }))
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, steps } as const
  const startsAt = '2026-07-06T11:00:00Z'
  return runTrialNow(simWorld, { ...schedule, startsAt, tuning: { ...QUICK_UPDATES, fleet: QUICK_FLEET } }, reference)
    .judgement
}

const NOT_DUE = 'hang m0 for 100 ms: the storm ended before its trigger made it due'
const NEVER = 'the reboot window of m0, m1, m2 never opened (daily from 02:00 UTC for 1h)'

describe('a run is undecided where nothing happened since', () => {
  test.each<[string, readonly Step[], Partial<MachineSpec>, string]>([
    ['a release was refused', [promoted], {}, 'promote 1.1.0 to beta: There is no version 1.1.0'],
    ['it was, for all that was set up for it', [raised, promoted], {}, 'promote 1.1.0 to beta'],
    ['it was, and what was published concerned no machine', [publish, mistyped], STABLE, 'There is no version 1.1.1'],
    ['a configuration was', [wrong], {}, 'REBOOT_STRATEGY is one of'],
    ['a trigger did not come', [untimely], {}, NOT_DUE],
    [
      'one came, and its delay outlasted the storm',
      [loaded, delayed],
      { roles: ['etcd', 'worker'], fleet: { metadata: {} } },
      NOT_DUE,
    ],
    ['no window opened', [], { window }, NEVER],
  ])('%s', (_, steps, machine, why) => {
    const judgement = judged(steps, machine)
    expect(about(judgement, 'put-to-the-test')).toEqual({ kind: 'undecided', why: expect.stringContaining(why) })
    expect([judgement.verdict, onlyUntried(judgement)]).toEqual(['undecided', true])
  })
})

describe('it holds where', () => {
  test.each<[string, readonly Step[], Partial<MachineSpec>]>([
    ['nothing was asked for', [], {}],
    ['all that was asked for was done', [raised], {}],
    ['a machine rebooted, whatever failed', [reboot, promoted], {}],
    ['a release was offered, and no machine reboots by itself', [publish, wrong], { strategy: 'off' }],
    ['a release was held back by the policy', [disabled, publish, wrong], {}],
    ['a release was not offered on another channel', [publish], STABLE],
    ['a release was not let past a channel', [publish, { ...mistyped, version: '1.1.0' }], STABLE],
    ['a release was not offered since it is older', [{ ...publish, version: '0.9.0' }, mistyped], {}],
    ['a payload was refused', [{ ...publish, behaviour: 'corrupt' }, wrong], {}],
  ])('%s', (_, steps, machine) => expect(judged(steps, machine).verdict).toBe('holds'))

  test('an operator reboots outside of the windows, which it names all the same', () =>
    expect(judged([reboot], { window })).toMatchObject({ verdict: 'holds', shutWindows: [NEVER] }))
})

test('a window that was open at some time is not named', () =>
  expect(judged([reboot], { window: { start: '10:30', length: '1h' } })).not.toHaveProperty('shutWindows'))
