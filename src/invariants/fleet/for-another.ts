// What systemd does to a unit for the sake of another one: stopping a database stops the app that requires it.

import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { timelinesBy } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { isAmong, ledByOthers, orderedBy, shutsOut, stopsWhenUnneeded } from '../rules/ties.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { offOf, type OfUnit, placeOf, statesAt, statesOn, upsOn } from './by-subject.ts'
import { everyUnitOf, heardSince, unitOf, versionsDuring } from './registry-history.ts'
import { isAtRest } from './shown-units.ts'
import type { Stop } from './stops.ts'

/**
 * Whether systemd stopped it because another unit on the machine went down, or because one came up that cannot run beside it.
 * The one that is ordered later stops first, so the other may follow; and this one may have waited for others in turn.
 */
export function isStoppedForAnother(view: View, { unit: name, machine, hash, at }: Stop): boolean {
  const unit = unitOf(view, name, hash)
  if (unit === undefined) return false
  if (stopsWhenUnneeded(unit)) return true
  if (tiesOf(unit).bound.some((other) => isDown(view, { unit: other, machine }, at))) return true
  const lagMs = view.tuning.callTimeoutMs
  const since = waitedSince(view, machine, name, at)
  if (isLed(view, name) && whoMayOrder(view, { unit: name, machine }, since - lagMs, at + lagMs)) return true
  const near = statesAt(view, machine).between(since - lagMs, at + lagMs + (view.tuning.fleet?.stopTimeoutMs ?? 0))
  const followed = followedBy(view, unit)
  const rivals = rivalsOf(view, unit)
  for (const other of near) {
    if (other.unit === name) continue
    if (rivals.has(other.unit) && shutsOut(unit, unitOf(view, other.unit, other.hash))) return true
    if (other.active !== 'active' && followed.has(other.unit)) return true // as it restarts, what follows it does too
  }
  const silent = new Set([...followed, ...rivals])
  return silent.size > 0 && wasCalledOff(view, silent, since, at)
}

/** At rest, or not there at all. systemd starts a wanted unit though what it is bound to is missing, and then stops it. */
function isDown(view: View, place: OfUnit, at: number): boolean {
  const state = statesOn(view, placeOf(place)).lastUntil(at)
  return state === undefined || isAtRest(state) || offOf(view, place.machine).hasBetween(state.at, at)
}

/** A unit that names this one to `systemctl`, and was at work on its machine. A short run may show only by its process. */
export function whoMayOrder(view: View, { unit, machine }: OfUnit, from: number, until: number): Unit | undefined {
  return everyUnitOf(view).find((other) => {
    if (!isAmong(new Set(orderedBy(other)), unit)) return false
    const place = placeOf({ unit: other.name, machine })
    const states = statesOn(view, place)
    const shown = [states.lastUntil(from), ...states.between(from, until)]
    return shown.some((state) => state && !isAtRest(state)) || upsOn(view, place).hasBetween(from, until)
  })
}

/** Whether systemd may stop it while fleet wants it to run, for the sake of another unit. */
export const goesWithOthers = (view: View, unit: Unit): boolean =>
  tiesOf(unit).follows.length > 0 || isLed(view, unit.name)

/** Those whose stop takes it along, by its own file or by theirs. */
export const stoppedWith = (view: View, unit: Unit): readonly string[] => [
  ...tiesOf(unit).follows,
  ...leadersIn(view).flatMap((other) => (tiesOf(other).leads.includes(unit.name) ? other.name : [])),
]

const leadersIn = memoised((view) => everyUnitOf(view).filter((unit) => tiesOf(unit).leads.length > 0))

export const isLed = (view: View, name: string): boolean => isAmong(ledIn(view), name)

const ledIn = memoised((view) => ledByOthers(everyUnitOf(view)))

/**
 * systemd stops a unit as soon as the start of its rival is ordered. That need never be seen to start: it may wait for others, lack
 * one that it needs, or not meet its conditions.
 */
const rivalsOf = (view: View, unit: Unit): ReadonlySet<string> =>
  new Set([...tiesOf(unit).rivals, ...withRivals(view).flatMap((other) => (shutsOut(unit, other) ? other.name : []))])

const withRivals = memoised((view) => everyUnitOf(view).filter((unit) => tiesOf(unit).rivals.length > 0))

/** Since when other units of the machine had been stopping, one after the other, as the stop of this one began. */
function waitedSince(view: View, machine: MachineId, name: string, at: number): number {
  const ended = stoppingOn(view, machine).between(at - CLOCK_SLACK_MS, at + CLOCK_SLACK_MS)
  const since = Math.min(at, ...Array.from(ended, ({ unit, from }) => (unit === name ? at : from)))
  return since < at - CLOCK_SLACK_MS ? waitedSince(view, machine, name, since) : since
}

interface Stopping {
  readonly unit: string
  readonly machine: MachineId
  readonly from: number
  readonly until: number
}

/** Each time that a unit took to stop, by its machine and by when it was over. */
const stoppingOn = timelinesBy(
  (view) => Map.groupBy(stoppingsIn(view), ({ machine }) => machine),
  ({ until }) => until,
)

function stoppingsIn(view: View): readonly Stopping[] {
  const began = new Map<string, number>()
  const all: Stopping[] = []
  for (const state of eventsOf(view, 'unit.state')) {
    const { unit, machine, active, at } = state
    const from = began.get(placeOf(state))
    if (active === 'deactivating') began.set(placeOf(state), from ?? at)
    else if (from !== undefined) {
      began.delete(placeOf(state))
      all.push({ unit, machine, from, until: at })
    }
  }
  return all
}

/** A unit that had ended shows nothing when it is told to stop, and hands the stop on all the same. */
function wasCalledOff(view: View, names: ReadonlySet<string>, since: number, at: number): boolean {
  const from = heardSince(view, since - (view.tuning.fleet?.stopTimeoutMs ?? 0))
  return versionsDuring(view, from, heardBy(view, at)).some(
    (version) => version.at >= from && version.jobs.some(({ name, part }) => part !== 'job-state' && names.has(name)),
  )
}

/** Also in turn: a unit that hands a stop on may be seen to stop only later. */
function followedBy(view: View, unit: Unit): ReadonlySet<string> {
  const followed = new Set(stoppedWith(view, unit))
  for (const name of followed) {
    const files = filesByName(view).get(name) ?? []
    for (const next of files.flatMap((file) => stoppedWith(view, file))) followed.add(next)
  }
  return followed
}

const filesByName = memoised((view) => Map.groupBy(everyUnitOf(view), ({ name }) => name))
