// The update server fails its machines, all of them, for a while: it is down, or slow, or what it serves ends early or is
// altered on the way; it stands still, has no store, does not hear what became of its writes, or has given them up when they arrive.

import fc from 'fast-check'
import { z } from 'zod'
import { hasUpdates, membersOf, type Topology, UPDATES_HOST } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import type { Program } from '../runtime/operation.ts'
import { forMsField } from '../steps/fields.ts'
import { noMembers, noUpdateServer } from '../steps/missing.ts'
import {
  HOST_IMPAIRMENTS,
  type HostImpairment,
  type Impairment,
  IMPAIRMENTS,
  impairUpdates,
  impairUpdatesHost,
  mend,
  probeLink,
  probeUpdates,
  type UpdatesProbe,
} from '../worlds/world.ts'
import { updateDuration } from './duration.ts'
import type { Applied, Fault, Observation } from './fault.ts'
import { withLateWrites } from './late-writes.ts'
import { untilSeen } from './observation.ts'
import { severed } from './severed.ts'

const HOWS = [...IMPAIRMENTS, ...HOST_IMPAIRMENTS, 'late-writes'] as const
type How = (typeof HOWS)[number]

/** What takes the server's links to the store away. */
type Severing = Exclude<HostImpairment, 'hung'>
const isSevering = (how: How): how is Severing => how === 'cut-off' || how === 'unanswered'
const needsStore = (how: How): boolean => isSevering(how) || how === 'late-writes'

export interface ImpairUpdates {
  readonly do: 'impair-updates'
  readonly how: How
  /** Milliseconds. */
  readonly forMs: number
}

export const impairUpdatesFault: Fault<ImpairUpdates> = {
  do: 'impair-updates',
  schema: z
    .strictObject({
      do: z.literal('impair-updates'),
      how: z
        .enum(HOWS)
        .describe(
          'The server is down or slow, or what it serves is truncated or corrupted; it stands still, is cut off from the store, the answers of the store are lost, or its writes reach the store after it has given them up',
        ),
      forMs: forMsField,
    })
    .describe('Something is wrong with the update server'),
  arbitrary: ({ topology, tuning }) =>
    hasUpdates(topology)
      ? fc.record({
          do: fc.constant('impair-updates' as const),
          how: fc.constantFrom(...howsIn(topology)),
          forMs: updateDuration(tuning),
        })
      : undefined,
  words: ({ how }) => WORDS[how],
  notApplicable: ({ how }, topology) => noUpdateServer(topology) ?? (needsStore(how) ? noMembers(topology) : undefined),
  simpler: (step) => HOWS.map((how) => ({ ...step, how })),
  targets: () => ['the update server'],
  *apply({ how }, { topology, tuning }) {
    if (how === 'late-writes') return yield* withLateWrites(UPDATES_HOST, 'the update server', tuning)
    if (isSevering(how)) return yield* withoutStore(how, topology, tuning)
    const id = yield* how === 'hung' ? impairUpdatesHost(how) : impairUpdates(how)
    if (typeof id === 'string') return id
    return {
      *begun() {
        const probe = yield* probeUpdates()
        return { verdict: isImpaired(how, probe) ? 'seen' : 'unseen', evidence: told(probe) }
      },
      *mend() {
        yield* mend(id)
      },
      ended: () => well(how, tuning),
    }
  },
}

const howsIn = (topology: Topology): readonly How[] => HOWS.filter((how) => !needsStore(how) || !noMembers(topology))

function* withoutStore(how: Severing, topology: Topology, tuning: Tuning): Program<Applied | string> {
  const id = yield* impairUpdatesHost(how)
  if (typeof id === 'string') return id
  const links = membersOf(topology).map((member) => ({
    cut: id,
    name: `the link from the update server to etcd on ${member}`,
    probe: () => probeLink(UPDATES_HOST, member),
  }))
  return severed(links, tuning)
}

/** Slower than this is slow: without the impairment an answer takes some milliseconds. */
const SLOW_MS = 300

function isImpaired(how: Impairment | 'hung', { answers, ms, payload }: UpdatesProbe): boolean {
  switch (how) {
    case 'down':
    case 'hung':
      return !answers
    case 'slow':
      return !answers || ms >= SLOW_MS // a short time-out ends the wait sooner
    case 'truncated':
    case 'corrupted':
      return payload === how
  }
}

const isWell = (how: Impairment | 'hung', { answers, ms, payload }: UpdatesProbe): boolean =>
  how === 'truncated' || how === 'corrupted' ? payload === 'whole' : answers && (how !== 'slow' || ms < SLOW_MS)

/** Waits until it is as before. */
const well = (how: Impairment | 'hung', tuning: Tuning): Program<Observation> =>
  untilSeen(tuning, function* () {
    const probe = yield* probeUpdates()
    return { verdict: isWell(how, probe) ? 'seen' : 'unseen', evidence: told(probe) }
  })

const told = ({ answers, ms, payload }: UpdatesProbe): string =>
  `the update server ${answers ? 'answers' : 'does not answer'} (${Math.round(ms)} ms), payload: ${payload}`

const WORDS: Readonly<Record<How, string>> = {
  down: 'stop the update server',
  slow: 'slow the update server down',
  truncated: "cut the update server's payloads short",
  corrupted: "alter the update server's payloads",
  hung: 'hang the update server',
  'cut-off': 'cut the update server from the store',
  unanswered: "lose the store's answers to the update server",
  'late-writes': "hold up the update server's writes beyond their time-out",
}
