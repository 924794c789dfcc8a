// A seeded bug has the mistake that it describes and no other: else a hunt finds the other one, and the track record flatters.

import { expect, test } from '@jest/globals'
import { seededBugs } from '../platforms/seeded-bugs/index.ts'
import { asking } from '../platforms/seeded-bugs/own-asking.ts'
import { daemonWith } from '../platforms/seeded-bugs/own-daemon.ts'
import { withWindows } from '../platforms/seeded-bugs/own-hours.ts'
import { Batches } from '../src/harness/draws.ts'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import type { Platform } from '../src/machine/platform.ts'
import { reference } from '../src/machine/reference.ts'
import type { MachineSpec } from '../src/machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { fleetTimes } from '../src/schedule/fleet-arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

test.each(['never', 'always'] as const)(
  'what bugs of the lock are made of has the histories of the reference, with updates %s',
  (updates) => {
    const copies = [daemonWith('daemon', {}), asking('asking', {}), withWindows('windows', (window) => [window])]
    for (const schedule of new Batches({ pace: 'quick', updates, fleet: 'never' }, 1).at(0)) {
      const historyOf = (platform: Platform) =>
        JSON.stringify(runTrialNow(simWorld, schedule, platform).recording.events)
      const right = historyOf(reference)
      expect(copies.filter((copy) => historyOf(copy) !== right).map(({ name }) => name)).toEqual([])
    }
  },
)

/** It begins on Monday, 5 January 2026, at midnight. m1 has no member of the store. */
const story = (spec: Partial<MachineSpec>, ...steps: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 0, tuning: spec.fleet ? fleetTimes(QUICK) : QUICK, steps },
  topology: {
    machines: cluster({ members: 1, workers: 1 }).machines.map((each) =>
      each.id === 'm1' ? { ...each, ...spec } : each,
    ),
  },
})

function brokenBy(name: string, schedule: Schedule): readonly string[] {
  const { platform } = seededBugs.find((bug) => bug.platform.name === name)!
  return violatedBy(runTrialNow(simWorld, schedule, platform).judgement)
}

const at = (ms: number) => ({ when: { at: ms }, machine: 'm1' })
const ASK: Step = { ...at(0), do: 'ask-reboot' }
const NOON = { start: '12:00', length: '1h' }

const STORIES = {
  'a blackout': story({ blackout: ['2026-01-05'] }, ASK),
  'a second window': story({ window: { ...NOON, also: [{ start: '0:00', length: '1h' }] } }, ASK),
  'a clock that is set': story(
    { window: { start: '0:00', length: '1h' } },
    { ...at(0), do: 'set-clock', skewMs: 7_200_000, forMs: 5_000 },
    { ...ASK, ...at(2_000) },
  ),
  'a soak': story({ soakMs: 2_400 }, ASK),
  'a late write': story(
    {},
    { ...at(0), do: 'lose-answer', calls: 'writes', applied: true, lateMs: 5_000, forMs: 100 },
    ASK,
    { ...at(99), do: 'power-cut', forMs: 100 },
  ),
}

test.each([
  ...['day-of-now', 'midnight-window', 'dates-in-utc', 'stale-read', 'window-checked-once'],
  ...['waits-alike', 'waits-ever-longer', 'full-at-equal', 'last-slot-unused', 'relock-fails', 'unlock-by-stranger'],
])('%s keeps every promise where its mistake plays no part', (name) => {
  expect(
    Object.entries(STORIES).flatMap(([what, schedule]) => brokenBy(name, schedule).map((id) => `${what}: ${id}`)),
  ).toEqual([])
})

test.each([
  ['day-of-now', story({ window: { start: 'Mon 23:30', length: '1h' } }, ASK), ['reboot-in-window', 'taken-in-window']],
  ['midnight-window', story({ window: { start: '23:30', length: '1h' } }, ASK), ['reboots-happen', 'reboots-at-once']],
  ['freed-late', story({}, ASK), ['freed-at-once']],
])('the plainest story of %s breaks what its mistake breaks', (name, schedule, broken) => {
  expect(brokenBy(name, schedule)).toEqual(broken)
})

test('global-once does not take a daemon that is started again for a machine that joins', () => {
  const file = '[Service]\nExecStart=/usr/bin/app\n[X-Fleet]\nGlobal=true\n'
  const schedule = story(
    { fleet: { metadata: {} } },
    { ...at(0), do: 'load-unit', unit: 'a.service', file },
    { ...at(1_000), do: 'crash-daemon', daemon: 'fleet', forMs: 1_000 },
  )
  expect(brokenBy('global-once', schedule)).toEqual([])
})

test('good-mark-forgotten asks a release whether it is healthy', () => {
  const hangs: Step = { when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha', behaviour: 'hangs' }
  expect(brokenBy('good-mark-forgotten', { ...story({ channel: 'alpha' }, hangs), tuning: QUICK_UPDATES })).toEqual([])
})

test.each(['a blackout', 'a late write'] as const)('released-at-start is right about %s', (what) =>
  expect(brokenBy('released-at-start', STORIES[what])).toEqual([]),
)
