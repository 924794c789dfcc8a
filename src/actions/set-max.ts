// An operator changes how many machines of a group may reboot at once (`locksmithctl set-max`).

import fc from 'fast-check'
import { z } from 'zod'
import { setMax } from '../locksmith/lock.ts'
import { groupsOf, groupsOfMembers, majorityOf, membersOf, type Topology } from '../machine/topology.ts'
import type { Action } from './action.ts'
import { insist } from './operator.ts'

export interface SetMax {
  readonly do: 'set-max'
  readonly group: string
  readonly max: number
}

export const setMaxAction: Action<SetMax> = {
  do: 'set-max',
  schema: z
    .strictObject({
      do: z.literal('set-max'),
      group: z.string().describe('The reboot group; empty: the default group'),
      max: z.int().min(0).max(1000).describe('How many of them; 0: nobody reboots'),
    })
    .describe('Sets how many machines of a group may reboot at once'),
  // As many as the group can spare: more breaks promises by itself, which is a scenario's point and not a hunt's find; 0
  // lets nobody reboot for the rest of the run.
  arbitrary: ({ topology }) =>
    membersOf(topology).length === 0
      ? undefined
      : fc.constantFrom(...sparing(topology)).chain((group) => {
          const most = mostDrawn(topology, group)
          return fc.record({
            do: fc.constant('set-max' as const),
            group: fc.constant(group),
            max: fc.oneof(
              { weight: 1, arbitrary: fc.constant(1) },
              { weight: 8, arbitrary: fc.integer({ min: Math.min(2, most), max: most }) },
            ),
          })
        }),
  words: ({ group, max }) => `set-max ${max}${group === '' ? '' : ` for group ${group}`}`,
  often: true, // few groups can spare a second machine
  refersTo: { group: 'group' },
  simpler: (step) => [1, 2].filter((max) => max < step.max).map((max) => ({ ...step, max })),
  apply: ({ group, max }, { tuning }) => insist(() => setMax(group, max), tuning, `it is ${max} already`),
}

/** The groups that can spare more than one machine; if there are none, all. */
export function sparing(topology: Topology): readonly string[] {
  const groups = groupsOf(topology)
  const large = groups.filter((group) => mostDrawn(topology, group) > 1)
  return large.length > 0 ? large : groups
}

/** The highest limit that is drawn. Where members of etcd are in several groups their slots add up, and those of the others are not known here. */
export function mostDrawn(topology: Topology, group: string): number {
  const ofMembers = groupsOfMembers(topology)
  return ofMembers.has(group) && ofMembers.size > 1 ? 1 : spare(topology, group)
}

/** How many machines of the group may reboot at once: never all, and never so many that etcd has no majority; at least 1. */
export function spare(topology: Topology, group: string): number {
  const { machines } = topology
  const size = machines.filter((machine) => machine.group === group).length
  const members = membersOf(topology).length
  const most = groupsOfMembers(topology).has(group) ? Math.min(size - 1, members - majorityOf(members)) : size - 1
  return Math.max(1, most)
}
