// What a unit's file says of other units, as far as fleet has to know: systemd starts and stops units for each other, whatever
// fleet wants of them.

import { orderCircleOf } from '../manager/read/order.ts'
import { startedByOrder } from '../manager/read/orders.ts'
import { isTrigger, readTriggered } from '../manager/read/trigger.ts'
import { readRelations, type Relation } from '../manager/read/relations.ts'
import { Settings } from '../manager/read/settings.ts'
import { specifiersOf } from '../manager/read/specifiers.ts'
import type { Unit, UnitName } from '../unit.ts'
import type { DesiredUnit } from './desired.ts'

export interface Ties {
  /** They may be started because of it: with it, when it has ended, or whenever it says so, as a timer or `systemctl` does. */
  readonly starts: readonly UnitName[]
  /** It is not started without them. */
  readonly needs: readonly UnitName[]
  /** It is stopped with them. */
  readonly follows: readonly UnitName[]
  /** They are stopped when it starts. */
  readonly rivals: readonly UnitName[]
}

type Written = Pick<Unit, 'name' | 'options'>

const NO_TIES: Ties = { starts: [], needs: [], follows: [], rivals: [] }

const known = new WeakMap<Written, Ties>()

export function tiesOf(unit: Written): Ties {
  let ties = known.get(unit)
  if (ties === undefined) known.set(unit, (ties = read(unit)))
  return ties
}

function read(unit: Written): Ties {
  const { name, options } = unit
  const ordered = startedByOrder(unit)
  if (!isTrigger(name) && ordered.length === 0 && !options.some(({ section }) => section === 'Unit')) return NO_TIES
  const [settings, expand] = [new Settings(options), specifiersOf(name, {})]
  const relations = readRelations(name, settings, expand) ?? {}
  const triggered = readTriggered(name, settings, expand)
  const among = (...kinds: readonly Relation[]): readonly UnitName[] => kinds.flatMap((kind) => relations[kind] ?? [])
  return {
    starts: [
      ...among('requires', 'bindsTo', 'wants', 'upholds', 'onFailure', 'onSuccess'),
      ...ordered,
      ...(triggered === undefined ? [] : [triggered]),
    ],
    needs: among('requires', 'requisite', 'bindsTo'),
    follows: among('requires', 'requisite', 'bindsTo', 'partOf', 'stopPropagatedFrom'),
    rivals: among('conflicts'),
  }
}

/**
 * Whether it needs a unit that is not to be on its machine, or one that does so in turn, or cannot have them all at once, or in any
 * order: systemd may never start it then, however long one waits.
 * @param here undefined: that unit is not to be on the machine
 */
export function lacksUnit(first: Unit, here: (name: UnitName) => Unit | undefined): boolean {
  const needed = new Set(tiesOf(first).needs)
  const together = [first]
  for (const name of needed) {
    const unit = here(name)
    if (unit === undefined) return true
    together.push(unit)
    for (const next of tiesOf(unit).needs) needed.add(next)
  }
  return isAtOdds(first, needed, here) || (together.length > 1 && orderCircleOf(together) !== undefined)
}

/** Whether it, or one that it needs, conflicts with one that it is stopped with. */
function isAtOdds(first: Unit, needed: ReadonlySet<UnitName>, here: (name: UnitName) => Unit | undefined): boolean {
  if (tiesOf(first).follows.length === 0) return false
  const followed = new Set([first])
  for (const unit of followed)
    for (const next of tiesOf(unit).follows.flatMap((name) => here(name) ?? [])) followed.add(next)
  const starts = (name: UnitName): boolean => name === first.name || needed.has(name)
  return [...followed].some((one) =>
    [...followed].some(
      ({ name }) => name !== one.name && tiesOf(one).rivals.includes(name) && (starts(name) || starts(one.name)),
    ),
  )
}

/**
 * All that systemd may start because of a unit, also in turn.
 * @param here undefined: that unit is not to be on the machine
 */
export function startedBy(first: Written, here: (name: UnitName) => Written | undefined): ReadonlySet<UnitName> {
  const started = new Set<UnitName>()
  const open = [first]
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    for (const name of tiesOf(next).starts) {
      const other = name === first.name || started.has(name) ? undefined : here(name)
      if (other === undefined) continue
      started.add(name)
      open.push(other)
    }
  }
  return started
}

const NONE: ReadonlySet<UnitName> = new Set()

/**
 * The units that are only to be loaded on a machine, but that systemd may start there because of one that is to run: the
 * service of a timer, a database that an app requires. fleet starts none of them, and leaves them alone.
 */
export function onCall(units: ReadonlyMap<UnitName, DesiredUnit>): ReadonlySet<UnitName> {
  const each = [...units.values()]
  if (!each.some(({ targetState }) => targetState === 'loaded')) return NONE
  const called = new Set<UnitName>()
  for (const { unit, targetState } of each) {
    if (targetState !== 'launched') continue
    for (const name of startedBy(unit, (other) => units.get(other)?.unit)) {
      if (units.get(name)?.targetState === 'loaded') called.add(name)
    }
  }
  return called
}
