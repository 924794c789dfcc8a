import type { MachineId } from '../../history/event.ts'
import { startOf } from '../../machine/window.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import { channelOf, groupOf } from '../rules/catalogue.ts'
import { isAtOffice } from '../rules/hours.ts'
import { type Policy, UNLIMITED } from '../../updates/rollout/policy.ts'
import { type InstanceVersion, instancesOf, isGrant } from './instances.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { catalogueAt, cataloguesOf } from './releases.ts'
import { theirRate } from './their-rollout-rate.ts'
import type { View } from '../history/view.ts'

/**
 * Counted from the documents in the store, as of the revision of each grant and at the time that it says it was made at. A
 * machine that was not seen for a day is not counted. Source: nebraska, backend/pkg/api/updates.go (enforceRolloutPolicy).
 */
export const rolloutRate: Invariant = {
  id: 'rollout-rate',
  promise: 'No more updates are granted per period, and no more are in progress, than the policy of the group allows.',
  nature: 'safety',
  cases: 'grant',
  judge(view) {
    if (eventsOf(view, 'updates.on-trial').length > 0) return theirRate(view)
    const tracks = new Map<string, Track>()
    let judged = 0
    for (const version of instancesOf(view)) {
      const { instance, previous, event, revision } = version
      const name = (instance ?? previous)?.track
      if (name === undefined) continue
      const track = tracks.getOrInsertComputed(name, () => new Track(longest(view, name)))
      const granted = isGrant(version)
      if (granted) judged++
      const over = instance && granted && excess(view, track, version, instance)
      track.put((instance ?? previous)?.machine ?? '', instance)
      if (!over) continue
      const { why, counted = [] } = over
      const { machine, lastUpdateVersion } = instance
      const at = (instance.grantedAt ?? 0) - startOf(view.startsAt)
      return violated({
        says: `${machine} of ${name} was granted ${lastUpdateVersion} at ${clock(at)}, in revision ${revision}, though ${why}.`,
        at: event.at,
        events: [...counted.flatMap((other) => grantOf(view, other) ?? []), event.id],
      })
    }
    return held(judged)
  },
}

/** The id of the write in which the machine was granted what it has here. */
const grantOf = (view: View, { machine, track, grantedAt }: Instance): string | undefined =>
  instancesOf(view).find(
    ({ instance }) => instance?.machine === machine && instance.track === track && instance.grantedAt === grantedAt,
  )?.event.id

/** The instances of a track whose grants can still count, and who has tried what. */
class Track {
  /** Granted no longer ago than `#longest`, or still at it. */
  readonly granted = new Map<MachineId, Instance>()
  readonly #longest: number
  readonly #triers = new Map<string, Set<MachineId>>()
  readonly #tried = new Map<MachineId, string>()

  constructor(longestMs: number) {
    this.#longest = longestMs
  }

  put(machine: MachineId, instance: Instance | undefined): void {
    this.granted.delete(machine)
    this.#triers.get(this.#tried.get(machine) ?? '')?.delete(machine)
    if (instance === undefined || /^\{.*\}$/s.test(machine)) return // ids in braces are those of tools
    if (instance.grantedAt !== undefined) this.granted.set(machine, instance)
    const { lastUpdateVersion: version, updateInProgress } = instance
    if (version === undefined || updateInProgress) return
    const triers = this.#triers.get(version) ?? new Set()
    this.#triers.set(version, triers.add(machine))
    this.#tried.set(machine, version)
  }

  hasTried(version: string): boolean {
    return (this.#triers.get(version)?.size ?? 0) > 0
  }

  /** The other machines whose grants count at `at`. */
  count(
    machine: MachineId,
    at: number,
    { periodMs, updateTimeoutMs }: Policy,
  ): Record<'recent' | 'inProgress' | 'timedOut', readonly Instance[]> {
    const recent: Instance[] = []
    const inProgress: Instance[] = []
    const timedOut: Instance[] = []
    for (const instance of this.granted.values()) {
      const { machine: other, grantedAt = -Infinity, lastCheckAt, updateInProgress } = instance
      const ageMs = at - grantedAt
      if (ageMs > this.#longest && !updateInProgress) this.granted.delete(other)
      if (other === machine || at - lastCheckAt >= DAY_MS) continue
      if (ageMs < periodMs) recent.push(instance)
      if (updateInProgress && ageMs <= updateTimeoutMs) inProgress.push(instance)
      else if (updateInProgress) timedOut.push(instance)
    }
    return { recent, inProgress, timedOut }
  }
}

const DAY_MS = 24 * 60 * 60_000

/** The longest time for which a grant can count, under any policy that the track ever had. */
function longest(view: View, track: string): number {
  let longestMs = 0
  for (const { catalogue } of cataloguesOf(view)) {
    const policy = catalogue && groupOf(catalogue, track)?.policy
    if (policy) longestMs = Math.max(longestMs, policy.periodMs, policy.updateTimeoutMs)
  }
  return longestMs
}

/** What the policy of that revision did not allow, with the instances as they were before it. */
function excess(
  view: View,
  track: Track,
  { revision, previous }: InstanceVersion,
  { machine, track: name, grantedAt: at = 0 }: Instance,
): { readonly why: string; readonly counted?: readonly Instance[] } | undefined {
  // The policy before this revision: the transaction of a grant may also stop the group for later requests.
  const catalogue = catalogueAt(view, revision - 1)
  const group = catalogue && groupOf(catalogue, name)
  if (!catalogue || !group) return undefined
  const { policy } = group
  if (!policy.updatesEnabled) return { why: 'updates were disabled' }
  if (policy.officeHours && !isAtOffice(policy.timeZone, at)) return { why: 'it was not within office hours' }
  if (policy.maxUpdatesPerPeriod >= UNLIMITED && !policy.safeMode) return undefined
  const target = channelOf(catalogue, group.channel)?.version ?? ''
  // A request may report that the first try failed and be granted the next one: nothing in between is stored.
  const isFirst = policy.safeMode && !track.hasTried(target) && previous?.lastUpdateVersion !== target
  const max = isFirst ? 1 : policy.maxUpdatesPerPeriod
  const limit = isFirst ? 'the limit was 1 until one machine had tried it' : `the limit was ${max}`
  const { recent, inProgress, timedOut } = track.count(machine, at, policy)
  if (recent.length >= max)
    return {
      counted: recent,
      why: `${limit}, and ${recent.length} had been granted within the ${policy.periodMs} ms before`,
    }
  if (inProgress.length >= max)
    return { counted: inProgress, why: `${limit}, and ${inProgress.length} were in progress` }
  if (policy.safeMode && timedOut.length >= max)
    return { counted: timedOut, why: `${limit}, and ${timedOut.length} had run out of time in safe mode` }
  return undefined
}
