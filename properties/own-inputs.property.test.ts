// What people bring: a cluster with times of its own, and unit files. How those are read from disk is tested beside the code.

import { expect, test } from '@jest/globals'
import { ownUnits } from '../src/actions/unit-pool.ts'
import { drawn } from '../src/harness/draws.ts'
import { hunt } from '../src/harness/hunt.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { QUICK, QUICK_FLEET, REALISTIC } from '../src/machine/tuning.ts'
import { cluster } from '../src/schedule/arbitrary.ts'
import { formatSchedule, parseSchedule } from '../src/schedule/codec.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { withUnits } from '../src/schedule/with-units.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import careless from '../platforms/seeded-bugs/uncoordinated.ts'

function outcomeOf(options: Partial<Parameters<typeof hunt>[0]>) {
  const budget = { seed: 3, maxRuns: 300, maxMs: Infinity, clock: () => 0 }
  const run = hunt({ world: simWorld, platform: reference, ...budget, ...options })
  let next = run.next()
  while (next.done !== true) next = run.next()
  return next.value
}

test('a hunt knows how long somebody’s machines take, and finds that windows an hour apart do not keep them apart', () => {
  const machines = cluster({ both: 3 }).machines.map((spec, index) => ({
    ...spec,
    strategy: 'reboot' as const,
    window: { start: `${index + 1}:00`, length: '50m' },
  }))
  const tuning = { ...REALISTIC, bootMs: 70 * 60_000, stormMs: 4 * 3_600_000, settleMs: 30 * 3_600_000 }
  const without = ['operator-reboot', 'set-clock'] as const // these go by no window
  const own = {
    topology: { machines },
    pace: 'realistic',
    updates: 'never',
    invariant: 'etcd-quorum',
    without,
  } as const
  const found = outcomeOf({ ...own, tuning })
  expect(found).toMatchObject({ kind: 'found', invariant: 'etcd-quorum' })
  expect(found.kind === 'found' && found.minimal.schedule.tuning.bootMs).toBe(tuning.bootMs)
  // With machines that are back in a minute, the windows do.
  expect(outcomeOf({ ...own, maxRuns: 50 }).kind).toBe('held')
})

test('a hunt keeps somebody’s limit, and finds that two of three members at once are too many', () => {
  const own = { topology: cluster({ both: 3 }), pace: 'quick', maxRuns: 30 } as const
  const found = outcomeOf({ ...own, limits: { '': 2 } })
  expect(found).toMatchObject({ kind: 'found', invariant: 'etcd-quorum' })
  expect(found.kind === 'found' && found.minimal.schedule.steps).toContainEqual(
    expect.objectContaining({ do: 'set-max', max: 2 }),
  )
  expect(outcomeOf(own).kind).toBe('held')
})

test('a find keeps somebody’s limit, though it would break the promise without it too', () => {
  const machines = cluster({ both: 3 }).machines.map((spec) => ({ ...spec, strategy: 'reboot' as const }))
  const found = outcomeOf({ topology: { machines }, pace: 'quick', invariant: 'etcd-quorum', limits: { '': 2 } })
  expect(found.kind === 'found' && found.minimal.schedule.steps.map((step) => step.do).toSorted()).toEqual([
    'ask-reboot',
    'ask-reboot',
    'set-max',
  ])
})

const WEB = {
  name: 'web@.service',
  text: '[Service]\nExecStart=/usr/bin/app\n\n[X-Fleet]\nMachineMetadata=region=eu\n',
}

test('a hunt with somebody’s units runs these and no others, where they can run', () => {
  const options = { pace: 'quick', updates: 'never', fleet: 'always', units: ownUnits([WEB]) } as const
  let count = 0
  for (const schedule of drawn(options, 1)) {
    for (const step of schedule.steps) if ('unit' in step) expect(step.unit).toMatch(/^web@\d\.service$/)
    expect(schedule.topology.machines.some(({ fleet }) => fleet?.metadata['region'] === 'eu')).toBe(true)
    expect(parseSchedule(formatSchedule(schedule))).toEqual(schedule)
    if (++count === 50) break
  }
  const found = outcomeOf({ ...options, platform: careless })
  expect(found.kind).toBe('found')
})

test('a run with somebody’s units starts them beside those of the schedule', () => {
  const machines = cluster({ both: 3 }).machines.map((spec) => ({ ...spec, fleet: { metadata: { region: 'eu' } } }))
  const schedule: Schedule = {
    ...{ seatrial: 'schedule', version: 1, seed: 1, topology: { machines }, tuning: { ...QUICK, fleet: QUICK_FLEET } },
    steps: [{ when: { at: 0 }, do: 'start-unit', machine: 'm0', unit: 'web@7.service', file: WEB.text }],
  }
  const db = { name: 'db.service', text: '[Service]\r\nExecStart=/usr/bin/app \\\r\n  --port 8080\r\n' }
  const { judgement, recording } = runTrialNow(simWorld, withUnits(schedule, [db])!, reference)
  const up = recording.events.flatMap((event) => (event.kind === 'unit.up' ? event.unit : []))
  expect(new Set(up)).toEqual(new Set(['db.service', 'web@7.service']))
  expect(judgement.verdict).toBe('holds')
})
