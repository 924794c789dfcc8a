// Draws schedules that are valid, dense and mean: most steps wait for an instant that matters (a lock just granted, a boot
// about to be good, the store without a leader) and act right then.
// Here: what a schedule is put together from. Machines are drawn in clusters-arbitrary.ts, steps in steps-arbitrary.ts and barrage-arbitrary.ts.

import fc from 'fast-check'
import { SAMPLE_UNITS, type Units } from '../actions/unit-pool.ts'
import type { Setting } from '../machine/setting.ts'
import { hasFleet, hasUpdates, type Topology } from '../machine/topology.ts'
import { QUICK, QUICK_UPDATES, REALISTIC, REALISTIC_UPDATES, type Tuning } from '../machine/tuning.ts'
import { hasHours } from '../machine/window.ts'
import { withAwaited } from './awaited-arbitrary.ts'
import { barrageArbitrary } from './barrage-arbitrary.ts'
import { policed } from './calendar-arbitrary.ts'
import { withChannels } from './channels-arbitrary.ts'
import { TOPOLOGIES, WITH_LONER } from './clusters-arbitrary.ts'
import { withDisabledEngines } from './disabled-engine-arbitrary.ts'
import { withFleet, withFleetTimesIfNeeded, withHabits, withNeededLoaded, withoutDuty } from './fleet-arbitrary.ts'
import { withWorkGoingDown } from './going-down-arbitrary.ts'
import { withTimeForFloors } from './left-behind-arbitrary.ts'
import { withLateChanges } from './late-changes-arbitrary.ts'
import { asLoneStory } from './lone-story-arbitrary.ts'
import { asLongOutage } from './long-outage-arbitrary.ts'
import { withNeeded, withOursNeeded, withoutDutyAlone } from './needed-units.ts'
import { atAnyEdge } from './own-calendar.ts'
import { type Limits, stepsFor, withItsPolicy } from './own-policy.ts'
import { atPace, edgesOf, pacedFor } from './own-times.ts'
import { keptClosed } from './regrouped-arbitrary.ts'
import { asCalmDay, calmOpening, withOrdersOneByOne } from './one-by-one-arbitrary.ts'
import { onlyOpening } from './only-opening.ts'
import { asRollingReboot } from './rolling-reboot-arbitrary.ts'
import { asSeveralLost } from './several-lost-arbitrary.ts'
import { asRounds } from './rounds-arbitrary.ts'
import { withSameId } from './same-id-arbitrary.ts'
import { withSlowOrders } from './slow-orders-arbitrary.ts'
import { withSmallPages } from './small-pages-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { stepsArbitrary } from './steps-arbitrary.ts'
import { apartInTurns } from './turns-arbitrary.ts'
import { withinFleetLock } from './within-fleetlock.ts'
import { withOtherTimes } from './other-times-arbitrary.ts'
import { asOtherKinds } from './other-kinds-arbitrary.ts'

export { cluster } from './clusters-arbitrary.ts'

/** Which times to draw: those of production, short ones that suit containers too, or now the ones and now the others. */
export type Pace = 'realistic' | 'quick' | 'mixed'

/** Whether the machines of a drawn cluster update themselves. Sometimes: see MIXED. */
export type DrawnUpdates = 'never' | 'sometimes' | 'always'

/** Whether the workers of a drawn cluster run units. Sometimes: see MIXED. */
export type DrawnFleet = 'never' | 'sometimes' | 'always'

export interface ScheduleOptions {
  /** Absent: the cluster's own times, where it brings some, else mixed. */
  readonly pace?: Pace
  /** Stays with this cluster, and with its channels; absent: draws one. */
  readonly topology?: Topology
  /** The times of that cluster. With a pace, how long its machines take to boot stays, where that is of their own. */
  readonly tuning?: Tuning
  /** What the calendar shows when a run begins on that cluster (absent: it is drawn), and how its apps behave: see `Setting`. */
  readonly startsAt?: string | undefined
  readonly apps?: Setting['apps']
  /** How many of its machines may reboot at once as a run begins, by group. Absent: one. */
  readonly limits?: Limits | undefined
  /** Absent: sometimes. */
  readonly updates?: DrawnUpdates
  /** Absent: sometimes. */
  readonly fleet?: DrawnFleet
  /** Whether some machines soak, come after others, or take longer to boot: a lock daemon has to know of it. Absent: none does. */
  readonly turns?: boolean
  /** What steps about units draw from; absent: units of our own. */
  readonly units?: Units
  /** Absent: a dozen, and many more in a barrage. */
  readonly maxSteps?: number
  /** Kinds of step that are never drawn: what nobody does there, or what is known to break a promise. Absent: any may be drawn. */
  readonly without?: readonly Step['do'][] | undefined
}

