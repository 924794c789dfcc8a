// The links between an etcd member and its peers are slow, and perhaps not evenly: members in different places, or a line that loses
// packets, which are sent again. What a majority has to agree on takes as long; where that is longer than an election, the members
// lose each other.

import fc from 'fast-check'
import { z } from 'zod'
import { membersOf } from '../machine/topology.ts'
import { forMsField, machineField } from '../steps/fields.ts'
import { noMemberOn } from '../steps/missing.ts'
import { type CutId, slowPeers, timePeers } from '../worlds/world.ts'
import { duration } from './duration.ts'
import type { Fault } from './fault.ts'
import { MEMBER_LINKS, noPeer, peersOf } from './isolate-member.ts'
import { byHowMuch, delayOf, LEAST_DELAY_MS, slowed } from './slowed.ts'

export interface SlowPeers {
  readonly do: 'slow-peers'
  readonly machine: string
  /** The machine of the member at the other end; absent: every other member. */
  readonly peer?: string | undefined
  /** How much longer each message takes, there and back, in milliseconds. */
  readonly delayMs: number
  /** Up to so much more, differently for each. */
  readonly jitterMs?: number | undefined
  /** Milliseconds. */
  readonly forMs: number
}

export const slowPeersFault: Fault<SlowPeers> = {
  do: 'slow-peers',
  schema: z
    .strictObject({
      do: z.literal('slow-peers'),
      machine: machineField,
      peer: z.string().optional().describe('The machine of the other member. Absent: all others'),
      delayMs: z.int().min(LEAST_DELAY_MS).describe('How much longer each message takes'),
      jitterMs: z
        .int()
        .positive()
        .optional()
        .describe('Up to so much more, by chance, as on a line that loses packets. Absent: no more'),
      forMs: forMsField,
    })
    .describe("The member's way to one peer, or to all, is slow. Its clients reach it as ever"),
  arbitrary: ({ topology, tuning }) => {
    const members = membersOf(topology)
    if (members.length < 2) return undefined
    // there and back: seldom longer than members wait for each other's vote
    const mostMs = delayOf(0.4 * tuning.electionMs)
    return fc
      .record({
        ends: fc.shuffledSubarray([...members], { minLength: 2, maxLength: 2 }),
        isToAll: fc.boolean(),
        delayMs: fc.integer({ min: LEAST_DELAY_MS, max: mostMs }),
        jitterMs: fc.option(fc.integer({ min: 1, max: mostMs }), { nil: undefined }),
        forMs: duration(tuning),
      })
      .map(({ ends: [machine = '', peer = ''], isToAll, delayMs, jitterMs, forMs }) => ({
        ...{ do: 'slow-peers', machine },
        ...(isToAll ? {} : { peer }),
        delayMs,
        ...(jitterMs === undefined ? {} : { jitterMs }),
        forMs,
      }))
  },
  rare: true,
  words: ({ machine, peer, delayMs, jitterMs }) =>
    `slow the way from etcd on ${machine} to ${peer === undefined ? 'its peers' : `etcd on ${peer}`} ${byHowMuch(delayMs, jitterMs)}`,
  machineFields: ['machine', 'peer'],
  notApplicable: (step, topology) => noMemberOn(step.machine, topology) ?? noPeer(step, topology),
  simpler: ({ peer, jitterMs, ...step }) => [
    ...(peer === undefined ? [] : [{ ...step, ...(jitterMs !== undefined && { jitterMs }) }]),
    ...(jitterMs === undefined ? [] : [{ ...step, ...(peer !== undefined && { peer }) }]),
  ],
  // what cuts members from each other is told by whether they answer, and those that are slow may not
  targets: () => [MEMBER_LINKS],
  *apply({ machine, peer, delayMs, jitterMs = 0 }, { topology, tuning }) {
    const ends = peersOf(topology, machine, peer)
    const how = { delayMs, jitterMs }
    const cuts: CutId[] = []
    for (const end of ends) cuts.push(yield* slowPeers(machine, end, how))
    const end = ends[0] as string
    const name = `etcd on ${end}, asked by etcd on ${machine},`
    const time = (withinMs: number) => timePeers(machine, end, withinMs)
    return slowed({ cuts, how, name, member: end, time }, tuning)
  },
}
