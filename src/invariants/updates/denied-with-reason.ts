import type { Event, EventOf } from '../../history/event.ts'
import { startOf } from '../../machine/window.ts'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import type { Catalogue, Group } from '../../updates/rollout/catalogue.ts'
import type { Instance } from '../../updates/rollout/instance.ts'
import type { Policy } from '../../updates/rollout/policy.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, hasSlots } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { channelOf, FRESH, groupOf } from '../rules/catalogue.ts'
import { isAtOffice } from '../rules/hours.ts'
import { instancesOf } from './instances.ts'
import { nextOf } from './release-due.ts'
import { cataloguesOf, newer } from './releases.ts'
import { limitOf } from './tries.ts'

interface Denial {
  readonly checked: EventOf<'update.checked'>
  /** Until when the reason held, in milliseconds since the run began. */
  readonly heldUntil: number
}

/**
 * `rollout-rate` is the other half: that no more are granted. Counted from the store's documents, and only where none of them
 * had changed for a call's time, so that it is plain what the server went by. A machine that stood still tells of an old answer.
 */
export const deniedWithReason: Invariant = {
  id: 'denied-with-reason',
  promise: 'A machine is held back by the policy of its group only while that says so.',
  nature: 'safety',
  cases: 'denial',
  judge: (view) =>
    each(denialsOf(view), ({ checked: { machine, track, why, at, id }, heldUntil }) => {
      const askedAt = at - view.tuning.callTimeoutMs
      if (askedAt <= heldUntil || stoodStill(view, machine, askedAt, at)) return undefined
      const since = heldUntil === -Infinity ? 'that did not hold' : `that had held only until ${clock(heldUntil)}`
      return {
        says: `${machine} of ${track} was denied its update at ${clock(at)} for ${why}, and ${since}.`,
        at,
        events: [id],
      }
    }),
}

/** What is stored of one track's machines, as far as limits go by it. */
class Standing {
  readonly instances = new Map<string, Instance>()
  changedAt = -Infinity
  /** When the status of each machine changed last, Unix time in milliseconds. */
  readonly movedAt = new Map<string, number>()
  /** By reason and limit, for as long as nothing changes. */
  readonly heldUntil = new Map<string, number>()

  changed(at: number): void {
    this.changedAt = at
    this.heldUntil.clear()
  }
}

function* denialsOf(view: View): Generator<Denial> {
  if (!hasSlots(view)) return
  const startsAt = startOf(view.startsAt)
  const instances = new Map<Event, ReturnType<typeof instancesOf>[number]>(
    instancesOf(view).map((one) => [one.event, one]),
  )
  const catalogues = new Map<Event | undefined, Catalogue | undefined>(
    cataloguesOf(view).map(({ event, catalogue }) => [event, catalogue]),
  )
  const standings = new Map<string, Standing>()
  const standingOf = (track: string): Standing => standings.getOrInsertComputed(track, () => new Standing())
  let catalogue: Catalogue | undefined = FRESH
  let offeredAt = -Infinity
  for (const event of eventsAmong(view, 'store.put', 'store.deleted', 'update.checked')) {
    if (event.kind === 'update.checked') {
      const { track, result, at } = event
      const [standing, group] = [standingOf(track), catalogue && groupOf(catalogue, track)]
      const settled = at - 2 * view.tuning.callTimeoutMs
      if (result !== 'denied' || !catalogue || !group || Math.max(offeredAt, standing.changedAt) > settled) continue
      const heldUntil = reasonHeldUntil(event, {
        catalogue,
        group,
        standing,
        from: startsAt + settled,
        until: startsAt + at,
      })
      if (heldUntil !== undefined) yield { checked: event, heldUntil: heldUntil - startsAt }
    } else if (catalogues.has(event)) {
      catalogue = catalogues.get(event)
      offeredAt = event.at
      for (const standing of standings.values()) standing.changed(event.at)
    } else {
      const { instance, previous } = instances.get(event) ?? {}
      for (const one of [previous, instance]) if (one) note(standingOf(one.track), one, one === instance, event.at)
      if (instance && instance.status !== previous?.status)
        standingOf(instance.track).movedAt.set(instance.machine, startsAt + event.at)
    }
  }
}

