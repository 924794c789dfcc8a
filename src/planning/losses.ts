// What comes of a machine that never comes back.

import type { MachineId } from '../history/event.ts'
import { machineOf, majorityOf, membersOf } from '../machine/topology.ts'
import { unlockCommand } from '../machine/unlock-command.ts'
import type { Rollout } from './arrivals.ts'
import { comingAfter, leftOutOf } from './left-out.ts'
import type { Planned } from './rollout.ts'

/** The first machine of a group that reboots never comes back. */
export interface Loss {
  readonly group: string
  readonly machine: MachineId
  /** Of the others in its group. */
  readonly others: number
  readonly stuck: number
  /** Machines of other groups that come after it, or after others that wait for it. */
  readonly waiting: number
  /** The store has no majority without it: no group goes on, and nothing that is typed is heard. */
  readonly losesStore: boolean
  /** The track that the update server stops, as the machine's update runs out of time. Absent: none. */
  readonly stops?: string
  /** The promises that broke as the others went on, and that the same rollout keeps without the loss. Absent: none. */
  readonly broken?: readonly string[]
  /** They broke only as the others went on to the release after. All figures are those of the first. */
  readonly withNextRelease?: true
  /** What to type, so that they go on. */
  readonly remedy: string
}

/** Of those of one group: a broken promise is worse than a wait. Of equals the first. */
export const worstOf = (losses: readonly Loss[]): Loss | undefined =>
  losses.toSorted(
    (a, b) =>
      (b.broken?.length ?? 0) - (a.broken?.length ?? 0) ||
      Number(b.losesStore) - Number(a.losesStore) ||
      b.stuck + b.waiting - (a.stuck + a.waiting) ||
      Number(b.stops !== undefined) - Number(a.stops !== undefined),
  )[0]

/** @param max how many of each group may reboot at once; absent: as the cluster's limits say */
export function lossOf(planned: Planned, rollout: Rollout, group: string, machine: MachineId, max?: number): Loss {
  const { topology, limits } = planned
  const slots = max ?? limits?.[group] ?? 1
  const arrivals = rollout.arrivals.filter((arrival) => arrival.machine !== machine)
  const others = arrivals.filter((arrival) => arrival.group === group)
  // where there is a second slot, one that has not come yet may only wait for its window
  const isStuck = (other: MachineId): boolean => slots <= 1 || rollout.stuck.includes(other)
  const leftOut = leftOutOf(planned, max)
  const behind = arrivals.filter((arrival) => arrival.afterMs === undefined && !leftOut.has(arrival.machine))
  const stuck = behind.flatMap((other) => (other.group === group && isStuck(other.machine) ? [other.machine] : []))
  const later = comingAfter(topology, [machine, ...stuck])
  const waiting = behind.filter((arrival) => later.has(arrival.machine)).length
  const remedy = unlockCommand(group, machine)
  const members = membersOf(topology)
  const losesStore = members.filter((id) => id !== machine).length < majorityOf(members.length)
  const stops = rollout.stopped.find((track) => track === machineOf(topology, machine)?.channel)
  return {
    group,
    machine,
    others: others.length,
    stuck: stuck.length,
    waiting,
    losesStore,
    ...(stops && { stops }),
    remedy,
  }
}
