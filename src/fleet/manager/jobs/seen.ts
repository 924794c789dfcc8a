// A unit's state, as far as it matters to the units that it is linked to.

import type { LoadedUnit } from '../loaded-unit.ts'

export type Seen = 'up' | 'restarts' | 'goes-down' | 'ended' | 'failed'

export function seen(unit: LoadedUnit | undefined): Seen {
  if (!unit) return 'ended'
  const { active, sub } = unit.run
  if (sub === 'auto-restart') return 'restarts'
  if (active === 'active' || active === 'activating') return 'up'
  if (active === 'deactivating') return 'goes-down'
  return active === 'failed' ? 'failed' : 'ended'
}
