// The plainest story of a bug is judged, and what is said of it leads to the cause.

import { expect, test } from '@jest/globals'
import { seededBugs } from '../platforms/seeded-bugs/index.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { causeOf } from '../src/invariants/fingerprint.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { describeEvent } from '../src/reporting/event-words.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { withFleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const machine = 'm1'
const APP = '[Service]\nExecStart=/usr/bin/app'
const start = (unit: string, file = APP, at = 0): Step => ({ when: { at }, do: 'start-unit', machine, unit, file })
const REBOOT: Step = { when: { at: 5_000 }, do: 'ask-reboot', machine }

/** On one member, and one machine for units. */
function told(bug: string, id: string, ...steps: readonly Step[]) {
  const machines = cluster({ members: 1, workers: 1 }).machines.map((spec) => ({
    ...spec,
    ...(spec.id === machine && { fleet: { metadata: {} } }),
  }))
  const setting = withFleetTimes({ topology: { machines }, tuning: QUICK })
  const platform = seededBugs.find((each) => each.platform.name === bug)?.platform ?? reference
  const {
    judgement,
    recording: { events },
  } = runTrialNow(simWorld, { seatrial: 'schedule', version: 1, seed: 0, ...setting, steps }, platform)
  const { verdict } = judgement.invariants.find((each) => each.id === id)!
  if (verdict.kind !== 'violated') throw new Error(`${id}: ${verdict.kind}`)
  return {
    says: verdict.violation.says,
    cited: events
      .filter((event) => verdict.violation.events.includes(event.id))
      .map((event) => describeEvent(event))
      .join('\n'),
    met: judgement.goals.flatMap((goal) => (goal.met ? goal.id : [])),
    fingerprint: causeOf(judgement, events, id)?.fingerprint,
  }
}

test('the request for a reboot does not excuse how the machine leaves, and the reboot is no loss of power', () => {
  expect(told('leaves-without-a-word', 'leaves-in-order', REBOOT).met).not.toContain('rejoins-before-lease-ends')
})

test('a machine’s first daemon has no excuse for running a job twice', () => {
  const { cited } = told('ended-started-again', 'started-with-reason', start('a.service', `${APP} --after-ms 300`))
  expect(cited).toContain('a.service has ended on m1 (p1)')
})

test('the write that lost metadata is shown', () => {
  const set = (key: string, at: number): Step => ({ when: { at }, do: 'set-metadata', machine, key, value: '1' })
  expect(told('metadata-replaced', 'metadata-kept', set('rack', 0), set('zone', 3_000)).cited).toContain(
    'metadata rack are again as configured',
  )
})

test('a fleet that stands still is shown by the last thing that it did, and is one bug whatever comes next', () => {
  const { cited, fingerprint } = told('sleeps-through-changes', 'units-at-once', start('a.service'), {
    when: { at: 12_000 },
    do: 'wait',
  })
  expect([cited, fingerprint]).toEqual([expect.stringContaining('a.service is scheduled to m1'), 'units-at-once'])
})

test('all replicas that share a machine are counted, and Conflicts= is no help without other machines', () => {
  const { says } = told('', 'replicas-available', ...[1, 2, 3].map((nth) => start(`web@${nth}.service`)), REBOOT)
  expect(says).toMatch(/(?:2 of them and 1 more|3 of them) shared m1: .*, but only 1 can take them\.$/)
})
