// Which strategy a machine is to go by, as the judge reads it: one that took `best-effort` for the wrong thing would be measured by itself.

import type { MachineSpec } from '../../machine/topology.ts'

type Meant = Exclude<MachineSpec['strategy'], 'best-effort'>

/** With `best-effort` a machine takes the lock where it runs a member of etcd. */
export function strategyMeant({ strategy, roles }: Pick<MachineSpec, 'strategy' | 'roles'>): Meant {
  if (strategy === 'best-effort') return roles.includes('etcd') ? 'etcd-lock' : 'reboot'
  return strategy
}

export const isToTakeLock = (spec: Pick<MachineSpec, 'strategy' | 'roles'>): boolean =>
  ['etcd-lock', 'fleetlock'].includes(strategyMeant(spec))
