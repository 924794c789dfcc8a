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
  const [section, option] = namesItsService(unit.name)
  if (section !== undefined) ties.starts.push(triggered(unit.name, settings.last(section, [option], expand)))
  known.set(unit, ties)
  return ties
}

/** Where a unit that is there to start another one may say which. */
function namesItsService(name: UnitName): readonly [string | undefined, string] {
  if (name.endsWith('.socket')) return ['Socket', 'Service']
  return [name.endsWith('.timer') ? 'Timer' : name.endsWith('.path') ? 'Path' : undefined, 'Unit']
}

/** Whether all that it needs is there, and all that those need. @param there undefined: it is not */
export function hasAllItNeeds(
  unit: Unit,
  there: (name: UnitName) => Unit | undefined,
  seen = new Set<Unit>(),
): boolean {
  if (seen.has(unit)) return true
  seen.add(unit)
  return tiesOf(unit).needs.every((name) => {
    const other = there(name)
    return other !== undefined && hasAllItNeeds(other, there, seen)
  })
}

/** Of the units of a machine, those that are only to be loaded, and that systemd may start because of one that is to run. */
export function onCall(
  units: ReadonlyMap<UnitName, { readonly unit: Unit; readonly targetState: TargetState }>,
): ReadonlySet<UnitName> {
  const isToRun = (name: UnitName): boolean => units.get(name)?.targetState === 'launched'
  const reached = new Set([...units.keys()].filter(isToRun))
  if (reached.size === units.size) return NONE
  for (const name of reached) {
    const { unit } = units.get(name) ?? {}
    for (const next of unit ? tiesOf(unit).starts : []) if (units.has(next)) reached.add(next)
  }
  return new Set([...reached].filter((name) => !isToRun(name)))
}

const NONE: ReadonlySet<UnitName> = new Set()
