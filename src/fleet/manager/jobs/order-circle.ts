// Finds unit files whose `After=` and `Before=` go round in a circle, before any machine has them.

import type { Unit, UnitName } from '../../unit.ts'
import { circleAmong } from './circle.ts'
import { hasDefaultDependencies, readRelations } from '../read/relations.ts'
import { Settings } from '../read/settings.ts'
import { specifiersOf } from '../read/specifiers.ts'
import { readAccepts, readTriggered } from '../read/trigger.ts'
import { type Linked, Links } from './links.ts'

type Written = Pick<Unit, 'name' | 'options'>

/** Each comes after the next, and the last after the first. Undefined: there is no such circle. */
export function orderCircleOf(units: readonly Written[]): readonly UnitName[] | undefined {
  const links = new Links(units.map(linked))
  const names = new Set(units.map(({ name }) => name))
  return circleAmong(names, (unit) => links.of('after', unit).filter((other) => names.has(other)))
}

function linked({ name, options }: Written): Linked {
  const [settings, expand] = [new Settings(options), specifiersOf(name, {})]
  const starts = readAccepts(name, settings) ? undefined : readTriggered(name, settings, expand)
  const relations = readRelations(name, settings, expand, starts)
  return { name, relations, isOrderedByDefault: hasDefaultDependencies(settings) }
}
