// A cluster in which no machine is left whose engine may lead. Nothing is pending there, and nothing will ever move.

import { registeredAs } from '../../machine/topology.ts'
import { goneIn } from '../history/gone.ts'
import type { View } from '../history/view.ts'
import { hasPlaceFor, isToHavePlace } from './places.ts'
import { registryOf } from './registry-history.ts'

/** A unit that stays down for that, as a sentence; undefined: there is an engine, or no such unit. */
export function leftWithoutEngine(view: View): string | undefined {
  const gone = goneIn(view)
  const machines = view.topology.machines.filter(({ fleet }) => fleet !== undefined)
  const engines = machines.filter(({ fleet }) => fleet?.engine !== false).map(({ id }) => id)
  const registry = registryOf(view).at(-1)?.snapshot
  if (registry === undefined || engines.some((id) => !gone.has(id))) return undefined
  const there = machines.flatMap(({ id }) => (gone.has(id) ? [] : [registeredAs(view.topology, id)]))
  const why =
    engines.length === 0
      ? 'every machine has its engine disabled'
      : `${engines.join(', ')} ${engines.length === 1 ? 'is' : 'are'} gone, and every other machine has its engine disabled`
  for (const { name, unit, target } of [...registry.jobs.values()].filter(isToHavePlace)) {
    if (unit.requirements.global || (target !== undefined && there.includes(target))) continue
    const place = there.find((id) => hasPlaceFor(registry, unit, id))
    if (place !== undefined) return `${name} could run on ${place}, and no engine is left to put it there: ${why}.`
  }
  return undefined
}
