// "Is my policy safe?", asked of a hunt. Real windows open once a day or once a week, and a run lasts hours.

import { describe, expect, test } from '@jest/globals'
import { SAMPLE_UNITS } from '../src/actions/unit-pool.ts'
import { drawn } from '../src/harness/draws.ts'
import type { HuntOptions } from '../src/harness/hunt.ts'
import { everyOne } from '../src/harness/small-scope/clusters.ts'
import { operationsOn } from '../src/harness/small-scope/operations.ts'
import { runTrialNow } from '../src/harness/trial.ts'
import { reference } from '../src/machine/reference.ts'
import { startsAtOpenings } from '../src/schedule/own-calendar.ts'
import { parseSchedule } from '../src/schedule/codec.ts'
import type { Schedule } from '../src/schedule/schedule.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'
import { huntToTheEnd } from './hunts.ts'

const read = (groups: object, more: object = {}) =>
  parseSchedule(JSON.stringify({ seatrial: 'cluster', version: 1, groups, ...more }))

function clusterOf(groups: object, more?: object) {
  const { topology, tuning, startsAt } = read(groups, more)
  return { topology, tuning, startsAt }
}

const hunted = (groups: object, more: Partial<HuntOptions> = {}) =>
  huntToTheEnd({ platform: reference, seed: 1, maxRuns: 100, ...clusterOf(groups), ...more })

function minimumOf(groups: object, more?: Partial<HuntOptions>) {
  const outcome = hunted(groups, more)
  if (outcome.kind !== 'found') throw new Error(`the hunt ${outcome.kind}`)
  const { startsAt, steps } = outcome.minimal.schedule
  return { invariant: outcome.invariant, startsAt, kinds: steps.map((step) => step.do) }
}

function firstDrawn(options: Parameters<typeof drawn>[0], count = 200): readonly Schedule[] {
  const schedules = drawn(options, 1)
  return Array.from({ length: count }, () => schedules.next().value as Schedule)
}

/** Three members in two reboot groups: only their windows keep them apart. */
const split = (a: object, b: object) => ({ a: { machines: 2, etcd: true, ...a }, b: { machines: 1, etcd: true, ...b } })
const APART = split({ window: 'Sun 02:00 2h' }, { window: 'Sun 05:00 2h' })

describe('an unsafe policy is found', () => {
  test.each([
    ['once a week', { window: 'Sun 02:00 1h' }],
    ['late in the day', { window: '22:00 1h' }],
    ['at the other end of the world', { window: 'Wed 04:00 1h', timeZone: 'Pacific/Auckland' }],
    ['after a long blackout', { blackout: ['2025-12-01..2026-11-30'] }],
  ])('where it lets machines reboot %s', (_, hours) => {
    const app = { machines: 2, strategy: 'reboot', ...hours }
    expect(minimumOf({ etcd: 3, app }, { without: ['configure', 'set-clock', 'operator-reboot'] })).toMatchObject({
      invariant: 'never-all-rebooting',
      kinds: ['ask-reboot', 'ask-reboot'],
    })
  })

  test('where its limit is too high, also if nobody is to set another', () => {
    const own = { limits: { etcd: 2 }, without: ['set-max', 'publish', 'operator-reboot'] } as const
    expect(minimumOf({ etcd: 3 }, own)).toMatchObject({
      invariant: 'etcd-quorum',
      kinds: ['ask-reboot', 'ask-reboot', 'set-max'],
    })
    for (const { steps } of firstDrawn({ ...clusterOf({ etcd: 3 }), ...own }))
      expect(steps.filter((step) => step.do === 'set-max')).toEqual([
        { when: { at: 0 }, do: 'set-max', group: 'etcd', max: 2 },
      ])
  })

  test('where windows overlap only while Europe and America have changed their clocks on different days', () => {
    const groups = split(
      { window: 'Sun 08:00 1h', timeZone: 'Europe/Berlin' },
      { window: 'Sun 03:30 1h', timeZone: 'America/New_York' },
    )
    // an operator breaks it on any day, and is not what is shown
    expect(minimumOf(groups)).toEqual({
      invariant: 'etcd-quorum',
      startsAt: '2026-03-08T07:29:00Z',
      kinds: ['ask-reboot', 'ask-reboot'],
    })
  })

  test('where one window opens as the other closes', () => {
    const groups = split({ window: 'Sun 02:00 2h' }, { window: 'Sun 04:00 2h' })
    expect(minimumOf(groups, { without: ['operator-reboot', 'set-clock'], maxRuns: 400 }).invariant).toBe('etcd-quorum')
  })
})

test('windows that are apart do not keep an operator off; without one the hunt goes on, and machines reboot', () => {
  expect(minimumOf(APART).kinds).toContain('operator-reboot')
  const outcome = hunted(APART, { without: ['operator-reboot', 'set-clock'] })
  expect(outcome.kind).toBe('held')
  expect(outcome.tally.judged['etcd-quorum']).toBeGreaterThan(outcome.tally.runs / 2)
  expect(outcome.tally.steps).not.toHaveProperty('operator-reboot')
})

test('a find is not shrunk to a kind of step that was left out', () => {
  const groups = { etcd: 3, app: { machines: 2, strategy: 'reboot', window: '22:00 1h' } }
  expect(minimumOf(groups, { without: ['ask-reboot'] }).kinds).not.toContain('ask-reboot')
})

