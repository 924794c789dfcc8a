import type { Catalogue, Group } from '../../updates/rollout/catalogue.ts'
import { clock } from '../history/clock.ts'
import { each, type Invariant } from '../invariant.ts'
import { channelOf, packageOf } from '../rules/catalogue.ts'
import { cataloguesOf } from './releases.ts'

/**
 * Our machines refuse such a release themselves, so no other promise shows that it was offered; a machine without a key would install
 * it. Sources: omacom/omarchy-pkgs #6 (promoted without a signature), pulp/pulp_rpm #2258 (required where some have none already).
 */
export const signedWhereRequired: Invariant = {
  id: 'signed-where-required',
  promise: 'The channel of a group that requires signatures never points at a release without one.',
  nature: 'safety',
  cases: 'catalogue change',
  judge(view) {
    const strict = cataloguesOf(view).flatMap(({ catalogue, event }) =>
      event && catalogue?.groups.some(requiresSignatures) ? [{ catalogue, event }] : [],
    )
    return each(strict, ({ catalogue, event: { revision, at, id } }) => {
      const wrong = unsignedIn(catalogue)
      return wrong === undefined
        ? undefined
        : { says: `Since revision ${revision} at ${clock(at)}, ${wrong}.`, at, events: [id] }
    })
  },
}

const requiresSignatures = ({ policy }: Group): boolean => policy.requireSignature === true

function unsignedIn(catalogue: Catalogue): string | undefined {
  for (const { track, channel } of catalogue.groups.filter(requiresSignatures)) {
    const release = packageOf(catalogue, channelOf(catalogue, channel)?.version ?? '')
    if (release === undefined || release.signature !== undefined) continue
    return `${channel} points at ${release.version}, which has no signature, though the policy of ${track} requires one`
  }
  return undefined
}
