// Which units come after which, by their files alone.
//
// Source: systemd.unit(5), "Before=, After="; src/core/unit.c, unit_add_default_target_dependency.

import type { Unit, UnitName } from '../../unit.ts'
import { circleAmong } from './circle.ts'
import { hasDefaultDependencies, readRelations, type Relation, type Relations } from './relations.ts'
import { Settings } from './settings.ts'
import { specifiersOf } from './specifiers.ts'
import { readAccepts, readTriggered } from './trigger.ts'

/** What is read of a unit's file. */
export interface Related {
  readonly name: UnitName
  readonly relations?: Relations | undefined
  /** See Definition. */
  readonly isOrderedByDefault: boolean
}

const says = (one: Related, relation: Relation, other: Related): boolean =>
  one.relations?.[relation]?.includes(other.name) === true

const isWrittenAfter = (one: Related, other: Related): boolean =>
  says(one, 'after', other) || says(other, 'before', one)

/** As either file says, or as a target does where neither says anything. */
export const comesAfter = (one: Related, other: Related): boolean =>
  isWrittenAfter(one, other) ||
  (says(one, 'afterByDefault', other) && other.isOrderedByDefault && !isWrittenAfter(other, one))

type Written = Pick<Unit, 'name' | 'options'>

/** Each comes after the next, and the last after the first. Undefined: there is no such circle. */
export function orderCircleOf(units: Iterable<Written>): readonly UnitName[] | undefined {
  const all = new Map(Array.from(units, (unit) => [unit.name, related(unit)]))
  const saidBefore = new Map<UnitName, UnitName[]>()
  for (const { name, relations } of all.values())
    for (const later of relations?.before ?? []) saidBefore.getOrInsert(later, []).push(name)
  return circleAmong(all.keys(), (name) => {
    const unit = all.get(name) as Related // only their names are gone through
    const { after = [], afterByDefault = [] } = unit.relations ?? {}
    return [...after, ...afterByDefault, ...(saidBefore.get(name) ?? [])].filter((named) => {
      const other = all.get(named)
      return other !== undefined && comesAfter(unit, other)
    })
  })
}

const known = new WeakMap<Written, Related>()

const related = (unit: Written): Related => known.getOrInsertComputed(unit, read)

function read({ name, options }: Written): Related {
  const [settings, expand] = [new Settings(options), specifiersOf(name, {})]
  const starts = readAccepts(name, settings) ? undefined : readTriggered(name, settings, expand)
  const relations = readRelations(name, settings, expand, starts)
  return { name, relations, isOrderedByDefault: hasDefaultDependencies(settings) }
}
