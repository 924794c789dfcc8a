// Who still waits when a run is over, for what, and whether more time would have ended it.

import { describe, expect, test } from '@jest/globals'
import type { Judgement } from './verdict.ts'
import { reference } from '../machine/reference.ts'
import type { MachineSpec } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES, type Tuning } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import { fleetTimes } from '../schedule/fleet-arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { judge, onlyWaits, violatedBy } from '../harness/judge.ts'
import { about, says } from './updates/update-story-fixture.ts'
import { runTrialNow } from '../harness/trial.ts'

interface Run {
  readonly machine?: Partial<MachineSpec>
  readonly tuning?: Partial<Tuning>
  readonly startsAt?: string
}

const ask = (machine: string): Step => ({ when: { at: 0 }, do: 'ask-reboot', machine })

/** Three machines with a member each, and two without. */
function judged(steps: readonly Step[], { machine, tuning, startsAt }: Run = {}): Judgement {
  const machines = cluster({ members: 3, workers: 2 }).machines.map((spec) => ({ ...spec, group: 'pool', ...machine }))
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, steps } as const
  const timed = { ...schedule, tuning: { ...QUICK, ...tuning }, ...(startsAt === undefined ? {} : { startsAt }) }
  return runTrialNow(simWorld, timed, reference).judgement
}

const waitsOf = ({ waits = [] }: Judgement) => waits.map((wait) => wait.says)

describe('a machine', () => {
  test('that waits for a window which the run did not reach leaves it undecided, and says until when', () => {
    const window = { start: 'Tue 23:30', length: '1h30m', zone: 'Europe/Berlin' }
    const judgement = judged([ask('m3'), ask('m4')], { machine: { window }, startsAt: '2026-07-06T11:00:00Z' })
    expect(judgement.verdict).toBe('undecided')
    expect(waitsOf(judgement)).toEqual([
      expect.stringMatching(
        /^m3, m4 wait for the reboot window \(each Tue from 23:30 Europe\/Berlin for 1h30m\), which opens at 23:30 Europe\/Berlin on Tue 7 Jul; the run ended at 13:00:\d\d Europe\/Berlin on Mon 6 Jul$/,
      ),
    ])
    expect(about(judgement, 'reboots-happen')).toEqual({ kind: 'undecided', why: waitsOf(judgement)[0] })
  })

  test('that waits for the lock of another, or is still down, does so too', () => {
    const judgement = judged([ask('m3'), ask('m4')], { tuning: { settleMs: 150 } })
    expect(judgement.verdict).toBe('undecided')
    const [down, waiting] = judgement.waits ?? []
    expect(down?.says).toMatch(/^m[34] waits to come up, after its last good boot at 00:0\d\.\d$/)
    const [holder] = down?.machines ?? []
    expect(waiting?.says).toBe(`${holder === 'm3' ? 'm4' : 'm3'} waits for the lock of ${holder}`)
    expect(waiting?.remedy).toBe(`locksmithctl --group pool unlock ${holder}`)
    expect(about(judgement, 'machines-come-up').kind).toBe('undecided')
  })

  test('that has yet to take the lock which came free just before the end does so, too', () => {
    const ended = [200, 400, 600, 800, 1000, 1200, 1400].map((settleMs) =>
      judged([ask('m3'), ask('m4')], { tuning: { settleMs, lockBackoffMs: 800, stormMs: 1 } }),
    )
    const turn = ended.find((judgement) => waitsOf(judgement).some((says) => says.includes('its turn')))
    expect(turn && waitsOf(turn)).toEqual([
      expect.stringMatching(/^m[34] waits for its turn at the lock, which came free at 00:0\d\.\d$/),
    ])
    expect(turn && onlyWaits(turn)).toBe(true)
  })

  test('that waits for the lock of one that is gone for good waits in vain: that says nothing against the run', () => {
    const gone: Step = { when: { on: 'reboot.started', machine: 'm3', plusMs: 20 }, do: 'power-cut', machine: 'm3' }
    const judgement = judged([
      ask('m3'),
      gone,
      { ...ask('m4'), when: { at: 300 } },
      { ...ask('m0'), when: { at: 300 } },
    ])
    expect(judgement.verdict).toBe('holds')
    expect(judgement.waits).toEqual([
      {
        machines: ['m0', 'm4'],
        says: 'm0, m4 wait for the lock of m3, which is gone',
        forGood: true,
        remedy: 'locksmithctl --group pool unlock m3',
      },
    ])
  })

  test('that has all that it asked for waits for nothing', () => {
    expect(judged([ask('m3'), ask('m4')])).not.toHaveProperty('waits')
  })
})

