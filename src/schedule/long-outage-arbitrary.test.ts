import { describe, expect, test } from '@jest/globals'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import type { MachineSpec } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES } from '../machine/tuning.ts'
import { simWorld } from '../worlds/sim/sim-world.ts'
import { cluster } from './arbitrary.ts'
import { fleetTimes } from './fleet-arbitrary.ts'
import { asLongOutage } from './long-outage-arbitrary.ts'
import { type Schedule, scheduleSchema, type Step } from './schedule.ts'

const when = { at: 0 }
const HANG: Step = { when, do: 'hang', machine: 'm1', forMs: 1_000 }
const PUBLISH: Step = { when, do: 'publish', version: '1.1.0', channel: 'alpha' }
const START: Step = {
  when,
  do: 'start-unit',
  machine: 'm1',
  unit: 'a.service',
  file: '[Service]\nExecStart=/usr/bin/app\n',
}

/** On two workers and a lone member, which must not be asked to reboot. */
function drawn(worker: Partial<MachineSpec>, tuning = QUICK, work: readonly Step[] = []): readonly Schedule[] {
  const machines = cluster({ members: 1, workers: 2 }).machines.map((each) =>
    each.id === 'm0' ? each : { ...each, ...worker },
  )
  const schedule = { seatrial: 'schedule', version: 1, topology: { machines }, tuning, steps: [...work, HANG] } as const
  return Array.from({ length: 300 }, (_, seed) => asLongOutage({ ...schedule, seed }) ?? []).flat()
}

const outageMs = ({ steps }: Schedule): number => Math.max(...steps.map((step) => ('forMs' in step && step.forMs) || 0))

describe.each([
  { program: 'the lock daemon', all: drawn({}), pauseMs: 800, away: 'cut' },
  { program: 'a client of FleetLock', all: drawn({ strategy: 'fleetlock' }), pauseMs: 800, away: 'impair-fleetlock' },
  {
    program: 'the update engine',
    all: drawn({ channel: 'alpha' }, QUICK_UPDATES, [PUBLISH]),
    pauseMs: 3_000,
    away: 'impair-updates',
  },
  { program: 'fleet', all: drawn({ fleet: { metadata: {} } }, fleetTimes(QUICK), [START]), pauseMs: 500, away: 'cut' },
])('an outage of what $program calls', ({ all, pauseMs, away }) => {
  test('takes the place of the other faults', () => {
    const kinds = all.flatMap(({ steps }) => steps.map((step) => step.do))
    expect(kinds).toEqual(expect.arrayContaining([away, 'lose-answer']))
    expect(kinds).not.toContain('hang')
  })

  test('lasts from a few of its longest pauses to dozens, within the storm', () => {
    expect(Math.min(...all.map(outageMs))).toBeGreaterThan(2 * pauseMs)
    expect(Math.max(...all.map(outageMs))).toBeGreaterThan(24 * pauseMs)
    for (const each of all) expect(outageMs(each)).toBeLessThan(each.tuning.stormMs)
  })

  test('can be stored, and the reference rides it out', () => {
    for (const each of all) {
      expect(scheduleSchema.safeParse(each).error).toBeUndefined()
      expect(runTrialNow(simWorld, each, reference).judgement.verdict).toBe('holds')
    }
  })
})

test('a cluster with windows has none: they would be shut afterwards', () =>
  expect(drawn({ window: { start: '04:00', length: '1h' } })).toEqual([]))
