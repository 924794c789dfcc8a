import type { EventOf } from '../../history/event.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { groupAsked, groupOf } from '../rules/catalogue.ts'
import type { Violation } from '../verdict.ts'
import { type InstanceVersion, instancesOf } from './instances.ts'
import { catalogueAt, cataloguesOf, type CatalogueVersion } from './releases.ts'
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
    both(
      each(firstFailures(view), (failure) => wentOn(view, failure)),
      () => each(deniedForTime(view), (denial) => neverStopped(view, denial)),
    ),
}

function wentOn(
  view: View,
  { known, instance: { machine, track, lastUpdateVersion } }: Failure,
): Violation | undefined {
  const { at, id } = known.event
  if (isStopped(view, track, known)) return undefined
  const says = `${machine} was the first of ${track} to try ${lastUpdateVersion}, and failed at ${clock(at)}; the policy stops the rollout for that, and it went on.`
  return { says, at, events: [id] }
}

/** Of a server that keeps its catalogue elsewhere nobody knows whether it has stopped. */
const deniedForTime = (view: View): readonly EventOf<'update.checked'>[] =>
  eventsOf(view, 'updates.told').length > 0
    ? []
    : eventsOf(view, 'update.checked').filter(({ why }) => why === 'error-maxTimedOutUpdatesLimitReached')

/** Otherwise the rollout goes on by itself once a late machine reports, and no operator has looked at it. */
function neverStopped(view: View, { machine, track, at, id }: EventOf<'update.checked'>): Violation | undefined {
  const until = heardBy(view, at)
  const isOff = ({ catalogue, event }: CatalogueVersion): boolean =>
    (event?.at ?? 0) <= until &&
    (catalogue === undefined || groupAsked(catalogue, track)?.policy.updatesEnabled === false)
  if (view.endedAt < until || cataloguesOf(view).some(isOff)) return undefined
  const says = `${machine} was told at ${clock(at)} that too many machines of ${track} had run out of time; safe mode stops the rollout for that, and it was not stopped.`
  return { says, at, events: [id] }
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
  if (!instancesOf(view).some(({ instance, previous }) => instance && isFailure(instance, previous))) return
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
