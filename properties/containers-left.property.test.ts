// A unit is stopped, or moves to another machine. Whether its container stays behind depends on how its file is written.

import { expect, test } from '@jest/globals'
import { violatedBy } from '../src/harness/judge.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import type { Schedule, Step } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

const when = { at: 5_000 }
const MOVED: Step = { when, do: 'set-metadata', machine: 'm0', key: 'role', value: 'db' }
const CUT: Step = { when, do: 'cut', machine: 'm0', direction: 'both', forMs: 30_000 }
const OFF: Step = { when, do: 'power-cut', machine: 'm0', forMs: 30_000 }
const HUNG: Step = { when: { on: 'unit.up', nth: 1, plusMs: 20 }, do: 'hang', machine: 'm0', forMs: 30_000 }

const run = (flags: string): string => `ExecStart=/usr/bin/docker run --name web ${flags} web`
const DETACHED = ['Type=oneshot', 'RemainAfterExit=yes', run('-d')]
const KILLED = [run('--rm'), 'KillSignal=SIGKILL']
const CLEARED = 'ExecStopPost=/usr/bin/docker rm -f web'

function start(unit: string, at: number, lines: readonly string[], ...asks: readonly string[]): Step {
  const file = ['[Service]', 'ExecStartPre=/usr/bin/docker pull web', ...lines, '[X-Fleet]', ...asks, ''].join('\n')
  return { when: { at }, do: 'start-unit', machine: 'm1', unit, file }
}

function trial(lines: readonly string[], ...steps: readonly Step[]) {
  const machines = cluster({ both: 3 }).machines.map((each) => ({ ...each, fleet: { metadata: { role: 'web' } } }))
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, topology: { machines } },
    tuning: { ...QUICK, stormMs: 60_000, fleet: QUICK_FLEET },
    steps: [start('web.service', 0, lines, 'MachineMetadata=role=web'), ...steps],
  }
  return runTrialNow(simWorld, schedule, reference)
}

function tried(lines: readonly string[], step: Step) {
  const { judgement, recording } = trial(lines, step)
  const places = new Set(
    recording.events.flatMap((event) => (event.kind === 'unit.container-up' ? [event.machine] : [])),
  )
  expect(places.size).toBeGreaterThan(1)
  return judgement.invariants.find(({ id }) => id === 'at-most-one-copy')?.verdict
}

test.each<[string, readonly string[], Step, RegExp]>([
  [
    'was detached, and that nothing stops',
    DETACHED,
    MOVED,
    /On m0, web outlived .* \(exited with 0\): an ExecStopPost=/,
  ],
  ['has lost its client', KILLED, MOVED, /On m0, web outlived .* \(killed by SIGKILL\)/],
  ['Docker restarts', [run('--restart always'), CLEARED], OFF, /Docker started web again when m0 booted/],
])('a container that %s is a second copy', (_, lines, step, says) => {
  expect(tried(lines, step)).toMatchObject({ kind: 'violated', violation: { says: expect.stringMatching(says) } })
})

test.each<[string, readonly string[], Step]>([
  ['was detached, and is removed as advised', [...DETACHED, CLEARED], MOVED],
  ['has lost its client, and is removed as advised', [...KILLED, CLEARED], MOVED],
  ['was detached on a machine that is cut off', DETACHED, CUT],
  ['was being started when its machine stood still', [run('--rm')], HUNG],
  ['ended with the power', [run('--rm')], OFF],
  ['is a helper', ['ExecStartPre=/usr/bin/docker run -d proxy', run('--rm')], MOVED],
])('a container that %s is none', (_, lines, step) => {
  expect(tried(lines, step)).toMatchObject({ kind: 'holds' })
})

const RIVAL = start('db.service', 8_000, ['ExecStart=/usr/bin/docker run --rm web'], 'Conflicts=web.*')

test.each([
  ['stop-unit', [], ['fleet-settles']],
  ['destroy-unit', [], ['fleet-settles']],
  ['unload-unit', [RIVAL], ['conflicts-respected', 'fleet-settles']],
] as const)('a container that outlives %s is seen', (order, more, broken) => {
  const steps = [{ when, do: order, machine: 'm1', unit: 'web.service' }, ...more]
  expect(violatedBy(trial(DETACHED, ...steps).judgement)).toEqual(broken)
  expect(violatedBy(trial([...DETACHED, CLEARED], ...steps).judgement)).toEqual([])
})
