// Draws clusters that run units, and the first units on them.

import fc from 'fast-check'
import { HABITS } from '../actions/as-written.ts'
import { startsOf, type UnitPool, type Units } from '../actions/unit-pool.ts'
import { type DrawnUnit, drawnNames } from '../actions/units-arbitrary.ts'
import { startUnitAction, submitUnitAction } from '../actions/units.ts'
import type { Setting } from '../machine/setting.ts'
import { fleetOf, hasFleet, type MachineSpec, type Topology } from '../machine/topology.ts'
import { QUICK, QUICK_FLEET, REALISTIC_FLEET, type Tuning } from '../machine/tuning.ts'
import { below, scattered } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'
import { unitsOf, unitsNamedIn } from './with-units.ts'

const MOST_UNITS = 4

/**
 * The workers of the cluster run units, and each is in one of two zones. Beside one in six there stands a spare machine.
 * @param wanted what units ask of metadata: machines in turn have one of the values
 */
export function withFleet(setting: Setting, wanted: Units['metadata']): fc.Arbitrary<Setting> {
  const { machines } = setting.topology
  const zones = fc.array(fc.constantFrom('a', 'b'), { minLength: machines.length, maxLength: machines.length })
  const spares = fc.oneof({ weight: 5, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: fc.constant(1) })
  return fc.tuple(zones, spares).map(([drawn, count]) => {
    const zoned = inZones(setting.topology, drawn, wanted)
    return withFleetTimes({ ...setting, topology: count === 0 ? zoned : withSpare(zoned) })
  })
}

/** One more like the last of the workers: without power, until a step adds it. */
function withSpare(topology: Topology): Topology {
  const like = topology.machines.findLast(({ roles }) => roles.includes('worker'))
  if (like === undefined) return topology
  const spare: MachineSpec = { ...like, id: `m${topology.machines.length}`, roles: ['worker'], spare: true }
  return { machines: [...topology.machines, spare] }
}

/** Its workers run units, and take turns in having what those ask for. */
export const inZones = ({ machines }: Topology, zones: readonly string[], wanted: Units['metadata']): Topology => ({
  machines: machines.map((machine, index) =>
    machine.roles.includes('worker')
      ? { ...machine, fleet: { metadata: { zone: zones[index] ?? 'a', ...turnOf(index, wanted) } } }
      : machine,
  ),
})

const turnOf = (index: number, wanted: Units['metadata']): Record<string, string> =>
  Object.fromEntries([...wanted].map(([key, values]) => [key, values[index % values.length] ?? '']))

/** The same pace, with the times that units need. */
export function withFleetTimes(setting: Setting): Setting {
  return { ...setting, tuning: fleetTimes(setting.tuning) }
}

/** Of somebody's own cluster, which may run no units, or bring those times itself. */
export const withFleetTimesIfNeeded = (setting: Setting): Setting =>
  hasFleet(setting.topology) && !setting.tuning.fleet ? withFleetTimes(setting) : setting

export const fleetTimes = (tuning: Tuning): Tuning =>
  tuning.bootMs === QUICK.bootMs
    ? { ...tuning, fleet: QUICK_FLEET, settleMs: tuning.settleMs + 12_000 }
    : { ...tuning, fleet: REALISTIC_FLEET }

/** Each habit is that of one schedule in four. */
export function withHabits(schedule: Schedule): Schedule {
  const habits = HABITS.filter((_, index) => below(4, scattered(schedule.seed), 100 + index) === 0)
  const written = (step: Step): Step =>
    'file' in step && step.file !== undefined
      ? { ...step, file: habits.reduce((text, write) => write(text, step.unit), step.file) }
      : step
  return habits.length === 0 ? schedule : { ...schedule, steps: schedule.steps.map(written) }
}

/**
 * In one schedule in four the operator starts only the units that no other one names, and loads the rest: systemd starts those, also
 * in turn, and fleet has to let it.
 */
export function withNeededLoaded(schedule: Schedule): Schedule {
  if (below(4, scattered(schedule.seed), 111) !== 0) return schedule
  const ties = new Map(unitsOf(schedule).map((unit) => [unit.name, startsOf(unit)]))
  const named = new Set([...ties.values()].flat())
  // units that name each other in a circle are all started
  const needed = new Set([...ties].flatMap(([name, starts]) => (named.has(name) ? [] : starts)))
  for (const name of needed) for (const next of ties.get(name) ?? []) needed.add(next)
  const asked = (step: Step): Step =>
    step.do === 'start-unit' && needed.has(step.unit) ? { ...step, do: 'load-unit' } : step
  return needed.size === 0 ? schedule : { ...schedule, steps: schedule.steps.map(asked) }
}

/** The schedule, which says of the units that were drawn for it that they need not run. */
export function withoutDuty(schedule: Schedule): Schedule {
  const drawn = drawnNames(schedule.topology)
  return excusing(schedule, new Set([...unitsNamedIn(schedule)].filter((unit) => drawn.has(unit))))
}

export const excusing = (schedule: Schedule, units: ReadonlySet<string>): Schedule =>
  units.size === 0 ? schedule : { ...schedule, expect: { violated: [], notRunning: [...units].toSorted() } }

/**
 * Units are started in the first moments, while their machines are still looking for each other. Now and then one is made that
 * is to run later: nothing of it may matter until then.
 */
export function firstUnits(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const [starts, submits] = [startUnitAction.arbitrary(setting, units), submitUnitAction.arbitrary(setting, units)]
  if (!starts || !submits) return fc.constant([])
  const at = fc.record({ at: fc.nat({ max: 2 * setting.tuning.callTimeoutMs }) })
  const makes = fc.oneof({ weight: 6, arbitrary: starts }, { weight: 1, arbitrary: submits })
  const any = fc
    .array(fc.tuple(at, makes), { minLength: 1, maxLength: MOST_UNITS })
    .map((drawn) => drawn.map(([when, step]): Step => ({ when, ...step })))
  const through = fc.constantFrom(...fleetOf(setting.topology))
  const started = ({ name: unit, text: file }: DrawnUnit): fc.Arbitrary<Step> =>
    fc.tuple(at, through).map(([when, machine]) => ({ when, do: 'start-unit', machine, unit, file }))
  const together = units.ensemble?.chain((few) => fc.tuple(...few.map(started)))
  return together ? fc.oneof({ weight: 3, arbitrary: any }, together) : any
}
