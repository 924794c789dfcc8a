import type { EventOf } from '../../history/event.ts'
import { startOf } from '../../machine/window.ts'
import { CATALOGUE_KEY } from '../../updates/server/keys.ts'
import { each, type Invariant } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { groupOf } from '../rules/catalogue.ts'
import { type InstanceVersion, instancesOf } from './instances.ts'
import { catalogueAt, cataloguesOf } from './releases.ts'
import { isCountedAsFailed, isFailure, limitOf, othersTried } from './tries.ts'
import type { View } from '../history/view.ts'

/** Source: coreroller #6 (a group was disabled after failures although its safe mode was off). */
export const stoppedByPolicy: Invariant = {
  id: 'stopped-by-policy',
  promise: 'The update server stops a rollout only where the policy of the group says so.',
  nature: 'safety',
  cases: 'stopped rollout',
  judge(view) {
    return each(eventsOf(view, 'rollout.stopped'), (event) => {
      const { policy, revision = 0 } = stopOf(view, event) ?? {}
      if (policy === undefined && view.writes.some(({ key }) => key === CATALOGUE_KEY)) {
        const says = `The server said at ${clock(event.at)} that it had disabled the updates of ${event.track} (${event.why}), and the store has no such stop.`
        return { says, at: event.at, events: [event.id] }
      }
      if (policy === undefined || (policy.safeMode && ranOutOfTime(view, event, revision))) return undefined
      const allows = policy.disableUpdatesOnFailedRollout
        ? noFirstFailure(view, event, revision)
        : 'its policy lets a failed rollout go on'
      if (allows === undefined) return undefined
      const safe = policy.safeMode
        ? 'fewer machines had run out of time than may update at once'
        : 'the group is not in safe mode'
      return {
        says: `The server disabled the updates of ${event.track} at ${clock(event.at)} (${event.why}), though ${safe}, and ${allows}.`,
        at: event.at,
        events: [event.id],
      }
    })
  },
}

/** As many as may update at once, by the records just before the stop or just after. A server that keeps none is believed. */
function ranOutOfTime(view: View, { track, at }: EventOf<'rollout.stopped'>, revision: number): boolean {
  const catalogue = catalogueAt(view, revision - 1)
  const group = catalogue && groupOf(catalogue, track)
  if (!catalogue || !group) return true
  const now = startOf(view.startsAt) + at + CLOCK_SLACK_MS
  return [revision - 1, revision].some((asOf) => {
    const records = instancesOf(view).filter((known) => known.revision <= asOf)
    const instances = [...new Map(records.map(({ event, instance }) => [event.key, instance])).values()].flatMap(
      (instance) => (instance?.track === track ? instance : []),
    )
    const late = instances.filter(
      ({ updateInProgress, grantedAt = -Infinity }) =>
        updateInProgress && now - grantedAt > group.policy.updateTimeoutMs,
    )
    return records.length === 0 || late.length >= limitOf(catalogue, group, instances, now)
  })
}

/** As half a sentence; undefined: the first machine to try a release may have failed. A server that keeps no records is believed. */
function noFirstFailure(view: View, stopped: EventOf<'rollout.stopped'>, revision: number): string | undefined {
  if (failedAfterOthers(view, stopped, revision)) return 'other machines had tried the release before'
  const records = instancesOf(view).filter((known) => known.revision <= revision)
  const hasFailed = ({ instance, revision: written }: InstanceVersion): boolean =>
    instance?.track === stopped.track && isCountedAsFailed(view, instance, written)
  return records.length === 0 || records.some(hasFailed) ? undefined : 'no update had failed'
}

/** Machines failed as the group was stopped, or within a call before, and none of them was the first to try its release. */
function failedAfterOthers(view: View, { track, at }: EventOf<'rollout.stopped'>, revision: number): boolean {
  const until = instancesOf(view).filter((known) => known.revision <= revision)
  const together = until.filter(
    (known) => known.revision === revision || known.event.at >= at - view.tuning.callTimeoutMs,
  )
  const others = new Map(until.map(({ event, instance }) => [event.key, instance]))
  for (const { event } of together) others.delete(event.key)
  const failed = together.flatMap(({ instance, previous }) =>
    instance?.track === track && isFailure(instance, previous) ? [instance] : [],
  )
  return failed.length > 0 && failed.every((instance) => othersTried(others.values(), instance))
}

/**
 * When the server stopped the group, and its policy until then; undefined: the history does not show it. An operator may pause it
 * too: a stop that was stored together with the record of a machine is sure to be a server's.
 */
function stopOf(view: View, { track, at }: EventOf<'rollout.stopped'>) {
  const versions = cataloguesOf(view)
  const policyOf = (index: number) => {
    const catalogue = versions[index]?.catalogue
    return catalogue && groupOf(catalogue, track)?.policy
  }
  const stops = versions.flatMap(({ event, revision }, index) => {
    // the server says it once the store has it; the store's own word may come a moment later
    if ((event?.at ?? 0) > at + view.tuning.callTimeoutMs) return []
    const policy = policyOf(index - 1)
    return policy?.updatesEnabled === true && policyOf(index)?.updatesEnabled === false ? [{ policy, revision }] : []
  })
  const byServer = new Set(instancesOf(view).map(({ revision }) => revision))
  return stops.findLast(({ revision }) => byServer.has(revision)) ?? stops.at(-1)
}
