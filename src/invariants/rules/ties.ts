// What follows for the units of a machine from their ties to each other, as the judge reads it.

import { type Tie, tiesOf } from '../../fleet/manager/read/ties.ts'
import type { TargetState, Unit, UnitName } from '../../fleet/unit.ts'

/**
 * Whether all that it needs is there, and all that those need; and none of them stops another, or one that another is stopped with.
 * @param there undefined: it is not
 */
export function hasAllItNeeds(unit: Unit, there: (name: UnitName) => Unit | undefined): boolean {
  if (tiesOf(unit).follows.length === 0) return true
  const [needed, followed] = [reached(unit, 'needs', there), reached(unit, 'follows', there)]
  return needed.every(
    (one) =>
      tiesOf(one).needs.every((name) => there(name) !== undefined) && !followed.some((other) => shutsOut(one, other)),
  )
}

/** `Conflicts=` under `[Unit]`, of either. It keeps no two units apart: where they meet, the one that starts stops the other. */
export const shutsOut = (one: Unit, other: Unit | undefined): boolean =>
  other !== undefined &&
  one.name !== other.name &&
  (tiesOf(one).rivals.includes(other.name) || tiesOf(other).rivals.includes(one.name))

/** The unit, and those that are there and that systemd starts with it. */
export const startedWith = (unit: Unit, there: (name: UnitName) => Unit | undefined): readonly Unit[] =>
  reached(unit, 'starts', there)

/** Those of a machine's units whose starts systemd lets go ahead of this one's, also in turn. */
export function aheadOf(unit: Unit, all: readonly Unit[]): readonly Unit[] {
  const units = new Set([unit])
  for (const one of units) {
    for (const other of all) {
      if (tiesOf(one).after.includes(other.name) || tiesOf(other).before.includes(one.name)) units.add(other)
    }
  }
  return [...units].slice(1)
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