describe('no drawn step takes away what a policy rests on', () => {
  const configured = (groups: object) =>
    firstDrawn(clusterOf(groups)).flatMap(({ steps }) => steps.filter((step) => step.do === 'configure'))

  test('its windows, where locks are not enough', () => {
    expect(configured(APART).filter(({ window, strategy = 'off' }) => window ?? strategy !== 'off')).toEqual([])
    expect(configured({ etcd: { machines: 3, window: 'Sun 02:00 2h' } }).some(({ window }) => window)).toBe(true)
  })

  test('its limits, where the slots of several groups of members add up', () => {
    const cluster = clusterOf({ east: { machines: 3, etcd: true }, west: { machines: 2, etcd: true } })
    const set = firstDrawn(cluster).flatMap(({ steps }) => steps.filter((step) => step.do === 'set-max'))
    expect(Math.max(...set.map(({ max }) => max))).toBe(1)
  })

  test('nor does one of every short schedule', () => {
    const cluster = clusterOf(APART)
    const changes = operationsOn(cluster, SAMPLE_UNITS.in(cluster.topology)).filter((step) => step.do === 'configure')
    expect(changes.length).toBeGreaterThan(0)
    expect(changes.filter(({ window, strategy = 'off' }) => window ?? strategy !== 'off')).toEqual([])
  })

  test('the order of its groups', () => {
    const groups = { etcd: { machines: 3, strategy: 'fleetlock' }, app: { machines: 2, after: 'etcd' }, db: 2 }
    const served = configured(groups).filter(({ strategy }) => strategy === 'fleetlock')
    expect(new Set(served.map(({ machine }) => machine.replace(/-\d$/, '')))).toEqual(new Set(['etcd', 'db']))
  })
})

test('without set-max nobody reboots by hand in a group that was to be closed', () => {
  const regrouped = firstDrawn({ updates: 'always', fleet: 'never', without: ['set-max'] }).flatMap(({ steps }) =>
    steps.flatMap((step) =>
      step.do === 'configure' && step.text?.includes('LOCKSMITHD_GROUP') ? [{ step, steps }] : [],
    ),
  )
  expect(regrouped.length).toBeGreaterThan(0)
  for (const { step, steps } of regrouped) {
    expect(steps).not.toContainEqual(expect.objectContaining({ do: 'operator-reboot', machine: step.machine }))
  }
})

test('a file that says when runs begin is taken at its word, and one without windows needs no day', () => {
  const startsAt = '2026-06-01T12:00:00Z'
  const starts = (options: Parameters<typeof drawn>[0]) => new Set(firstDrawn(options, 20).map((each) => each.startsAt))
  expect(starts(clusterOf(APART, { startsAt }))).toEqual(new Set([startsAt]))
  expect(starts(clusterOf({ etcd: 3 }))).toEqual(new Set([undefined]))
})

test('every short schedule is tried for each set of windows that are open together', () => {
  const cluster = clusterOf(split({ window: 'Sun 02:00 2h' }, { window: 'Sun 03:00 2h' }))
  const starts = ['2026-01-11T01:59:00Z', '2026-01-11T02:59:00Z']
  expect(startsAtOpenings(cluster)).toEqual(starts)
  const schedules = everyOne({ world: simWorld, ...cluster, without: ['ask-reboot', 'publish'] }, 1)
  const first: Schedule[] = []
  for (const schedule of schedules.at(0)) {
    if (first.push(schedule) > starts.length) break
    schedules.saw(runTrialNow(simWorld, schedule, reference))
  }
  expect(first.slice(0, 2).map(({ startsAt }) => startsAt)).toEqual(starts)
  expect(first[2]?.steps.map((step) => step.do)).toEqual(['operator-reboot'])
})

test.each(['0001-01-01', '9999-12-31', '1970-01-01..9999-12-31'])(
  'a blackout on %s begins no run that cannot be written',
  (dates) => {
    for (const schedule of firstDrawn(clusterOf({ etcd: 3 }, { blackout: [dates] }), 20)) {
      expect(parseSchedule(JSON.stringify(schedule)).startsAt).toBe(schedule.startsAt)
    }
  },
)

describe('the run of a cluster’s file lasts until all have had their turn', () => {
  const asked = (count: number) =>
    Array.from({ length: count }, (_, index) => ({ when: { at: 0 }, do: 'ask-reboot', machine: `app-${index + 1}` }))
  const etcd = { machines: 1, channel: false }

  test.each([
    ['soak', { machines: 4, soak: '1h' }],
    ['boot slowly', { machines: 4, boots: '10m' }],
    ['are many', { machines: 40 }],
  ])('where they %s', (_, app) => {
    const schedule = read({ etcd, app: { ...app, channel: false } }, { steps: asked(app.machines) })
    expect(runTrialNow(simWorld, schedule, reference).judgement.verdict).toBe('holds')
  })

  test('and a shorter one says that a machine still soaks', () => {
    const again = { when: { on: 'boot.good', machine: 'app-1', plusMs: 0 }, do: 'ask-reboot', machine: 'app-1' }
    const schedule = read({ etcd, app: { machines: 2, soak: '1h', channel: false } }, { steps: [...asked(1), again] })
    const short = { ...schedule, tuning: { ...schedule.tuning, settleMs: 600_000 } }
    const { waits } = runTrialNow(simWorld, short, reference).judgement
    expect(waits?.map(({ says }) => says)).toEqual([
      expect.stringMatching(/^app-1 waits for its soak time to end at 1:02:/),
    ])
  })
})
