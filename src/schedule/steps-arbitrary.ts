// Draws the steps of a schedule for a cluster.
//
// Half of the schedules are swarms (Groce et al., "Swarm Testing", 2012): they draw first which kinds of step exist at
// all, since a common kind can hide what a rare one would show.

import fc from 'fast-check'
import { reboots } from '../actions/ask-reboot.ts'
import { actions } from '../actions/index.ts'
import { SAMPLE_UNITS, type UnitPool } from '../actions/unit-pool.ts'
import { faults } from '../faults/index.ts'
import type { Setting } from '../machine/setting.ts'
import { hasFleet, hasUpdates, membersOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { StepKind } from '../steps/step-kind.ts'
import { interrupted, serverInterrupted } from './interrupted-arbitrary.ts'
import { movedTo } from './kinds.ts'
import { askedOverEdge, configuredWrongly, overtakenWhileWaiting, slotHeldLong } from './long-stories-arbitrary.ts'
import { delayed, firstRelease, recalledArbitrary, releaseArbitrary, rising } from './releases-arbitrary.ts'
import { firstUnits } from './fleet-arbitrary.ts'
import { leftBehind } from './left-behind-arbitrary.ts'
import { type Operation, type Step, TRIGGER_EVENTS, type When } from './schedule.ts'
import { unitGroup } from './unit-groups-arbitrary.ts'
import { FLEET_TRIGGERS, LOCK_TRIGGERS, UPDATE_TRIGGERS } from './ways.ts'

type Weighted = fc.WeightedArbitrary<Operation>

/** A kind of step, as far as it says how often it comes. */
type Drawn = Pick<StepKind<Operation>, 'do' | 'rare' | 'often'>

/** A cluster, and instants of its storm at which more happens than at others: its windows open or close. */
interface Edged extends Setting {
  readonly edges?: readonly number[]
}

export function stepsArbitrary(setting: Edged, maxSteps: number, source = SAMPLE_UNITS): fc.Arbitrary<readonly Step[]> {
  const pool = source.in(setting.topology)
  const drawn = new Map<Operation['do'], Weighted>()
  const add = ({ do: kind, rare, often }: Drawn, arbitrary: fc.Arbitrary<Operation> | undefined): void => {
    if (arbitrary) drawn.set(kind, { weight: rare ? 1 : often ? 4 : 2, arbitrary })
  }
  for (const kind of Object.values(actions)) add(kind, kind.arbitrary(setting, pool))
  for (const kind of Object.values(faults)) add(kind, kind.arbitrary(setting))
  const others = [...drawn.keys()].filter((kind) => kind !== 'ask-reboot')
  const kinds = fc.oneof(fc.constant(others), fc.subarray(others, { minLength: 1 }))
  const asks = drawn.get('ask-reboot')?.arbitrary
  const opening = hasUpdates(setting.topology) ? firstRelease(setting) : asks && contending(setting.tuning, asks)
  if (!opening) return fc.constant([])
  return kinds.chain((chosen) => {
    const any = fc.oneof(
      ...(asks ? [{ weight: 1, arbitrary: asks }] : []),
      ...chosen.flatMap((kind) => drawn.get(kind) ?? []),
    )
    const rest = fc.array(stepGroup(setting, pool, any), { maxLength: maxSteps - MOST_OPENING, size: 'max' })
    const units = hasFleet(setting.topology) ? firstUnits(setting, pool) : fc.constant([])
    return fc
      .tuple(units, opening, rest)
      .map(([started, first, then]) => rising([started, first, ...then]).slice(0, maxSteps))
  })
}

const MOST_OPENING = 4

/** Reboots are asked for close together, so that they contend. */
const contending = (tuning: Tuning, asks: fc.Arbitrary<Operation>): fc.Arbitrary<readonly Step[]> =>
  fc
    .array(fc.tuple(openingWhen(tuning), asks), { minLength: 1, maxLength: MOST_OPENING })
    .map((drawn) => drawn.map(([at, ask]) => ({ when: at, ...ask })))

const openingWhen = (tuning: Tuning): fc.Arbitrary<When> =>
  fc.record({ at: fc.oneof(fc.constant(0), fc.nat({ max: 2 * tuning.callTimeoutMs })) })

/** Steps that belong together: a burst, or now and then a story of a unit, or another release on its way to the machines. */
function stepGroup(setting: Edged, pool: UnitPool, any: fc.Arbitrary<Operation>): fc.Arbitrary<readonly Step[]> {
  const [ofUnits, held, wrongly] = [unitGroup(setting, pool), slotHeldLong(setting), configuredWrongly(setting)]
  const [between, overEdge] = [interrupted(setting, any), askedOverEdge(setting, setting.edges ?? [])]
  return fc.oneof(
    { weight: 10, arbitrary: burst(setting, any) },
    ...(membersOf(setting.topology).length > 0 ? [{ weight: 1, arbitrary: unlockedWhileHung(setting) }] : []),
    ...(hasUpdates(setting.topology) ? updateGroups(setting) : []),
    ...(between ? [{ weight: 4, arbitrary: between }] : []),
    ...(ofUnits ? [{ weight: 2, arbitrary: ofUnits }] : []),
    ...(held ? [{ weight: 1, arbitrary: held }] : []),
    ...(overEdge ? [{ weight: 1, arbitrary: overEdge }] : []),
    ...(wrongly ? [{ weight: 1, arbitrary: wrongly }] : []),
  )
}

/** A machine stands still while it asks for the lock, and an operator frees its slot before it goes on. */
const unlockedWhileHung = ({ topology, tuning: { callTimeoutMs } }: Setting): fc.Arbitrary<readonly Step[]> =>
  fc
    .record({
      machine: fc.constantFrom(...topology.machines.map(({ id }) => id)),
      plusMs: fc.nat({ max: 20 }),
      laterMs: fc.nat({ max: callTimeoutMs }),
      forMs: fc.integer({ min: callTimeoutMs, max: 3 * callTimeoutMs }),
    })
    .map(({ machine, plusMs, laterMs, forMs }) => [
      { when: { on: 'lock.attempt', machine, plusMs }, do: 'hang', machine, forMs },
      { when: { on: 'lock.attempt', machine, plusMs: plusMs + laterMs }, do: 'unlock', machine },
      // else it mostly never asks
      ...(reboots(topology).includes(machine) ? [{ when: { at: 0 }, do: 'ask-reboot' as const, machine }] : []),
    ])

function troubledReleases(setting: Edged): readonly fc.WeightedArbitrary<readonly Step[]>[] {
  const overtaken = overtakenWhileWaiting(setting, (instants) => releaseArbitrary(setting, instants))
  const all = [overtaken, leftBehind(setting), serverInterrupted(setting)]
  return all.flatMap((arbitrary) => (arbitrary ? [{ weight: 1, arbitrary }] : []))
}

const updateGroups = (setting: Edged): readonly fc.WeightedArbitrary<readonly Step[]>[] => [
  { weight: 2, arbitrary: releaseArbitrary(setting, when(setting)) },
  { weight: 1, arbitrary: recalledArbitrary(setting, when(setting)) },
  ...troubledReleases(setting),
]

/**
 * One to three steps at the same instant, give or take, and often on the same machine: what breaks promises is mostly two things
 * that happen together, and drawn apart they seldom do. Now and then the second comes just as the first, a fault, ends.
 */
function burst(setting: Edged, any: fc.Arbitrary<Operation>): fc.Arbitrary<readonly Step[]> {
  const part = fc.record({ operation: any, plusMs: delay(setting.tuning), onTrigger: fc.boolean() })
  const asItEnds = fc.oneof(
    { weight: 5, arbitrary: fc.constant(undefined) },
    { weight: 1, arbitrary: fc.nat({ max: Math.ceil(setting.tuning.callTimeoutMs / 5) }) },
  )
  return fc
    .tuple(when(setting), fc.oneof(fc.tuple(part), fc.tuple(part, part), fc.tuple(part, part, part)), asItEnds)
    .map(([instant, parts, endsMs]) =>
      parts.map(({ operation, plusMs, onTrigger }, index) => {
        const [{ operation: first }] = parts
        if (index === 1 && endsMs !== undefined && 'forMs' in first && first.forMs !== undefined) {
          return { when: delayed(instant, first.forMs + endsMs), ...operation }
        }
        const step: Step = { when: index === 0 ? instant : withDelay(instant, plusMs), ...operation }
        const machine = 'on' in instant && onTrigger ? instant.machine : undefined // whose event it is
        return machine === undefined ? step : movedTo(step, machine, setting.topology)
      }),
    )
}

const withDelay = (instant: When, ms: number): When =>
  'at' in instant ? { at: instant.at + ms } : { ...instant, plusMs: ms }

/** What happens in every cluster. */
const TRIGGERS = TRIGGER_EVENTS.filter((event) => LOCK_TRIGGERS.includes(event) || event === 'store.leader')

const delay = (tuning: Tuning): fc.Arbitrary<number> =>
  fc.oneof(
    fc.nat({ max: 20 }), // while a message is on its way
    fc.nat({ max: tuning.callTimeoutMs }),
    fc.integer({ min: tuning.bootMs, max: tuning.bootMs + tuning.electionMs }), // as a machine comes back
    fc.integer({ min: Math.floor(0.9 * tuning.goodAfterMs), max: tuning.goodAfterMs }), // just before a boot is good
  )

function when({ topology, tuning, edges = [] }: Edged): fc.Arbitrary<When> {
  const { initialMs = 0, fuzzMs = 0, periodicMs = 0 } = tuning.updates ?? {}
  const span = 4 * (tuning.bootMs + tuning.goodAfterMs) + initialMs + fuzzMs + periodicMs
  const triggered = fc.record(
    {
      on: fc.constantFrom(
        ...TRIGGERS,
        ...(hasUpdates(topology) ? UPDATE_TRIGGERS : []),
        ...(hasFleet(topology) ? FLEET_TRIGGERS : []),
      ),
      machine: fc.constantFrom(...topology.machines.map((machine) => machine.id)),
      plusMs: delay(tuning),
    },
    { requiredKeys: ['on', 'plusMs'] },
  )
  return fc.oneof(
    { weight: 1, arbitrary: fc.record({ at: fc.nat({ max: span }) }) },
    { weight: 2, arbitrary: triggered },
    ...(edges.length > 0 ? [{ weight: 2, arbitrary: aroundEdges(edges, tuning) }] : []),
  )
}

/** From a boot before a window opens or closes, which a reboot may take over it, to a few calls after. */
const aroundEdges = (edges: readonly number[], { bootMs, callTimeoutMs }: Tuning): fc.Arbitrary<When> =>
  fc
    .tuple(
      fc.constantFrom(...edges),
      fc.oneof(fc.integer({ min: -callTimeoutMs, max: 3 * callTimeoutMs }), fc.integer({ min: -bootMs, max: 0 })),
    )
    .map(([edge, off]) => ({ at: Math.max(0, edge + off) }))
