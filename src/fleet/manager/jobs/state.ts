// A unit's state, as far as it matters to the units that it is linked to.

import type { LoadedUnit } from '../loaded-unit.ts'

/** What the unit shows. */
export type Seen = 'up' | 'restarts' | 'goes-down' | 'ended' | 'failed'

export function seen(unit: LoadedUnit | undefined): Seen {
  if (!unit) return 'ended'
  const { active, sub } = unit.run
  if (sub === 'auto-restart') return 'restarts'
  if (active === 'active' || active === 'activating') return 'up'
  if (active === 'deactivating') return 'goes-down'
  return active === 'failed' ? 'failed' : 'ended'
}

export type State = 'down' | 'activating' | 'active' | 'deactivating'

/** What it is to systemd, for which an order that has reached a unit shows at once. */
export function stateOf(unit: LoadedUnit | undefined): State {
  if (!unit) return 'down'
  const { active, starting, stopping } = unit.run
  if (stopping) return 'deactivating'
  if (active !== 'inactive' && active !== 'failed') return active
  return starting ? 'activating' : 'down'
}

export const isUp = (state: State): boolean => state === 'active' || state === 'activating'
