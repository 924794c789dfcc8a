// A cluster that looks at rest may have something before it: a run lasts until that has been seen.

import { expect, test } from '@jest/globals'
import { runTrialNow } from '../src/harness/trial.ts'
import type { AppSpecs } from '../src/machine/app-spec.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const topology = { machines: cluster({ both: 1 }).machines.map((each) => ({ ...each, fleet: { metadata: {} } })) }
const tuning = { ...fleetTimes(QUICK), stormMs: 60_000, settleMs: 30_000 }
const CRASHES = { ends: { afterMs: 8_000, code: 1 } }

function played(service: string, apps: AppSpecs = {}, more: readonly Step[] = []) {
  const file = `[Service]\n${service}\n`
  const steps: Step[] = [{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'a@1.service', file }, ...more]
  const schedule = { seatrial: 'schedule', version: 1, seed: 1, topology, tuning, apps, steps } as const
  const { recording, judgement } = runTrialNow(simWorld, schedule, reference)
  const ends = recording.events.filter(({ kind }) => kind === 'unit.down').length
  return { verdict: judgement.verdict, ends, seconds: recording.endedAt / 1_000 }
}

test.each<[string, string, AppSpecs?]>([
  ['its flags', 'ExecStart=/usr/bin/app --exit 1 --after-ms 8000'],
  ['its time limit', 'ExecStart=/usr/bin/app\nRuntimeMaxSec=8s'],
  ['what is known of its program', 'ExecStart=/opt/shop --port 80', { '/opt/shop': CRASHES }],
  [
    'what is known of its image',
    'ExecStart=/usr/bin/docker run --rm \\\n  example/shop:2',
    { 'example/shop': CRASHES },
  ],
  ['what is known of its template', 'ExecStart=/opt/shop', { 'a@.service': CRASHES }],
])('a unit that is going to crash, by %s, is seen to, and the run does not hold', (_, service, apps = {}) =>
  expect(played(service, apps)).toMatchObject({ verdict: 'undecided', ends: 1 }),
)

test('one that is started again and again is waited for a few times, and not until time is up', () => {
  const { ends, seconds, verdict } = played('ExecStart=/usr/bin/app --after-ms 1500\nRestart=always')
  expect([ends, verdict]).toEqual([5, 'undecided'])
  expect(seconds).toBeLessThan(12)
})

test('an end that is far off does not make the run longer, and a step that waits for it does', () => {
  const late = 'ExecStart=/usr/bin/app --exit 1 --after-ms 40000'
  expect(played(late)).toEqual(played('ExecStart=/usr/bin/app'))
  expect(played(late, {}, [{ when: { at: 45_000 }, do: 'wait' }])).toMatchObject({ verdict: 'undecided', ends: 1 })
})
