// What the server's records say of machines that have tried a release.

import type { Catalogue, Group } from '../../updates/rollout/catalogue.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import type { View } from '../history/view.ts'
import { channelOf } from '../rules/catalogue.ts'
import { entriesAt } from './log-entries.ts'

export const isFailure = (instance: Instance, previous: Instance | undefined): boolean =>
  instance.status === 'Error' &&
  previous?.updateInProgress === true &&
  previous.lastUpdateVersion === instance.lastUpdateVersion

/** In the write of that revision. A check that comes with the report may change the status again, and then only the log tells. */
export const isCountedAsFailed = (view: View, { status, machine }: Instance, revision: number): boolean =>
  status === 'Error' ||
  entriesAt(view, revision).some((entry) => entry.kind === 'update-failed' && entry.machine === machine)

export function othersTried(
  instances: Iterable<Instance | undefined>,
  { machine, track, lastUpdateVersion }: Instance,
): boolean {
  for (const other of instances) {
    if (other === undefined || other.machine === machine || other.track !== track) continue
    if (other.lastUpdateVersion === lastUpdateVersion && !other.updateInProgress) return true
  }
  return false
}

/** A server forgets who was not seen for a day, and does not store each check. */
const SURELY_SEEN_MS = 12 * 60 * 60_000

/**
 * How many of the group may surely update at once: in safe mode one, until a machine has tried what the channel offers.
 * @param instances of the group
 * @param at Unix time in milliseconds
 */
export function limitOf(
  catalogue: Catalogue,
  { policy, channel }: Group,
  instances: Iterable<Instance>,
  at: number,
): number {
  if (!policy.safeMode) return policy.maxUpdatesPerPeriod
  const target = channelOf(catalogue, channel)?.version
  for (const { lastUpdateVersion, updateInProgress, lastCheckAt } of instances) {
    if (lastUpdateVersion === target && !updateInProgress && at - lastCheckAt < SURELY_SEEN_MS)
      return policy.maxUpdatesPerPeriod
  }
  return 1
}
