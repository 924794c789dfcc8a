// A release is built and published: to alpha, from where it is promoted, or to a channel of one's own. Some releases are bad.

import fc from 'fast-check'
import { z } from 'zod'
import { hasUpdates } from '../machine/topology.ts'
import { noUpdateServer } from '../steps/missing.ts'
import { type Behaviour, BEHAVIOURS, buildRelease, UNINSTALLABLE, UNTRUSTED, SOUND } from '../worlds/world.ts'
import type { Action } from './action.ts'
import { administered } from './operator.ts'
import { channelSchema, drawnVersion, versionSchema } from './versions.ts'

export interface Publish {
  readonly do: 'publish'
  readonly version: string
  readonly channel: string
  /** Absent: it boots and is well. */
  readonly behaviour?: Behaviour | undefined
}

export const publishAction: Action<Publish> = {
  do: 'publish',
  schema: z
    .strictObject({
      do: z.literal('publish'),
      version: versionSchema,
      channel: channelSchema.describe('The channel that offers it first: alpha, or one of your own'),
      behaviour: z
        .enum(BEHAVIOURS)
        .optional()
        .describe(
          'How it does on a machine. From `corrupt` on it is never installed: what is served is not what was declared, not signed, not there, or cannot be unpacked. Absent: boots',
        ),
    })
    .describe('Publishes a release'),
  arbitrary: ({ topology }) =>
    hasUpdates(topology)
      ? fc.tuple(drawnVersion, toAlpha, drawnBehaviour).map(([version, channel, behaviour]) => ({
          do: 'publish' as const,
          version,
          channel,
          ...(behaviour !== 'boots' && { behaviour }),
        }))
      : undefined,
  words: ({ version, channel, behaviour = 'boots' }) =>
    `publish ${version}${behaviour === 'boots' ? '' : `, ${WORDS[behaviour]},`} to ${channel}`,
  notApplicable: (_, topology) => noUpdateServer(topology),
  refersTo: { channel: 'channel' },
  /** A good release, where that will do, or one that is bad in another way. */
  simpler: ({ behaviour: own, ...good }) =>
    own === undefined
      ? []
      : [good, ...BEHAVIOURS.filter((each) => each !== 'boots').map((behaviour) => ({ ...good, behaviour }))],
  *apply({ version, channel, behaviour = 'boots' }, { tuning }) {
    const declared = yield* buildRelease(version, behaviour)
    return yield* administered('publish', { channel, ...declared }, tuning)
  },
}

/** Mostly: beta refuses what was not promoted to it. */
const toAlpha: fc.Arbitrary<string> = fc.oneof(
  { weight: 9, arbitrary: fc.constant('alpha') },
  { weight: 1, arbitrary: fc.constant('beta') },
)

/** Mostly well. */
export const drawnBehaviour: fc.Arbitrary<Behaviour> = fc.oneof(
  ...BEHAVIOURS.map((behaviour) => ({
    weight: behaviour === 'boots' ? 14 : UNTRUSTED.includes(behaviour) ? 1 : 2,
    arbitrary: fc.constant(behaviour),
  })),
)

const WORDS: Readonly<Record<Exclude<Behaviour, 'boots'>, string>> = {
  'never-boots': 'which never boots',
  'boots-second-try': 'which boots at the second try',
  unhealthy: 'which is not healthy',
  hangs: 'which hangs once it has booted',
  corrupt: 'with other bytes than declared',
  truncated: 'with fewer bytes than declared',
  'wrong-size': 'with a wrong size',
  'wrong-hash': 'with a wrong SHA-256',
  'bad-signature': 'with a bad signature',
  unsigned: 'without a signature',
  missing: 'whose file was never uploaded',
  'no-archive': 'which cannot be unpacked',
}

/** By what a machine says that a bad release has come to nothing. */
export function endOf(behaviour: Behaviour): 'update.rolled-back' | 'update.failed' | 'update.refused' {
  if (SOUND.includes(behaviour)) return 'update.rolled-back'
  return UNINSTALLABLE.includes(behaviour) ? 'update.failed' : 'update.refused'
}

/** Nearly all of these get as far as a boot. */
export const mostlyInstalled: fc.Arbitrary<Behaviour> = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom('boots', 'boots', 'boots', ...SOUND) },
  { weight: 1, arbitrary: drawnBehaviour },
)
