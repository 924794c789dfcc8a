import type { EventOf } from '../../history/event.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { both, type Counted, each, held, type Invariant, violated } from '../invariant.ts'
import { type InstanceVersion, instancesOf } from './instances.ts'
import { entriesAt } from './log-entries.ts'

/** Source: eclipse-hawkbit/hawkbit #735 (a rollout was done as soon as it was made, while its one device was off). */
export const finishedMeansAll: Invariant = {
  id: 'finished-means-all',
  promise: 'A rollout is called finished only once every machine of its group runs the release.',
  nature: 'safety',
  cases: 'finished rollout',
  judge: (view) => both(notTooSoon(view), () => calledFinished(view)),
}

const notTooSoon = (view: View): Counted =>
  each(eventsOf(view, 'rollout.finished'), (finished) => {
    const { track, version, at, id } = finished
    const behind = behindAt(view, finished)
    if (behind?.instance === undefined) return undefined
    const { machine, version: runs } = behind.instance
    return {
      says: `The rollout of ${version} to ${track} was called finished at ${clock(at)}, and ${machine} ran ${runs}.`,
      at,
      events: [behind.event.id, id],
    }
  })

/** The other half: whoever waits for the end of a rollout is told of it, together with the last success. */
function calledFinished(view: View): Counted {
  const tracks = new Map<string, Map<string, Instance>>()
  for (const [revision, written] of Map.groupBy(instancesOf(view), (known) => known.revision)) {
    for (const { event, instance, previous } of written) {
      const track = (instance ?? previous)?.track ?? ''
      const known = tracks.getOrInsertComputed(track, () => new Map())
      if (instance) known.set(event.key, instance)
      else known.delete(event.key)
    }
    const [last, ...others] = written
    if (!last?.instance || others.length > 0) continue
    const { track, version, lastCheckAt } = last.instance
    const isDone = (one: Instance) =>
      lastCheckAt - one.lastCheckAt >= DAY_MS ||
      (!one.updateInProgress && one.version === version && one.lastUpdateVersion === version)
    const logged = entriesAt(view, revision).map(({ kind }) => kind)
    if (!logged.includes('update-succeeded') || logged.includes('rollout-finished')) continue
    if (!isSuccess(last, track, version) || !holdsOfAll(tracks.get(track)?.values() ?? [], isDone)) continue
    const says = `Every machine of ${track} had updated to ${version} at ${clock(last.event.at)}, and the rollout was not called finished.`
    return violated({ says, at: last.event.at, events: [last.event.id] })
  }
  return held(0)
}

/** Without a copy of them: a large group is looked at with each success. */
function holdsOfAll(instances: Iterable<Instance>, isSo: (one: Instance) => boolean): boolean {
  for (const one of instances) if (!isSo(one)) return false
  return true
}

const DAY_MS = 24 * 60 * 60_000

/**
 * A machine that the server knew, and that did not run the version at any moment while it may have counted. Who was not seen
 * for a day does not count, nor do ids in braces, which are those of tools. In containers what the store has is seen a moment
 * after the server says what it made of it.
 */
function behindAt(view: View, { track, version, at }: EventOf<'rollout.finished'>): InstanceVersion | undefined {
  const { callTimeoutMs } = view.tuning
  // a server that does not hear what became of its write says it late: it had counted when it stored the last success
  const success = instancesOf(view).findLast((known) => known.event.at <= at && isSuccess(known, track, version))
  const countedFrom = Math.min(at - callTimeoutMs, success?.event.at ?? at)
  const last = new Map<string, InstanceVersion>()
  for (const known of instancesOf(view)) {
    const { event, instance, previous } = known
    if (event.at > at + callTimeoutMs) break
    const { key } = event
    if ((instance ?? previous)?.track !== track) continue
    if (event.at > at && instance?.version !== version) continue
    const before = last.get(key)
    const isNews = event.at >= countedFrom
    // it is new, or it ran the version until just now: then it was not behind when all were counted
    if (isNews && (before === undefined || before.instance?.version === version)) continue
    last.set(key, known)
  }
  return [...last.values()].find(
    ({ instance, event }) =>
      instance !== undefined &&
      instance.version !== version &&
      at - event.at < DAY_MS / 2 &&
      !/^\{.*\}$/s.test(instance.machine),
  )
}

const isSuccess = ({ instance, previous }: InstanceVersion, track: string, version: string): boolean =>
  instance?.track === track &&
  instance.version === version &&
  instance.status === 'Complete' &&
  previous?.updateInProgress === true
