// What systemd sees to at all times, and not only when a unit is started or stopped: `BindsTo=`, `Upholds=` and `StopWhenUnneeded=`.
//
// Source: systemd.unit(5); src/core/unit.c, unit_is_bound_by_inactive, unit_is_upheld_by_active and unit_is_unneeded.

import type { LoadedUnit } from '../loaded-unit.ts'
import type { Links } from './links.ts'
import type { Units } from './plan.ts'

/** How often it does so for one unit: such relations may contradict each other. */
export const KEPT_AT_MOST = { intervalMs: 10_000, burst: 16 }

/** Undefined: the unit is as it should be, or on its way somewhere. */
export function dueFor(
  { name, stopsWhenUnneeded }: LoadedUnit,
  links: Links,
  units: Units,
): 'start' | 'stop' | undefined {
  if (units.isDown(name)) return links.of('upheldBy', name).some((other) => units.isActive(other)) ? 'start' : undefined
  if (!units.isActive(name)) return undefined
  if (links.of('boundTo', name).some((other) => units.isDown(other))) return 'stop'
  return stopsWhenUnneeded && links.of('neededBy', name).every((other) => units.isDown(other)) ? 'stop' : undefined
}
