// A fleet goes on without one machine or one member: sound runs with each kind of outage, and the same runs tampered with.

import { describe, expect, test } from '@jest/globals'
import { judge, violatedBy } from '../../harness/judge.ts'
import { runTrialNow } from '../../harness/trial.ts'
import type { Event } from '../../history/event.ts'
import { reference } from '../../machine/reference.ts'
import { gotOverMs, QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import { fleetTimes, inZones } from '../../schedule/fleet-arbitrary.ts'
import type { Outage } from '../../schedule/outage-arbitrary.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'

const tuning = { ...fleetTimes(QUICK), stormMs: 100_000 }
const [OUT_AT, ASKED_AT, MENDED_AT] = [2_000, 40_000, 60_000]
const file = '[Service]\nExecStart=/usr/bin/app\n'
const start = (at: number, unit: string): Step => ({ when: { at }, do: 'start-unit', machine: 'm1', unit, file })

/** m0 gets the first unit. The second is asked for long after the outage began. */
const during = (outage: Outage, ...more: readonly Step[]): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed: 1, tuning },
  topology: inZones(cluster({ both: 3 }), [], new Map()),
  steps: [
    start(0, 'a.service'),
    { when: { at: OUT_AT }, ...outage, forMs: MENDED_AT - OUT_AT },
    start(ASKED_AT, 'b.service'),
    ...more,
  ],
})

const played = (schedule: Schedule): readonly Event[] => runTrialNow(simWorld, schedule, reference).recording.events

function said(schedule: Schedule, events: readonly Event[]): string | number | undefined {
  const verdict = judge(schedule, events).invariants.find(({ id }) => id === 'minority-tolerated')?.verdict
  return verdict?.kind === 'violated' ? verdict.violation.says : verdict?.kind === 'holds' ? verdict.judged : undefined
}

const neverStarted = (events: readonly Event[]): readonly Event[] =>
  events.filter((event) => !(event.kind.startsWith('unit.') && 'unit' in event && event.unit === 'b.service'))

const answered = (events: readonly Event[], detail: string): readonly Event[] =>
  events.map((event) =>
    event.kind === 'operator.answered' && event.step === 3 ? { ...event, outcome: 'fail', detail } : event,
  )

const machine = 'm0'

describe.each<[Outage, string]>([
  [{ do: 'hang', machine }, 'm0'],
  [{ do: 'power-cut', machine }, 'm0'],
  [{ do: 'kill-member', machine }, 'etcd on m0'],
  [{ do: 'stall-fsync', machine }, 'etcd on m0'],
  [{ do: 'isolate-member', machine }, 'etcd on m0'],
  [{ do: 'cut', machine, direction: 'both' }, 'fleet on m0'],
  [{ do: 'cut', machine, direction: 'answers' }, 'fleet on m0'],
  [{ do: 'crash-daemon', machine, daemon: 'fleet' }, 'fleet on m0'],
])('during %j', (outage, out) => {
  const schedule = during(outage)
  const events = played(schedule)

  test('the reference runs both units', () => {
    expect(violatedBy(judge(schedule, events))).toEqual([])
    expect(said(schedule, events)).toBe(3) // before the order, the order, and after it
    const [began] = events.filter((event) => event.kind === 'step.applied' && event.step === 2)
    const until = (began?.at ?? 0) + MENDED_AT - OUT_AT
    const last = (unit: string) =>
      events.findLast(
        (event) => /^unit\.(up|down)$/.test(event.kind) && 'unit' in event && event.unit === unit && event.at < until,
      )
    expect([last('a.service')?.kind, last('b.service')?.kind]).toEqual(['unit.up', 'unit.up'])
  })

  test('a unit that is not started breaks the promise', () =>
    expect(said(schedule, neverStarted(events))).toMatch(
      new RegExp(`^b\\.service is not loaded on m\\d, and nothing had happened .*, though only ${out} was out, since `),
    ))

  test('so does a request that fails', () =>
    expect(said(schedule, answered(events, '503: no.'))).toMatch(`, though only ${out} was out, since `))
})

describe('nothing is judged', () => {
  const outage = { do: 'kill-member', machine } as const
  const blamed = (schedule: Schedule) => said(schedule, answered(neverStarted(played(schedule)), '503: no.'))

  test.each<[string, Step]>([
    ['a second member is out', { when: { at: OUT_AT }, do: 'kill-member', machine: 'm2', forMs: MENDED_AT }],
    ['another fault lasts', { when: { at: 0 }, do: 'slow-watches', machine: 'm2', delayMs: 100, forMs: 70_000 }],
  ])('while %s', (_, other) => expect(blamed(during(outage, other))).toBe(0))

  test('before the others have had their time', () => {
    const { steps, ...rest } = during(outage)
    const soon = { when: { at: ASKED_AT - 1_000 }, ...outage, forMs: gotOverMs(tuning) }
    expect(blamed({ ...rest, steps: steps.with(1, soon) })).toBe(0)
  })

  test('of a request to the machine that is out', () => {
    const schedule = during({ do: 'crash-daemon', machine: 'm1', daemon: 'fleet' })
    expect(said(schedule, answered(played(schedule), '503: no.'))).toBe(1)
  })
})