/** Their names, for those who refuse what is misspelt. */
export const SCHEDULE_OPTIONS: Readonly<Record<keyof ScheduleOptions, true>> = {
  ...{ pace: true, topology: true, tuning: true, startsAt: true, apps: true, updates: true, fleet: true, turns: true },
  ...{ units: true, maxSteps: true, limits: true, without: true },
}

/**
 * What clusters are drawn for, by weight. A schedule with updates takes six times as long as one with neither, one with units
 * four times; one with both as long as the two, and finds little that they do not.
 */
const MIXED = [
  { weight: 12, updates: 'never', fleet: 'never' },
  { weight: 6, updates: 'always', fleet: 'never' },
  { weight: 9, updates: 'never', fleet: 'always' },
  { weight: 1, updates: 'always', fleet: 'always' },
] as const

export function scheduleArbitrary(options: ScheduleOptions): fc.Arbitrary<Schedule> {
  const { without = [], limits } = options
  const drawn = ofEachKind(options)
  if (without.length === 0) return drawn
  // they are the cluster's own, and nothing that is done to it
  const own = without.includes('set-max') ? stepsFor(limits) : []
  return drawn.map((schedule) => {
    const steps = schedule.steps.filter((step) => !without.includes(step.do))
    return { ...schedule, steps: [...own, ...keptClosed({ ...schedule, steps })] }
  })
}

function ofEachKind(options: ScheduleOptions): fc.Arbitrary<Schedule> {
  const { topology, updates = 'sometimes', fleet = 'sometimes' } = options
  if (topology !== undefined || (updates !== 'sometimes' && fleet !== 'sometimes')) return schedulesOf(options)
  const isAsked = (kind: (typeof MIXED)[number]): boolean =>
    [kind.updates, 'sometimes'].includes(updates) && [kind.fleet, 'sometimes'].includes(fleet)
  return fc.oneof(
    ...MIXED.filter(isAsked).map(({ weight, ...kind }) => ({
      weight,
      arbitrary: schedulesOf({ ...options, ...kind }),
    })),
  )
}

/** Many choices follow from the seed (chance.ts). With its bias fast-check would give every fifth schedule one of some sixty. */
const SEEDS = fc.noBias(fc.nat({ max: 0x7fffffff }))

/** Without a cluster of one's own, what it is for must be known: always or never. */
function schedulesOf(options: ScheduleOptions): fc.Arbitrary<Schedule> {
  const { topology, limits, maxSteps, units = SAMPLE_UNITS } = options
  const plain = withUnits(options, settings(options))
  /** @param oneIn of so many clusters one has hours and strategies of its own */
  const clusters = (oneIn: number): fc.Arbitrary<Setting> =>
    topology ? plain : fc.oneof({ weight: oneIn - 1, arbitrary: plain }, { weight: 1, arbitrary: plain.chain(policed) })
  // units of ours may be added, and nobody has asked for few steps
  const mayAddUnits = units === SAMPLE_UNITS && maxSteps === undefined
  const isFixed = options.tuning !== undefined
  // who asks for a pace may have its times written into a program
  const isAnyPace = (options.pace ?? 'mixed') === 'mixed'
  const changedLater = (schedule: Schedule): Schedule =>
    withLateChanges(mayAddUnits ? withWorkGoingDown(withAwaited(withOursNeeded(schedule))) : schedule)
  const continued = (schedule: Schedule): Schedule =>
    (mayAddUnits && asRollingReboot(schedule)) ||
    (maxSteps === undefined && asRounds(schedule, isFixed)) ||
    (maxSteps === undefined && !isFixed && asLongOutage(schedule)) ||
    (mayAddUnits && asLoneStory(schedule, units.in(schedule.topology))) ||
    changedLater(maxSteps === undefined ? onlyOpening(schedule) : schedule)
  const seeded = (setting: Setting, drawn: fc.Arbitrary<readonly Step[]>, goOn = continued): fc.Arbitrary<Schedule> =>
    fc.tuple(SEEDS, drawn).map(([seed, steps]) => {
      const schedule = { seatrial: 'schedule' as const, version: 1 as const, seed, ...setting, steps }
      if (topology) {
        const own = withItsPolicy(goOn(schedule))
        return withinFleetLock({ ...own, steps: [...stepsFor(limits), ...own.steps] })
      }
      const varied = withSlowOrders(
        withSmallPages(withSameId(options.turns === true ? apartInTurns(schedule) : schedule)),
      )
      return withinFleetLock(goOn(withTimeForFloors(isAnyPace ? withOtherTimes(varied) : varied)))
    })
  const storiesOn = (setting: Setting) => stepsArbitrary({ ...setting, edges: edgesOf(setting) }, maxSteps ?? 12, units)
  const stories = clusters(2).chain((setting) => seeded(setting, storiesOn(setting)))
  // machines that wait for their window take no steps that could be interrupted
  const barrages = clusters(6).chain((setting) =>
    seeded(setting, barrageArbitrary(setting, units) ?? storiesOn(setting)),
  )
  const storms = fc
    .oneof({ weight: 3, arbitrary: stories }, { weight: 2, arbitrary: fc.noBias(barrages) })
    .map((schedule) => withOrdersOneByOne(schedule, isFixed))
  const calmly = (opening: Schedule): Schedule =>
    (!isFixed && asSeveralLost(opening, mayAddUnits)) || asCalmDay(opening, isFixed)
  const calmDays = clusters(2).chain((setting) =>
    seeded(setting, calmOpening(setting, units.in(setting.topology)), calmly),
  )
  // where machines update themselves there is always a release
  const mayBeCalm = topology
    ? hasFleet(topology) && !hasUpdates(topology)
    : options.fleet === 'always' && options.updates !== 'always'
  const ofEveryKind = mayBeCalm ? fc.oneof({ weight: 7, arbitrary: storms }, fc.noBias(calmDays)) : storms
  const whole = maxSteps === undefined ? ofEveryKind : stories
  const drawn = topology ? whole : whole.map(withDisabledEngines)
  if (units === SAMPLE_UNITS) {
    const ours = drawn.map(withNeededLoaded).map(withHabits).map(withoutDuty)
    return mayAddUnits ? ours.map(asOtherKinds) : ours
  }
  // a person's own units are to run as they are
  const together = maxSteps === undefined ? drawn.map((schedule) => withNeeded(schedule, units.own)) : drawn
  return together.map((schedule) => withoutDutyAlone(schedule, units.own))
}

