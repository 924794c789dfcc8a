// What systemd sees to at all times, and not only when a unit is started or stopped: `BindsTo=`, `Upholds=` and `StopWhenUnneeded=`.
//
// Source: systemd.unit(5); src/core/unit.c, unit_is_bound_by_inactive, unit_is_upheld_by_active and unit_is_unneeded.

import type { UnitName } from '../../unit.ts'
import type { LoadedUnit } from '../loaded-unit.ts'
import type { Links } from './links.ts'
import type { State } from './state.ts'
import type { Order, Units } from './transaction.ts'

/** How often it does so for one unit: such relations may contradict each other. */
export const KEPT_AT_MOST = { intervalMs: 10_000, burst: 16 }

/** Undefined: the unit is as it should be, or on its way somewhere. */
export function dueFor({ name, stopsWhenUnneeded }: LoadedUnit, links: Links, units: Units): Order | undefined {
  const stays = (state: State) => (unit: UnitName) => units.job(unit) === undefined && units.state(unit) === state
  const [isDown, isActive] = [stays('down'), stays('active')]
  if (isDown(name))
    return links.of('upheldBy', name).some(isActive) ? { unit: name, kind: 'start', yields: true } : undefined
  if (!isActive(name)) return undefined
  if (links.of('boundTo', name).some(isDown)) return { unit: name, kind: 'stop' }
  const isUnneeded = stopsWhenUnneeded && links.of('neededBy', name).every(isDown)
  return isUnneeded ? { unit: name, kind: 'stop', yields: true } : undefined
}
