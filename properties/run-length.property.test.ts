// A cluster that looks at rest may have something before it: a run lasts until that has been seen.

import { describe, expect, test } from '@jest/globals'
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

const SHOP = { '/opt/shop': CRASHES, 'example/shop': CRASHES }

const about = { machine: 'm0', unit: 'a@1.service' }
const start = (at: number, service?: string): Step => ({
  when: { at },
  do: 'start-unit',
  ...about,
  ...(service !== undefined && { file: `[Service]\n${service}\n` }),
})

function played(service: string, apps: AppSpecs = {}, more: readonly Step[] = []) {
  const steps = [start(0, service), ...more]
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

const LONG_WAIT: Step = { when: { at: 50_000 }, do: 'wait' }

describe.each([
  'ExecStart=-/opt/shop',
  'ExecStart=@/opt/shop shop',
  'ExecStart=/opt/shop\nWatchdogSec=2',
  'ExecStart=/opt/other\nWatchdogSec=2\nRuntimeMaxSec=8',
  'ExecStart=/usr/bin/app --exit 1 --after-ms %i0000',
  'ExecStart=/usr/bin/timeout -s KILL 8 /opt/other',
  'ExecStart=/bin/sh -c "sleep 8; exit 1"',
  'ExecStart=/bin/sh -c "sleep 1 >/dev/null; sleep 7 2>&1; exit 1"',
  'ExecStart=/bin/sh -c "for i in 1 2 3 4; do sleep 3; done; exit 1"',
  'ExecStart=/bin/sh -c "until true; do sleep 1; done; sleep 8; exit 1"',
  'ExecStart=/bin/sh -c "cd /opt&&/opt/shop; exit 1"',
  'Environment=SHOP=/opt/shop\nExecStart=/bin/sh -c "sleep 3 && exec $SHOP"',
  'Environment=TAG=2 IMAGE=example/shop\nExecStart=/usr/bin/docker run --rm ${IMAGE}:${TAG}',
  'ExecStart=/bin/sh -c "IMAGE=example/shop; exec docker run --rm $IMAGE"',
  'ExecStart=/bin/sh -c "exec docker run --rm $${IMAGE:-example/shop}"',
  'ExecStart=/bin/sh -c "/opt/shop & wait $!"',
  'ExecStart=/usr/bin/docker run --rm busybox sh -c "sleep 8; exit 1"',
  'ExecStartPre=-/usr/bin/docker rm -f shop\nExecStartPre=/usr/bin/docker create --name shop -p 80:80 example/shop\n' +
    'ExecStart=/usr/bin/docker start -a shop',
  'Type=oneshot\nRemainAfterExit=yes\nExecStart=/usr/bin/docker run -d --rm example/shop\nExecStart=/bin/echo done',
])('%j is seen to end, as in a run that waits for it', (service) => {
  const again = (first: string, undone: 'stop-unit' | 'destroy-unit', second?: string) =>
    [first, [{ when: { at: 3_000 }, do: undone, ...about }, start(4_500, second)]] as const

  test.each<[string, string, readonly Step[]]>([
    ['where nothing else happens', service, []],
    [
      'where it has ended before, and was started again',
      service,
      [{ when: { at: 15_000 }, do: 'stop-unit', ...about }, start(17_000)],
    ],
    ['where it was stopped before its end, and started again', ...again(service, 'stop-unit')],
    [
      'where it replaces a unit that has ended',
      ...again('ExecStart=/usr/bin/app --after-ms 1000', 'destroy-unit', service),
    ],
    [
      'where a step that never comes has another file',
      service,
      [{ ...start(0, 'ExecStart=/opt/other'), when: { on: 'lock.granted', plusMs: 0 } }],
    ],
  ])('%s', (_, first, more) => {
    const { verdict, ends } = played(first, SHOP, [...more, LONG_WAIT])
    expect(verdict).not.toBe('holds')
    const run = played(first, SHOP, more)
    expect(run).toMatchObject({ verdict, ends })
    expect(run.seconds).toBeGreaterThan(8) // it has not failed for another reason
  })
})

describe.each(['ExecStart=/opt/other\nWatchdogSec=1', 'ExecStart=/bin/sh -c "sleep 1 && exec /opt/other"'])(
  '%j might end after a second, and does not',
  (service) => {
    test('it is not waited for until half of the time to settle is up', () => {
      const { verdict, seconds } = played(service)
      expect(verdict).toBe('holds')
      expect(seconds).toBeLessThan(tuning.settleMs / 2 / 1_000)
    })

    test('nor at all, once it has long outlived that', () =>
      expect(played(service, {}, [LONG_WAIT])).toEqual(played('ExecStart=/opt/other', {}, [LONG_WAIT])))
  },
)

test('the time in which its image was pulled is not taken for the life of a container that was stopped', () => {
  const apps = { 'example/shop': { ...CRASHES, pullMs: 7_000 } }
  const again: Step[] = [{ when: { at: 10_000 }, do: 'stop-unit', ...about }, start(11_000)]
  expect(played('ExecStart=/usr/bin/docker run --rm example/shop', apps, again)).toMatchObject({
    verdict: 'undecided',
    ends: 2,
  })
})

test('the pauses of an endless loop are no end', () =>
  expect(played('ExecStart=/bin/sh -c "while true; do echo hello; sleep 5; done"')).toEqual(
    played('ExecStart=/bin/sh -c "sleep infinity"'),
  ))

test('one that is started again and again is waited for a few times, and not until time is up', () => {
  const { ends, seconds, verdict } = played('ExecStart=/usr/bin/app --after-ms 1500\nRestart=always')
  expect([ends, verdict]).toEqual([5, 'undecided'])
  expect(seconds).toBeLessThan(12)
})

test.each(['/usr/bin/app', '/usr/bin/docker run --rm worker'])(
  '%s, which its watchdog ends again and again, has not run, whether it goes at that signal or has to be killed',
  (command) => expect(played(`ExecStart=${command}\nWatchdogSec=3\nRestart=always`).verdict).toBe('undecided'),
)

test('an end that is far off does not make the run longer, and a step that waits for it does', () => {
  const late = 'ExecStart=/usr/bin/app --exit 1 --after-ms 40000'
  expect(played(late)).toEqual(played('ExecStart=/usr/bin/app'))
  expect(played(late, {}, [{ when: { at: 45_000 }, do: 'wait' }])).toMatchObject({ verdict: 'undecided', ends: 1 })
})
