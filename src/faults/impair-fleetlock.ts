// The FleetLock server fails its machines, all of them, for a while: it is killed and starts anew, it stands still, it has no
// store, its answers are late, it does not hear what became of its writes, or they arrive when it has given them up.

import fc from 'fast-check'
import { z } from 'zod'
import { FLEETLOCK_HOST, membersOf, hasFleetLock } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { Program } from '../runtime/operation.ts'
import { forMsField } from '../steps/fields.ts'
import { noFleetLock, noMembers } from '../steps/missing.ts'
import { impairFleetLock, LOCK_SERVER_FAULTS, type LockServerFault, mend, timeFleetLock } from '../worlds/world.ts'
import { duration } from './duration.ts'
import type { Applied, Fault, Observation } from './fault.ts'
import { withLateWrites } from './late-writes.ts'
import { untilSeen } from './observation.ts'
import { cutFromMembers } from './severed.ts'

/** What takes the server's links to the store away, and which way. */
const SEVERED = { 'cut-off': 'both', unanswered: 'answers' } as const

const HOWS = [...LOCK_SERVER_FAULTS, 'cut-off', 'unanswered', 'late-writes'] as const
type How = (typeof HOWS)[number]

const isSevering = (how: How): how is keyof typeof SEVERED => how in SEVERED

export interface ImpairFleetLock {
  readonly do: 'impair-fleetlock'
  /** `cut-off`: from every member of the store; `unanswered`: what it asks for is done there, and it does not hear of it; `late-writes`: only after it has given up. */
  readonly how: How
  /** Milliseconds. */
  readonly forMs: number
}

export const impairFleetLockFault: Fault<ImpairFleetLock> = {
  do: 'impair-fleetlock',
  schema: z
    .strictObject({
      do: z.literal('impair-fleetlock'),
      how: z
        .enum(HOWS)
        .describe(
          'The server is killed and starts anew at the end, stands still, answers late, is cut off from the store, the answers of the store are lost, or its writes reach the store after it has given them up',
        ),
      forMs: forMsField,
    })
    .describe('Something is wrong with the FleetLock server'),
  arbitrary: ({ topology, tuning }) =>
    hasFleetLock(topology)
      ? fc.record({
          do: fc.constant('impair-fleetlock' as const),
          how: fc.constantFrom(...(membersOf(topology).length > 0 ? HOWS : LOCK_SERVER_FAULTS)),
          forMs: duration(tuning),
        })
      : undefined,
  words: ({ how }) => WORDS[how],
  notApplicable: ({ how }, topology) =>
    noFleetLock(topology) ?? (isSevering(how) || how === 'late-writes' ? noMembers(topology) : undefined),
  simpler: (step) => HOWS.map((how) => ({ ...step, how })),
  targets: () => ['the FleetLock server'],
  *apply({ how }, { topology, tuning }) {
    const server = { host: FLEETLOCK_HOST, name: 'the FleetLock server' } as const
    if (how === 'late-writes') return yield* withLateWrites(server.host, server.name, tuning)
    if (!isSevering(how)) return yield* impaired(how, tuning)
    return yield* cutFromMembers(server, membersOf(topology), SEVERED[how], tuning)
  },
}

function* impaired(how: LockServerFault, tuning: Tuning): Program<Applied> {
  const id = yield* impairFleetLock(how)
  return {
    *begun() {
      const ms = yield* timeFleetLock(WITHIN_MS)
      return { verdict: (how === 'slow' ? isSlow(ms) : ms === undefined) ? 'seen' : 'unseen', evidence: told(ms) }
    },
    *mend() {
      yield* mend(id)
    },
    ended: () => well(tuning),
  }
}

/** Slower than this is slow: without the fault an answer takes some milliseconds. */
const SLOW_MS = 300
/** How long an answer is waited for. */
const WITHIN_MS = 1_000

const isSlow = (ms: number | undefined): boolean => ms === undefined || ms >= SLOW_MS

/** Waits until it answers as before. */
const well = (tuning: Tuning): Program<Observation> =>
  untilSeen(tuning, function* () {
    const ms = yield* timeFleetLock(WITHIN_MS)
    return { verdict: isSlow(ms) ? 'unseen' : 'seen', evidence: told(ms) }
  })

const told = (ms: number | undefined): string =>
  `the FleetLock server ${ms === undefined ? 'does not answer' : `answers (${Math.round(ms)} ms)`}`

const WORDS: Readonly<Record<ImpairFleetLock['how'], string>> = {
  down: 'kill the FleetLock server',
  hung: 'hang the FleetLock server',
  slow: 'slow the FleetLock server down',
  'cut-off': 'cut the FleetLock server from the store',
  unanswered: "lose the store's answers to the FleetLock server",
  'late-writes': "hold up the FleetLock server's writes beyond their time-out",
}