test('a reboot outside of its window is told by the clock on the wall', () => {
  const window = { start: '12:00', length: '1h' }
  const machines = cluster({ members: 1 }).machines
  const at = { seatrial: 'schedule', version: 1, seed: 1, tuning: QUICK, steps: [ask('m0')] } as const
  const { recording } = runTrialNow(simWorld, { ...at, topology: { machines } }, reference)
  const windowed = { ...at, topology: { machines: machines.map((spec) => ({ ...spec, window })) } }
  const judgement = judge(windowed, recording.events)
  expect(says(judgement, 'reboot-in-window')).toMatch(
    /^m0 began a reboot at 00:00:\d\d UTC on Mon 5 Jan, outside of its window: daily from 12:00 UTC for 1h\.$/,
  )
})

/** The server gives a machine its slot, an operator frees that in mid-reboot, and the machine soon asks for another. */
test('a grant after the next boot is not that of the reboot before it', () => {
  const group = 'app'
  const worker = (id: string, strategy: MachineSpec['strategy']): MachineSpec => ({
    id,
    roles: ['worker'],
    group,
    strategy,
  })
  const machines = [
    { ...cluster({ members: 1 }).machines[0]!, group: 'etcd' },
    worker('m1', 'fleetlock'),
    worker('m2', 'etcd-lock'),
    worker('m3', 'etcd-lock'),
  ]
  const steps: readonly Step[] = [
    ask('m3'),
    ask('m1'),
    { when: { on: 'lock.attempt', plusMs: 500 }, do: 'ask-reboot', machine: 'm1' },
    { when: { on: 'lock.attempt', plusMs: 10 }, do: 'unlock', machine: 'm1' },
  ]
  const schedule = { seatrial: 'schedule', version: 1, seed: 2_054_675_435, topology: { machines }, steps } as const
  const { judgement } = runTrialNow(
    simWorld,
    { ...schedule, tuning: { ...QUICK, stormMs: 15_000, settleMs: 8000 } },
    reference,
  )
  expect(violatedBy(judgement)).toEqual([])
})

test('a clone waits for its id, and the run says whose that is', () => {
  const [first, ...others] = cluster({ both: 3 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } }))
  const clone = {
    ...first!,
    id: 'm3',
    roles: ['worker'] as const,
    spare: true as const,
    fleet: { metadata: {}, id: 'm0' },
  }
  const steps = [{ when: { at: 0 }, do: 'add-machine', machine: 'm3' }] as const
  const setting = { topology: { machines: [first!, ...others, clone] }, tuning: fleetTimes(QUICK) }
  const { judgement } = runTrialNow(
    simWorld,
    { seatrial: 'schedule', version: 1, seed: 1, ...setting, steps },
    reference,
  )
  expect(judgement.waits).toEqual([
    { machines: ['m3'], says: 'm3 waits for its id in fleet, which m0 has too', forGood: false },
  ])
  expect(judgement.verdict).toBe('undecided')
})

describe('a machine that cannot be given a slot', () => {
  const closed: Step = { when: { at: 0 }, do: 'set-max', group: 'pool', max: 0 }
  const later = (step: Step): Step => ({ ...step, when: { at: 2_000 } })

  test('since its group is closed waits for good, and for nobody', () => {
    const { verdict, waits } = judged([closed, later(ask('m3'))])
    expect([verdict, waits]).toEqual([
      'holds',
      [{ machines: ['m3'], says: 'm3 waits for the lock, whose max is 0', forGood: true }],
    ])
  })

  test('since it is told to ask a FleetLock server that the cluster lacks breaks no promise', () => {
    const told: Step = { when: { at: 0 }, do: 'configure', machine: 'm3', strategy: 'fleetlock' }
    const judgement = judged([told, later(ask('m3'))], { machine: { channel: 'stable' }, tuning: QUICK_UPDATES })
    expect([judgement.verdict, waitsOf(judgement)]).toEqual([
      'undecided',
      [expect.stringMatching(/^m3 waits for a FleetLock server/)],
    ])
  })
})
