// The versions that people speak of: what a step may name, and the few that drawn schedules share, so that what is promoted or
// withdrawn is mostly something that was published.

import fc from 'fast-check'
import { z } from 'zod'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import { isVersion } from '../updates/version.ts'

export const versionSchema = z
  .string()
  .max(100)
  .refine(isVersion, 'a semantic version, such as 1.1.0')
  .describe('The version of the release')

/** A channel of the update server, or the track of a group of machines. */
export const channelSchema = z.string().max(100).regex(/^\S+$/, 'a channel: 1 to 100 characters, none of them a space')

/** Releases of drawn schedules, the oldest first; machines are delivered with 1.0.0. As text the third comes before the second. */
export const LADDER = ['1.1.0', '1.9.0', '1.10.0', '1.11.0', '2.0.0', '10.0.0'] as const

/** The rung above those that were published, unless a schedule that left one out has it already. */
export function nextVersion(published: readonly string[]): string | undefined {
  const next = LADDER[new Set(published).size]
  return next !== undefined && published.includes(next) ? undefined : next
}

/** Mostly the first ones: not every schedule publishes many. */
export const drawnVersion: fc.Arbitrary<string> = fc.oneof(
  { weight: 3, arbitrary: fc.constant(LADDER[0]) },
  { weight: 2, arbitrary: fc.constant(LADDER[1]) },
  { weight: 1, arbitrary: fc.constantFrom(...LADDER.slice(2, 4)) },
)

/** A channel of one's own, outside of the order of promotion. Whoever goes by how names begin takes it for another one. */
export const OWN_CHANNEL = 'alpha-eu'

export const drawnChannel: fc.Arbitrary<string> = fc.oneof(
  { weight: 9, arbitrary: fc.constantFrom(...CHANNEL_ORDER) },
  { weight: 1, arbitrary: fc.constant(OWN_CHANNEL) },
)
