// What systemd does to units for each other's sake, as the judge reads it. It asks the model of systemd what a file says; what
// fleet makes of that is on trial.

import { triggered } from '../../fleet/manager/read/other-types.ts'
import { readRelations, type Relation, type Relations } from '../../fleet/manager/read/relations.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import { specifiersOf } from '../../fleet/manager/read/specifiers.ts'
import type { TargetState, Unit, UnitName } from '../../fleet/unit.ts'

/**
 * `starts`: they may be started because of it. `needs`: it is not started without them. `follows`: it is stopped with them.
 * `rivals`: they are stopped when it starts.
 */
type Tie = 'starts' | 'needs' | 'follows' | 'rivals'

/** Source: systemd.unit(5). */
const MEANS: Readonly<Record<Relation, readonly Tie[]>> = {
  requires: ['starts', 'needs', 'follows'],
  bindsTo: ['starts', 'needs', 'follows'],
  requisite: ['needs', 'follows'],
  partOf: ['follows'],
  wants: ['starts'],
  onFailure: ['starts'],
  onSuccess: ['starts'],
  conflicts: ['rivals'],
  before: [],
  after: [],
}

const known = new WeakMap<Unit, Readonly<Record<Tie, readonly UnitName[]>>>()

export function tiesOf(unit: Unit): Readonly<Record<Tie, readonly UnitName[]>> {
  const before = known.get(unit)
  if (before !== undefined) return before
  const [settings, expand] = [new Settings(unit.options), specifiersOf(unit.name, {})]
  const relations: Relations = readRelations(unit.name, settings, expand) ?? {}
  const ties: Record<Tie, UnitName[]> = { starts: [], needs: [], follows: [], rivals: [] }
  for (const [relation, names] of Object.entries(relations)) {
    for (const tie of MEANS[relation as Relation]) ties[tie].push(...names) // its keys are relations
  }
  const service = triggeredBy(unit)
  if (service !== undefined) ties.starts.push(service)
  known.set(unit, ties)
  return ties
}

/** The unit that a timer, a path or a socket is there to start; undefined: it is none of these. */
export function triggeredBy({ name, options }: Unit): UnitName | undefined {
  const [section, option] = namesItsService(name)
  return section && triggered(name, new Settings(options).last(section, [option], specifiersOf(name, {})))
}

/** Where a unit that is there to start another one may say which. */
function namesItsService(name: UnitName): readonly [string | undefined, string] {
  if (name.endsWith('.socket')) return ['Socket', 'Service']
  return [name.endsWith('.timer') ? 'Timer' : name.endsWith('.path') ? 'Path' : undefined, 'Unit']
}

/**
 * Whether all that it needs is there, and all that those need; and none of them stops another, or one that another is stopped with.
 * @param there undefined: it is not
 */
export function hasAllItNeeds(unit: Unit, there: (name: UnitName) => Unit | undefined): boolean {
  if (tiesOf(unit).follows.length === 0) return true
  const [needed, followed] = [reached(unit, 'needs', there), reached(unit, 'follows', there)]
  const stops = (one: Unit, other: Unit): boolean => one.name !== other.name && tiesOf(one).rivals.includes(other.name)
  return needed.every(
    (one) =>
      tiesOf(one).needs.every((name) => there(name) !== undefined) &&
      !followed.some((other) => stops(one, other) || stops(other, one)),
  )
}

/** The unit, and those that are there and that it has such a tie to, also in turn. */
function reached(first: Unit, tie: Tie, there: (name: UnitName) => Unit | undefined): readonly Unit[] {
  const units = new Set([first])
  for (const unit of units) for (const next of tiesOf(unit)[tie].flatMap((name) => there(name) ?? [])) units.add(next)
  return [...units]
}

/** Of the units of a machine, those that are only to be loaded, and that systemd may start because of one that is to run. */
export function onCall(
  units: ReadonlyMap<UnitName, { readonly unit: Unit; readonly targetState: TargetState }>,
): ReadonlySet<UnitName> {
  const isToRun = (name: UnitName): boolean => units.get(name)?.targetState === 'launched'
  const started = new Set([...units.keys()].filter(isToRun))
  if (started.size === units.size) return NONE
  for (const name of started) {
    const { unit } = units.get(name) ?? {}
    for (const next of unit ? tiesOf(unit).starts : []) if (units.has(next)) started.add(next)
  }
  return new Set([...started].filter((name) => !isToRun(name)))
}

const NONE: ReadonlySet<UnitName> = new Set()