function settings(options: ScheduleOptions): fc.Arbitrary<Setting> {
  const { pace = 'mixed', topology, updates, fleet } = options
  if (topology !== undefined) return ofOnesOwn(topology, options)
  const topologies = fc.oneof(...TOPOLOGIES, ...(fleet === 'always' ? [] : [WITH_LONER]))
  return updates === 'always'
    ? fc.record({ topology: topologies.chain(withChannels), tuning: withTries(fc.constantFrom(...UPDATE_PACES[pace])) })
    : fc.record({ topology: topologies, tuning: fc.constantFrom(...PACES[pace]) })
}

/** A cluster that stays as it is, with its own times or those of a pace. */
export function ownSettings(
  topology: Topology,
  { pace, tuning: own, startsAt, apps }: ScheduleOptions,
): readonly Setting[] {
  const paced = (hasUpdates(topology) ? UPDATE_PACES : PACES)[pace ?? 'mixed']
  const tunings = own === undefined ? paced : pace === undefined ? [own] : paced.map((each) => pacedFor(own, each))
  return tunings.map((times) => ({
    topology: times === own ? topology : atPace(topology, times),
    tuning: times,
    ...(startsAt !== undefined && { startsAt }),
    ...(apps !== undefined && { apps }),
  }))
}

function ofOnesOwn(topology: Topology, options: ScheduleOptions): fc.Arbitrary<Setting> {
  const each = ownSettings(topology, options)
  const isAnyTime = options.startsAt === undefined && topology.machines.some(hasHours)
  return isAnyTime ? fc.oneof(...each.map(atAnyEdge)) : fc.constantFrom(...each)
}

/** The same clusters, with fleet if it is asked for. A cluster of one's own has it or has not. */
function withUnits(
  { topology, fleet, units = SAMPLE_UNITS }: ScheduleOptions,
  drawn: fc.Arbitrary<Setting>,
): fc.Arbitrary<Setting> {
  if (topology !== undefined) return drawn.map(withFleetTimesIfNeeded)
  return fleet === 'always' ? drawn.chain((setting) => withFleet(setting, units.metadata)) : drawn
}

const PACES: Readonly<Record<Pace, readonly Tuning[]>> = {
  realistic: [REALISTIC],
  quick: [QUICK],
  mixed: [REALISTIC, QUICK],
}

const UPDATE_PACES: Readonly<Record<Pace, readonly Tuning[]>> = {
  realistic: [REALISTIC_UPDATES],
  quick: [QUICK_UPDATES],
  mixed: [REALISTIC_UPDATES, QUICK_UPDATES],
}

/** So many of a drawn cluster may use up their tries of a bad release, one after the other. */
const MACHINES_IN_TURN = 5

/** A release may try to boot once, as Flatcar has it, or now and then again, which takes its time. */
const withTries = (tunings: fc.Arbitrary<Tuning>): fc.Arbitrary<Tuning> =>
  fc.tuple(tunings, fc.constantFrom(1, 1, 1, 2, 3)).map(([tuning, bootTries]) => {
    const { bootMs, settleMs, updates } = tuning
    if (updates === undefined || bootTries === 1) return tuning
    const moreMs = MACHINES_IN_TURN * (bootTries - 1) * (bootMs + updates.healthWithinMs)
    return { ...tuning, settleMs: settleMs + moreMs, updates: { ...updates, bootTries } }
  })
