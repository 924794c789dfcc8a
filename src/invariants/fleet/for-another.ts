// What systemd does to a unit for the sake of another one: stopping a database stops the app that requires it.

import type { Unit } from '../../fleet/unit.ts'
import { heardBy } from '../history/clock-slack.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'
import { tiesOf } from '../rules/ties.ts'
import { statesAt } from './by-subject.ts'
import { everyUnitOf, heardSince, unitOf, versionsDuring } from './registry-history.ts'
import type { Stop } from './stops.ts'

/**
 * Whether systemd stopped it because another unit on the machine went down, or because one came up that cannot run beside it.
 * The one that is ordered later stops first, so the other may follow.
 */
export function isStoppedForAnother(view: View, { unit: name, machine, hash, at }: Stop): boolean {
  const unit = unitOf(view, name, hash)
  if (unit === undefined) return false
  const lagMs = view.tuning.callTimeoutMs
  const near = statesAt(view, machine).between(at - lagMs, at + lagMs + (view.tuning.fleet?.stopTimeoutMs ?? 0))
  const followed = followedBy(view, unit)
  for (const other of near) {
    if (other.unit === name) continue
    const isRunning = other.active === 'active'
    const isUp = isRunning || other.active === 'activating'
    if (isUp && shutsOut(unit, unitOf(view, other.unit, other.hash))) return true
    if (!isRunning && followed.has(other.unit)) return true // as it restarts, what follows it does too
  }
  return followed.size > 0 && wasCalledOff(view, followed, at)
}

/** A unit that had ended shows nothing when it is stopped, and hands the stop on all the same. */
function wasCalledOff(view: View, names: ReadonlySet<string>, at: number): boolean {
  const from = heardSince(view, at - (view.tuning.fleet?.stopTimeoutMs ?? 0))
  return versionsDuring(view, from, heardBy(view, at)).some(
    (version) => version.at >= from && version.jobs.some(({ name, part }) => part !== 'job-state' && names.has(name)),
  )
}

/** Also in turn: a stop is handed on by units that do not run. */
function followedBy(view: View, unit: Unit): ReadonlySet<string> {
  const followed = new Set(tiesOf(unit).follows)
  for (const name of followed) {
    const files = filesByName(view).get(name) ?? []
    for (const next of files.flatMap((file) => tiesOf(file).follows)) followed.add(next)
  }
  return followed
}

const filesByName = memoised((view) => Map.groupBy(everyUnitOf(view), ({ name }) => name))

/** `Conflicts=` in the section for systemd, of either. */
const shutsOut = (one: Unit, other: Unit | undefined): boolean =>
  other !== undefined && (tiesOf(one).rivals.includes(other.name) || tiesOf(other).rivals.includes(one.name))
