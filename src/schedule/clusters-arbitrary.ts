// The machines of the clusters that are drawn: how many, in which roles, and how they take turns.

import fc from 'fast-check'
import type { MachineSpec, Topology } from '../machine/topology.ts'

/** Clusters whose policy is sound: three members or more share one lock, and every other group has its own. */
export const TOPOLOGIES: readonly fc.WeightedArbitrary<Topology>[] = [
  { weight: 20, arbitrary: fc.constant(cluster({ both: 3 })) },
  { weight: 6, arbitrary: fc.constant(cluster({ both: 5 })) },
  { weight: 12, arbitrary: apart([1, 3], 2, 4) },
  { weight: 1, arbitrary: apart([3, 5], 6, 8) }, // seldom: one costs as much as many small ones
  {
    weight: 7,
    arbitrary: fc.constantFrom(cluster({ both: 3 }), cluster({ members: 1, workers: 3 })).map(withFleetLock),
  },
]

/** Beside them a machine that asks nobody, which is sound where it runs no units and has a group to itself. */
export const WITH_LONER: fc.WeightedArbitrary<Topology> = {
  weight: 3,
  // without a member of its own, a machine's best effort is to ask nobody
  arbitrary: fc.constantFrom('reboot' as const, 'best-effort' as const).map((strategy) => ({
    machines: [...cluster({ both: 3 }).machines, { id: 'm3', roles: ['worker'], group: 'alone', strategy }],
  })),
}

/** Every machine asks a FleetLock server, as on Fedora CoreOS. That knows no group without a name. */
function withFleetLock({ machines }: Topology): Topology {
  return { machines: machines.map((machine) => ({ ...machine, group: machine.group || 'all', strategy: 'fleetlock' })) }
}

function apart(members: readonly number[], fewest: number, most: number): fc.Arbitrary<Topology> {
  return fc
    .record({ members: fc.constantFrom(...members), workers: fc.integer({ min: fewest, max: most }) })
    .map(cluster)
}

/** Machines m0, m1, …: both roles in the default group; else members in group `etcd` and workers in group `app`. */
export function cluster({
  both = 0,
  members = 0,
  workers = 0,
}: {
  both?: number
  members?: number
  workers?: number
}): Topology {
  const specs: Omit<MachineSpec, 'id'>[] = [
    ...Array.from({ length: both }, () => ({
      roles: ['etcd', 'worker'] as const,
      group: '',
      strategy: 'etcd-lock' as const,
    })),
    ...Array.from({ length: members }, () => ({
      roles: ['etcd'] as const,
      group: 'etcd',
      strategy: 'etcd-lock' as const,
    })),
    ...Array.from({ length: workers }, () => ({
      roles: ['worker'] as const,
      group: 'app',
      strategy: 'etcd-lock' as const,
    })),
  ]
  return { machines: specs.map((spec, index) => ({ id: `m${index}`, ...spec })) }
}
