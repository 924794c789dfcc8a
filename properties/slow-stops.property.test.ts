// A database may be given minutes to stop, and use them. No platform can hurry that.

import { expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const db = { machine: 'm0', unit: 'db.service' }

const slowBy = (stopMs: number) => `[Service]\nExecStart=/usr/bin/app --stop-ms ${stopMs}\nTimeoutStopSec=10min\n`

function stopped(file: string, order: 'stop-unit' | 'destroy-unit' = 'stop-unit') {
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, tuning: fleetTimes(QUICK) },
    topology: { machines: cluster({ both: 1 }).machines.map((machine) => ({ ...machine, fleet: { metadata: {} } })) },
    steps: [
      { when: { at: 0 }, do: 'start-unit', ...db, file },
      { when: { at: 1_000 }, do: order, ...db },
      { when: { at: 12_000 }, do: 'list', machine: 'm0', what: 'units' },
    ],
  }
  return runTrialNow(simWorld, schedule, reference).judgement
}

test('a unit that takes longer to stop than the cluster would allow it breaks no promise', () =>
  expect(stopped(slowBy(10_000)).verdict).toBe('holds'))

test('one that takes longer than the run leaves that undecided, and is named', () => {
  const judgement = stopped(slowBy(300_000))
  expect(violatedBy(judgement)).toEqual([])
  expect(judgement.invariants.find(({ id }) => id === 'fleet-settles')?.verdict).toMatchObject({
    kind: 'undecided',
    why: expect.stringMatching(/^db\.service has been stopping on m0 since/),
  })
})

test.each(['KillMode=none', 'SendSIGKILL=no'])(
  'of one that %s leaves running the verdict says so, also once its file is gone',
  (setting) => {
    const { invariants } = stopped(`[Service]\nExecStart=/usr/bin/app --ignore-term\n${setting}\n`, 'destroy-unit')
    expect(invariants.find(({ id }) => id === 'fleet-settles')?.verdict).toMatchObject({
      violation: { says: expect.stringContaining(`a process of db.service still runs on m0 (with ${setting},`) },
    })
  },
)
