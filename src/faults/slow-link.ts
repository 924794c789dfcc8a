// The way between a machine and the store is slow, and perhaps not evenly: answers come late, or after nobody waits for them any
// more, and what was given up on is done later.

import fc from 'fast-check'
import { z } from 'zod'
import { membersOf } from '../machine/topology.ts'
import { forMsField, machineField } from '../steps/fields.ts'
import { noMemberOn, noMembers } from '../steps/missing.ts'
import { type CutId, slowLink, timeLink } from '../worlds/world.ts'
import { duration } from './duration.ts'
import type { Fault } from './fault.ts'
import { byHowMuch, delayOf, LEAST_DELAY_MS, slowed } from './slowed.ts'

export interface SlowLink {
  readonly do: 'slow-link'
  readonly machine: string
  /** The member at the other end; absent: every member. */
  readonly member?: string | undefined
  /** How much longer each message takes, there and back, in milliseconds. */
  readonly delayMs: number
  /** Up to so much more, differently for each. */
  readonly jitterMs?: number | undefined
  /** Milliseconds. */
  readonly forMs: number
}

export const slowLinkFault: Fault<SlowLink> = {
  do: 'slow-link',
  schema: z
    .strictObject({
      do: z.literal('slow-link'),
      machine: machineField,
      member: z.string().optional().describe('The machine of that member. Absent: all members'),
      delayMs: z.int().min(LEAST_DELAY_MS).describe('How much longer each message takes'),
      jitterMs: z.int().positive().optional().describe('Up to so much more, by chance. Absent: no more'),
      forMs: forMsField,
    })
    .describe("The machine's way to one member of the store, or to all, is slow"),
  arbitrary: ({ topology, tuning }) => {
    const members = membersOf(topology)
    if (members.length === 0) return undefined
    const { callTimeoutMs } = tuning
    return fc.record(
      {
        do: fc.constant('slow-link' as const),
        machine: fc.constantFrom(...topology.machines.map((machine) => machine.id)),
        member: fc.constantFrom(...members),
        // a call takes two of them or more: some are answered in time, some are not
        delayMs: fc.integer({ min: LEAST_DELAY_MS, max: delayOf(0.6 * callTimeoutMs) }),
        jitterMs: fc.integer({ min: 1, max: callTimeoutMs }),
        forMs: duration(tuning),
      },
      { requiredKeys: ['do', 'machine', 'delayMs', 'forMs'] },
    )
  },
  rare: true,
  words: ({ machine, member, delayMs, jitterMs }) =>
    `slow the way from ${machine} to ${member === undefined ? 'the store' : `etcd on ${member}`} ${byHowMuch(delayMs, jitterMs)}`,
  machineFields: ['machine', 'member'],
  notApplicable: ({ member }, topology) => (member === undefined ? noMembers(topology) : noMemberOn(member, topology)),
  simpler: ({ jitterMs, ...even }) => (jitterMs === undefined ? [] : [even]),
  targets: ({ machine }) => [`the links of ${machine}`],
  *apply({ machine, member, delayMs, jitterMs = 0 }, { topology, tuning }) {
    const ends = member === undefined ? membersOf(topology) : [member]
    const how = { delayMs, jitterMs }
    const cuts: CutId[] = []
    for (const end of ends) cuts.push(yield* slowLink(machine, end, how))
    const end = ends[0] as string
    const name = `etcd on ${end}, asked from ${machine},`
    const time = (withinMs: number) => timeLink(machine, end, withinMs)
    return slowed({ cuts, how, name, member: end, time }, tuning)
  },
}
