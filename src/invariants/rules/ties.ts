// What follows for the units of a machine from their ties to each other, as the judge reads it.

import { orderCircleOf } from '../../fleet/manager/read/order.ts'
import { ordersOf } from '../../fleet/manager/read/orders.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import { type Tie, tiesOf } from '../../fleet/manager/read/ties.ts'
import type { TargetState, Unit, UnitName } from '../../fleet/unit.ts'

/**
 * Whether all that it needs is there, and all that those need; and none of them stops another, or one that another is stopped with;
 * and they do not wait for each other in a circle.
 * @param there undefined: it is not
 */
export function hasAllItNeeds(unit: Unit, there: (name: UnitName) => Unit | undefined): boolean {
  if (tiesOf(unit).follows.length === 0) return true
  const [needed, followed] = [withItsNeeds(unit, there), reached(unit, 'follows', there)]
  if (orderCircleOf(needed) !== undefined) return false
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

/**
 * The names of those that systemd may stop or start though their files do not say with whom: since nobody needs them any more, by
 * the `PropagatesStopTo=` of another unit, or by `systemctl` in its commands.
 */
export const ledByOthers = (units: readonly Unit[]): ReadonlySet<UnitName> =>
  new Set(
    units.flatMap((unit) => [
      ...tiesOf(unit).leads,
      ...orderedBy(unit),
      ...(stopsWhenUnneeded(unit) ? [unit.name] : []),
    ]),
  )

/** Among those: an order names its units by a variable or a pattern. */
const ANY = '*'

export const isAmong = (led: ReadonlySet<UnitName>, name: UnitName): boolean => led.has(name) || led.has(ANY)

/** Those that it names to `systemctl`. */
export const orderedBy = (unit: Unit): readonly UnitName[] => ordersOf(unit).flatMap((order) => order.units ?? ANY)

export const stopsWhenUnneeded = ({ options }: Unit): boolean =>
  options.some(({ name }) => name === 'StopWhenUnneeded') &&
  new Settings(options).flag('Unit', 'StopWhenUnneeded') === true

/** The unit, and those that are there and that systemd starts with it. */
export const startedWith = (unit: Unit, there: (name: UnitName) => Unit | undefined): readonly Unit[] =>
  reached(unit, 'starts', there)

/** The unit, and those that are there and without which it is not started. */
export const withItsNeeds = (unit: Unit, there: (name: UnitName) => Unit | undefined): readonly Unit[] =>
  reached(unit, 'needs', there)

/** The units that it may have started and that may have it started in turn, with itself; none where there is no such circle. */
export const circleOf = (unit: Unit, there: (name: UnitName) => Unit | undefined): readonly Unit[] =>
  startedWith(unit, there).filter((other) =>
    startedWith(other, there).some((each) => tiesOf(each).starts.includes(unit.name)),
  )

/** These units, and those of their machine whose starts systemd lets wait for theirs, also in turn. */
export const withThoseBehind = (first: readonly Unit[], all: readonly Unit[]): ReadonlySet<Unit> =>
  inTurn(first, (one) =>
    all.filter((other) => tiesOf(other).after.includes(one.name) || tiesOf(one).before.includes(other.name)),
  )

/** Those that wait for each other in a circle, in any of several. systemd may refuse their starts, or let them wait for ever. */
export function orderedInCircles(all: readonly Unit[]): readonly Unit[] {
  const circle = orderCircleOf(all)
  if (circle === undefined) return []
  const { within = [], others = [] } = Object.groupBy(all, ({ name }) => (circle.includes(name) ? 'within' : 'others'))
  return [...within, ...orderedInCircles(others)]
}

/** The unit, and those that are there and that it has such a tie to, also in turn. */
const reached = (first: Unit, tie: Tie, there: (name: UnitName) => Unit | undefined): readonly Unit[] => [
  ...inTurn([first], (unit) => tiesOf(unit)[tie].flatMap((name) => there(name) ?? [])),
]

function inTurn(first: readonly Unit[], nextOf: (unit: Unit) => readonly Unit[]): ReadonlySet<Unit> {
  const units = new Set(first)
  for (const unit of units) for (const next of nextOf(unit)) units.add(next)
  return units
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
