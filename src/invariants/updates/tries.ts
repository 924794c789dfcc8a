// What the server's records say of machines that have tried a release.

import type { Instance } from '../../updates/rollout/instance.ts'

export const isFailure = (instance: Instance, previous: Instance | undefined): boolean =>
  instance.status === 'Error' &&
  previous?.updateInProgress === true &&
  previous.lastUpdateVersion === instance.lastUpdateVersion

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