function note(standing: Standing, instance: Instance, isThere: boolean, at: number): void {
  const { machine, grantedAt, updateInProgress } = instance
  const before = standing.instances.get(machine)
  if (isThere) standing.instances.set(machine, instance)
  else return
  if (before?.grantedAt !== grantedAt || before?.updateInProgress !== updateInProgress) standing.changed(at)
}

/** What the server went by, at some time between two instants of Unix time. */
interface Ground {
  readonly catalogue: Catalogue
  readonly group: Group
  readonly standing: Standing
  readonly from: number
  readonly until: number
}

/** Unix time in milliseconds; undefined: the denial is not judged here. */
function reasonHeldUntil({ machine, why = '' }: EventOf<'update.checked'>, ground: Ground): number | undefined {
  const { catalogue, group, standing, from, until } = ground
  const { policy } = group
  if (why === APP_STATUS.updateInProgress) return inProgressUntil(machine, ground)
  if (why === 'error-updatesDisabled') {
    const isShut = policy.officeHours && [from, until].some((at) => !isAtOffice(policy.timeZone, at))
    return !policy.updatesEnabled || isShut ? Infinity : -Infinity
  }
  const max = limitOf(catalogue, group, standing.instances.values(), until)
  const key = `${why} ${max}`
  const heldUntil = standing.heldUntil.get(key) ?? untilWhen(why, policy, max, [...standing.instances.values()])
  if (heldUntil !== undefined) standing.heldUntil.set(key, heldUntil)
  return heldUntil
}

/** A grant runs out of time. Else a machine of which the server believes the wrong thing would get nothing for as long as its boot lasts. */
function inProgressUntil(machine: string, ground: Ground): number | undefined {
  if (isToBeReplaced(machine, ground)) return -Infinity
  const grantedAt = ground.standing.instances.get(machine)?.grantedAt
  return grantedAt === undefined ? undefined : grantedAt + ground.group.policy.updateTimeoutMs
}

/**
 * It only waits for its reboot, a newer release is out, and the policy has room for one more. The one that it has may be what the newer
 * one mends. Source: flatcar #565.
 */
function isToBeReplaced(machine: string, ground: Ground): boolean {
  const { catalogue, group, standing, from } = ground
  const [instance, target] = [standing.instances.get(machine), channelOf(catalogue, group.channel)?.version]
  if (instance?.status !== 'Installed' || !target || (standing.movedAt.get(machine) ?? Infinity) > from) return false
  const next = nextOf({ catalogue, group, target }, instance.version)
  if (next === undefined || next === instance.fellBackFrom) return false
  return newer(next, instance.lastUpdateVersion ?? next) && hasRoomFor(machine, ground)
}

/** Its own place in the rollout it takes along, but its grant still counts for the period. */
function hasRoomFor(machine: string, { catalogue, group, standing, from, until }: Ground): boolean {
  const { updatesEnabled, officeHours, periodMs } = group.policy
  if (!updatesEnabled || officeHours) return false
  const all = [...standing.instances.values()]
  const max = limitOf(catalogue, group, all, until)
  const open = all.filter((other) => other.updateInProgress && other.machine !== machine)
  return open.length < max && nthLast(max, all, periodMs) < from
}

/** Until when a limit holds if nothing changes; undefined: this reason is none. */
function untilWhen(why: string, policy: Policy, max: number, instances: readonly Instance[]): number | undefined {
  const open = instances.filter(({ updateInProgress }) => updateInProgress)
  switch (why) {
    case 'error-maxUpdatesPerPeriodLimitReached':
      return nthLast(max, instances, policy.periodMs)
    case 'error-maxConcurrentUpdatesLimitReached':
      return nthLast(max, open, policy.updateTimeoutMs)
    case 'error-maxTimedOutUpdatesLimitReached':
      return policy.safeMode && open.length >= max ? Infinity : -Infinity
    default:
      return undefined
  }
}

/** When the grant that makes up the limit ceases to count. */
function nthLast(max: number, instances: readonly Instance[], countsForMs: number): number {
  const granted = instances.flatMap(({ grantedAt }) => (grantedAt === undefined ? [] : [grantedAt]))
  const last = granted.toSorted((a, b) => b - a)[max - 1]
  return last === undefined ? -Infinity : last + countsForMs
}
