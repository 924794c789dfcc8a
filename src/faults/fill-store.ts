// The store's database reaches its quota: etcd raises its NOSPACE alarm and refuses whatever would take room, in every member, until
// an operator compacts, defragments and disarms. What reads, deletes or keeps a lease alive goes on.

import fc from 'fast-check'
import { z } from 'zod'
import { forgetBefore, probeRoom, revisionNow } from '../machine/store-room.ts'
import { membersOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { Program } from '../runtime/operation.ts'
import { forMsField } from '../steps/fields.ts'
import { noMembers } from '../steps/missing.ts'
import { fillStore, freeStore } from '../worlds/world.ts'
import { duration } from './duration.ts'
import type { Fault, Observation } from './fault.ts'
import { untilSeen } from './observation.ts'

export interface FillStore {
  readonly do: 'fill-store'
  /** Milliseconds. */
  readonly forMs: number
}

export const fillStoreFault: Fault<FillStore> = {
  do: 'fill-store',
  schema: z
    .strictObject({ do: z.literal('fill-store'), forMs: forMsField })
    .describe('The quota of the store is used up: it takes no put and no new lease. Repaired as an operator would'),
  arbitrary: ({ topology, tuning }) =>
    membersOf(topology).length === 0
      ? undefined
      : fc.record({ do: fc.constant('fill-store' as const), forMs: duration(tuning) }),
  words: () => "fill the store's database to its quota",
  notApplicable: (_, topology) => noMembers(topology),
  rare: true,
  targets: () => ["the store's quota"],
  *apply(_, { tuning }) {
    const revision = yield* revisionNow()
    yield* fillStore()
    return {
      *begun() {
        return yield* observed('refuses', tuning)
      },
      *mend() {
        // An operator keeps what is recent. Where nothing answers there is nothing to compact either.
        if (revision !== undefined) yield* forgetBefore(revision)
        yield* freeStore()
      },
      *ended() {
        return yield* observed('takes', tuning)
      },
    }
  },
}

/** Waits until the store does as expected with a write. It may have no leader for reasons of its own. */
function observed(expected: 'refuses' | 'takes', tuning: Tuning): Program<Observation> {
  function* look(): Program<Observation> {
    const seen = yield* probeRoom()
    if (seen === 'silent') return { verdict: 'inconclusive', evidence: 'the store does not answer' }
    return { verdict: seen === expected ? 'seen' : 'unseen', evidence: `the store ${seen} a write` }
  }
  return untilSeen(tuning, look, { everyMs: tuning.heartbeatMs })
}
