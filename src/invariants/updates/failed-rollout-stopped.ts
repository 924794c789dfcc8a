import { groupOf } from '../../updates/rollout/catalogue.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { type InstanceVersion, instancesOf } from './instances.ts'
import { catalogueAt, cataloguesOf } from './releases.ts'
import { isFailure, othersTried } from './tries.ts'

interface Failure {
  readonly known: InstanceVersion
  readonly instance: Instance
}

/**
 * `stopped-by-policy` is the other half. Source: banzaicloud/koperator #695 (a count of failures that nobody stored, so that the
 * limit was never reached).
 */
export const failedRolloutStopped: Invariant = {
  id: 'failed-rollout-stopped',
  promise: 'Where the policy says so, a rollout is stopped when the first machine that tries the release fails.',
  nature: 'safety',
  cases: 'first failure',
  judge: (view) =>
    each(firstFailures(view), ({ known, instance: { machine, track, lastUpdateVersion } }) => {
      const { event } = known
      if (isStopped(view, track, known)) return undefined
      return {
        says: `${machine} was the first of ${track} to try ${lastUpdateVersion}, and failed at ${clock(event.at)}; the policy stops the rollout for that, and it went on.`,
        at: event.at,
        events: [event.id],
      }
    }),
}

/** With the failure, or within a call's time after it. */
function isStopped(view: View, track: string, { event, revision }: InstanceVersion): boolean {
  const until = event.at + view.tuning.callTimeoutMs
  return (
    view.endedAt < until ||
    cataloguesOf(view).some(
      ({ catalogue, revision: changed, event: change }) =>
        change !== undefined &&
        changed >= revision &&
        change.at <= until &&
        (catalogue === undefined || groupOf(catalogue, track)?.policy.updatesEnabled !== true),
    )
  )
}

/** Those for which a group is to be stopped that had not been. */
function* firstFailures(view: View): Generator<Failure> {
  const last = new Map<string, Instance | undefined>()
  for (const together of Map.groupBy(instancesOf(view), ({ revision }) => revision).values()) {
    // of several requests in one transaction nobody can tell which came first, so others must not have tried it after that either
    const first = together.flatMap((known) => {
      const { instance, previous, revision } = known
      if (!instance || !isFailure(instance, previous) || !stopsOnFailure(view, instance.track, revision - 1)) return []
      return othersTried(last.values(), instance) ? [] : [{ known, instance }]
    })
    for (const { event, instance } of together) last.set(event.key, instance)
    for (const failure of first) if (!othersTried(last.values(), failure.instance)) yield failure
  }
}

function stopsOnFailure(view: View, track: string, revision: number): boolean {
  const catalogue = catalogueAt(view, revision)
  const policy = catalogue && groupOf(catalogue, track)?.policy
  return policy?.updatesEnabled === true && policy.disableUpdatesOnFailedRollout
}
