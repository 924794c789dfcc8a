// What is wrong for a long, undisturbed while breaks its promise, though an operator has taken the unit away by the end.

import { expect, test } from '@jest/globals'
import inactiveGlobalCounts from '../platforms/seeded-bugs/inactive-global-counts.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const APP = '[Service]\nExecStart=/usr/bin/app\n'

test('a unit waits that a machine could take', () => {
  const order = (at: number, does: string, unit: string, file?: string) => ({
    when: { at },
    do: does,
    machine: 'app-1',
    unit,
    file,
  })
  const steps = [
    order(0, 'submit-unit', 'agent.service', `${APP}[X-Fleet]\nGlobal=true\nConflicts=web.service\n`),
    order(10_000, 'start-unit', 'web.service', APP),
    order(600_000, 'destroy-unit', 'web.service'),
  ]
  const groups = { etcd: { machines: 1, channel: false }, app: { machines: 1, channel: false, units: {} } }
  const schedule = parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, steps }))
  expect(violatedBy(runTrialNow(simWorld, schedule, inactiveGlobalCounts).judgement)).toContain('placed-where-possible')
  expect(runTrialNow(simWorld, schedule, reference).judgement.verdict).toBe('holds')
})
