import type { Snapshot } from '../../fleet/snapshot.ts'
import { claimsOn, fencedOf, placeOf, registeredAt } from './by-subject.ts'
import { copiesOn } from './copies.ts'
import { goesDown } from './going-down.ts'
import { givenTimeToStop } from './killed-early.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { both, held, type Invariant, violated } from '../invariant.ts'
import { countWhere } from '../history/timeline.ts'
import { timelinesOf } from '../history/timelines.ts'
import { clock } from '../history/clock.ts'
import { behindMs, changesOf, heardSince, unitOf, versionsDuring, versionsSince } from './registry-history.ts'
import type { RegistryVersions } from './registry-version.ts'
import { isSystemdsOwn, restedAt, type Stop, stopsIn } from './stops.ts'
import { type Wanted, wantedOn } from './wanted-on.ts'
import type { View } from '../history/view.ts'

/**
 * fleet once stopped all units whenever it could not reach etcd (coreos/fleet #708). Judged when a machine begins to stop a
 * running unit: it is a violation if the registry wanted the unit there at some time since the machine joined, and ever
 * since. A unit that is not global may also be stopped once its claim is lost. Units that the fence kills do not count, nor those
 * that systemd stops for the sake of another one. One that systemd started for another, though it was only to be loaded, is not
 * to be stopped as long as that one is to run, or runs and cannot be read. For a unit whose own record cannot be read see `unknown-left-alone`.
 */
export const notTakenDown: Invariant = {
  id: 'not-taken-down',
  promise: 'A running unit is stopped only after the registry has said that it is not to run there.',
  nature: 'safety',
  cases: 'stop',
  judge(view) {
    let judged = 0
    for (const stop of stopsIn(view)) {
      const unit = unitOf(view, stop.unit, stop.hash)
      if (unit === undefined || goesDown(view, stop)) continue
      if (!unit.requirements.global && !holdsClaim(view, stop)) continue
      judged++
      if (isSystemdsOwn(view, stop)) continue // first: there may be thousands, and no reason for them is found in the registry
      const known = versionsBetween(view, joinedAt(view, stop), stop.at)
      if (!isWantedThroughout(known, stop) && !isOnCallThroughout(view, stop)) continue
      const says = `${stop.machine} stopped ${stop.unit} at ${clock(stop.at)}, though it was to run there.`
      return violated({ says, at: stop.at, events: [stop.up.id, stop.id] })
    }
    return both(held(judged), () => givenTimeToStop(view))
  },
}

/** Whether the machine still holds the claim that it got last, and has not been fenced since. */
function holdsClaim(view: View, stop: Stop): boolean {
  const { unit, machine, at } = stop
  const claim = claimsOn(view, placeOf(stop)).lastUntil(at)
  if (claim === undefined || fencedOf(view, machine).hasBetween(claim.at, at)) return false
  const until = heardBy(view, at)
  const givenBack = givenBackAfter(view, stop)
  const first = versionsSince(view, claim.revision, until).at(0)
  const changes = changesOf(view, unit)
  const later = changes.slice(
    countWhere(changes, ({ revision }) => revision <= claim.revision),
    countWhere(changes, (version) => version.at <= until),
  )
  return [...(first ? [first] : []), ...later].every(
    ({ revision, snapshot }) => revision >= givenBack || snapshot.claims.get(unit) === machine,
  )
}

/** The revision at which the machine itself deleted the claim after the stop, which is no reason for that. Infinity: it did not. */
function givenBackAfter(view: View, stop: Stop): number {
  const told = unclaimsOn(view, placeOf(stop)).firstFrom(stop.at)
  const version = told && versionsSince(view, told.revision, heardBy(view, stop.at)).at(0)
  if (told === undefined || version?.revision !== told.revision || version.at < stop.at) return Infinity
  return version.snapshot.machines.has(stop.machine) ? told.revision : Infinity // else it may have gone with the session
}

const unclaimsOn = timelinesOf('unit.unclaimed', placeOf)

/** When the machine's fleet joined last before this process was asked for. A start that takes long may outlast a session. */
const joinedAt = (view: View, stop: Stop): number => registeredAt(view, stop.machine, restedAt(view, stop)) ?? 0

/** What was in force when the machine joined, and what has been said since. */
const versionsBetween = (view: View, from: number, until: number): RegistryVersions =>
  versionsDuring(view, from - CLOCK_SLACK_MS, heardBy(view, until))

/**
 * Whether the unit was to run there at some time before the stop, and ever since. Read from the end: the reason for a stop is mostly recent,
 * and the machine may have been up for long.
 */
function isWantedThroughout(known: RegistryVersions, stop: Stop): boolean {
  let isWanted = false
  let isUnwantedLater = false
  let isUncalledLater = false
  let later: Pick<Snapshot, 'jobs' | 'machines'> | undefined
  let wanted: Wanted = 'absent'
  for (const { snapshot, at } of known.backwards()) {
    // most transactions are about the states of units, and change neither
    if (later?.jobs !== snapshot.jobs || later.machines !== snapshot.machines) wanted = wantedOn(snapshot, stop)
    later = snapshot
    if (wanted === 'on call' && isUncalledLater && at <= stop.at) return false
    if (wanted === 'no') isUncalledLater = true
    if (wanted === 'no' || wanted === 'on call') isUnwantedLater = true
    else if (wanted === 'yes' && isUnwantedLater) return false
    else if (wanted === 'yes' && at <= stop.at) isWanted = true
  }
  return isWanted
}

/**
 * Whether it was only to be loaded for as long as it ran, and a unit that was to run may have had it started. A machine that
 * was behind may have started it by what had been said before, and then has to stop it.
 */
function isOnCallThroughout(view: View, stop: Stop): boolean {
  const { up, unit, at } = stop
  const wanted = (snapshot: Snapshot): Wanted => wantedOn(snapshot, stop, (other) => ranUntil(view, other, stop))
  let isOnCall = false
  for (const { snapshot } of versionsDuring(view, up.at, heardBy(view, at))) {
    isOnCall = wanted(snapshot) === 'on call'
    if (!isOnCall) return false
  }
  const before = versionsDuring(view, Math.min(up.at - behindMs(view), heardSince(view, up.at)), up.at)
  if (!isOnCall || before.some(({ snapshot }) => snapshot.jobs.get(unit)?.targetState === 'launched')) return false
  // or it was called, let go and called again, and the machine had heard only of the first
  const words = Array.from(before, ({ snapshot }) => wanted(snapshot))
  return words.lastIndexOf('no') <= words.indexOf('on call')
}

/** It ran on that machine at the stop, or was asked to end just before: systemd stops what needs a unit first. */
const ranUntil = (view: View, unit: string, { machine, at }: Stop): boolean =>
  [...copiesOn(view, unit, machine).around(at, at - CLOCK_SLACK_MS)].some(
    ({ end }) => end === undefined || end.at > at || (end.kind === 'unit.down' && end.asked === true),
  )
