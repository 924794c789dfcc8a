// What waiting does not mend, nobody waits for; and what takes its time is no breach.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_UPDATES } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const { machines } = cluster({ both: 3 })
const judgementOf = (schedule: Pick<Schedule, 'topology' | 'tuning' | 'steps' | 'expect'>) =>
  runTrialNow(simWorld, { seatrial: 'schedule', version: 1, seed: 1, ...schedule }, reference).judgement

test('machines reboot one after the other though systemd refuses the file of a unit', () => {
  const file = '[Service]\nType=oneshot\nRestart=always\nExecStart=/usr/bin/true\n'
  const { verdict, waits } = judgementOf({
    topology: { machines: machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
    tuning: fleetTimes(QUICK),
    steps: [
      { when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'backup.service', file },
      ...machines.map(({ id: machine }) => ({ when: { at: 2_000 }, do: 'ask-reboot' as const, machine })),
    ],
    expect: { violated: [], notRunning: ['backup.service'] },
  })
  expect({ verdict, waits }).toEqual({ verdict: 'holds', waits: undefined })
})

test('a release that is not well may use up all of its tries', () => {
  const { updates, ...tuning } = QUICK_UPDATES
  const { invariants } = judgementOf({
    topology: { machines: machines.map((machine) => ({ ...machine, channel: 'alpha' })) },
    tuning: { ...tuning, settleMs: 12_000, updates: { ...updates!, bootTries: 3 } },
    steps: [{ when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha', behaviour: 'unhealthy' }],
  })
  expect(invariants.filter(({ verdict }) => verdict.kind === 'violated')).toEqual([])
})

test('a machine that never comes up because another one has its id in fleet is told as that', () => {
  const { invariants } = judgementOf({
    topology: {
      machines: machines.map((machine, index) => ({
        ...machine,
        fleet: { metadata: {}, ...(index > 0 && { id: 'clone' }) },
      })),
    },
    tuning: fleetTimes(QUICK),
    steps: [],
  })
  expect(invariants.find(({ id }) => id === 'comes-up')?.verdict).toMatchObject({
    violation: { says: expect.stringMatching(/ m[12] cannot join fleet: m[12] has its id, clone\.$/) },
  })
})
