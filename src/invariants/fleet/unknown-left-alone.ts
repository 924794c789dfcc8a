import { desiredOn } from '../../fleet/placement/desired.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import { claimsOn, fencedOf, placeOf } from './by-subject.ts'
import { goesDown } from './going-down.ts'
import { heardBy } from '../history/clock-slack.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { heardSince, registryDuring, registryOf, unitOf, versionsSince } from './registry-history.ts'
import { isSystemdsOwn, restedAt, type Stop, stopsIn } from './stops.ts'
import { wantedOn } from './wanted-on.ts'
import type { Violation } from '../verdict.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'

/**
 * fleet took an unreadable unit for a missing one, and stopped it (coreos/fleet #1169). Judged when a machine begins to stop
 * a unit that it has claimed: since the claim, a readable record must have said that the unit is not to run there. Stops on a
 * machine that goes down do not count, nor do units that the fence kills, or that systemd stops by itself.
 */
export const unknownLeftAlone: Invariant = {
  id: 'unknown-left-alone',
  promise: 'A unit is not stopped because the registry cannot be read: what is unknown is left as it is.',
  nature: 'safety',
  cases: 'unreadable unit',
  judge(view) {
    for (const stop of everUnreadable(view).size === 0 ? [] : stopsIn(view)) {
      const { unit, machine, at } = stop
      if (!everUnreadable(view).has(unit) || isSystemdsOwn(view, stop)) continue
      const since = lastClaim(view, stop)
      if (since === undefined) {
        if (isGlobalLeftUnknown(view, stop)) return violated(stoppedUnknown(stop, []))
        continue
      }
      const known = versionsSince(view, since, heardBy(view, at))
      const last = known.findLast(({ snapshot }) => isUnknown(stop, snapshot))
      if (last === undefined) continue
      if (known.some((version) => version.at <= at && version.snapshot.claims.get(unit) !== machine)) continue
      if (known.some(({ snapshot }) => saysStop(stop, snapshot)) || goesDown(view, stop)) continue
      if (mayHaveHeardLate(view, stop)) continue
      return violated(stoppedUnknown(stop, last.events))
    }
    return held(unreadableIn(view).size)
  },
}

const stoppedUnknown = ({ unit, machine, at, id }: Stop, writes: readonly { readonly id: string }[]): Violation => ({
  says: `${machine} stopped ${unit} at ${clock(at)}, though nobody could read what it was to be.`,
  at,
  events: [id, ...writes.map((write) => write.id)],
})

/** A global unit has no claim: since it was first to run there, each record said so, or could not be read, as the last one. */
function isGlobalLeftUnknown(view: View, stop: Stop): boolean {
  const { unit, hash, machine, up, at } = stop
  if (unitOf(view, unit, hash)?.requirements.global !== true || goesDown(view, stop)) return false
  if (fencedOf(view, machine).hasBetween(up.at, heardBy(view, at))) return false
  const words = registryDuring(view, heardSince(view, restedAt(view, stop)), heardBy(view, at)).map((snapshot) => {
    const job = snapshot.jobs.get(unit)
    return job && isUnreadable(job) && snapshot.machines.has(machine) ? 'unknown' : wantedOn(snapshot, stop)
  })
  const since = words.slice(words.indexOf('yes'))
  return (
    words.includes('yes') && since.at(-1) === 'unknown' && since.every((word) => word === 'yes' || word === 'unknown')
  )
}

/** The units that nobody could read at some time. */
const everUnreadable = memoised((view): ReadonlySet<string> => {
  const names = new Set<string>()
  for (const { jobs, snapshot } of registryOf(view)) {
    for (const { name } of jobs) {
      const job = snapshot.jobs.get(name)
      if (job !== undefined && isUnreadable(job)) names.add(name)
    }
  }
  return names
})

/** The units that a machine had the claim of while nobody could read what they were to be. */
function unreadableIn(view: View): ReadonlySet<string> {
  const names = new Set<string>()
  for (const { jobs, snapshot } of registryOf(view)) {
    for (const { name } of jobs) {
      const [job, machine] = [snapshot.jobs.get(name), snapshot.claims.get(name)]
      if (job !== undefined && machine !== undefined && job.target === machine && isUnreadable(job)) names.add(name)
    }
  }
  return names
}

/** What nobody could read said nothing, whatever anybody made of it. */
const saysStop = (stop: Stop, snapshot: Snapshot): boolean => !isUnknown(stop, snapshot) && !isToRun(stop, snapshot)

/** A machine that is behind gets its claim, and hears only then of what was written before. */
function mayHaveHeardLate(view: View, stop: Stop): boolean {
  const heard = registryDuring(view, heardSince(view, stop.at), stop.at)
  const launched = heard.findIndex((snapshot) => isLaunchedThere(stop, snapshot))
  return launched >= 0 && heard.slice(launched).some((snapshot) => saysStop(stop, snapshot))
}

/** Else the time before the start of this file would excuse every stop. */
function isLaunchedThere({ unit, machine, hash }: Stop, { jobs }: Snapshot): boolean {
  const job = jobs.get(unit)
  return job?.target === machine && job.targetState === 'launched' && job.unit?.hash === hash
}

/** The revision at which the machine got its claim of the file that lies there; undefined: it has none. */
function lastClaim(view: View, stop: Stop): number | undefined {
  const { machine, hash, at } = stop
  const claim = claimsOn(view, placeOf(stop)).lastUntil(at)
  if (claim?.hash !== hash) return undefined
  return fencedOf(view, machine).hasBetween(claim.at, at) ? undefined : claim.revision
}

/** Its target state or its file is there, and cannot be read. */
function isUnknown({ unit, machine }: Stop, snapshot: Snapshot): boolean {
  const job = snapshot.jobs.get(unit)
  return job !== undefined && job.target === machine && isUnreadable(job)
}

const isUnreadable = ({ unit, targetState }: Job): boolean => unit === undefined || targetState === undefined

function isToRun({ unit, machine, hash }: Stop, snapshot: Snapshot): boolean {
  const { units, unknown } = desiredOn(snapshot, machine)
  const wanted = units.get(unit)
  return unknown.includes(unit) || (wanted?.targetState === 'launched' && wanted.unit.hash === hash)
}
