// Whether a unit has run properly, or was only active now and then between its failures.

import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { ENDED_WELL } from '../../history/unit-ends.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { isLeaving } from '../history/leaving.ts'
import { memoised } from '../history/memo.ts'
import { Spans } from '../history/spans.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { Reboot, View } from '../history/view.ts'
import { hasItsMetadata } from '../rules/units.ts'
import { isOneshot, jobOf } from '../../fleet/manager/read/ties.ts'
import { type ActiveTime, activeTimesOf } from './active-times.ts'
import { byFleetId, failedOn, fencedOf, offOf, placeByFleetId, placeOf, statesOn } from './by-subject.ts'
import { isOwnEnd } from './copies.ts'
import { goesWithOthers } from './for-another.ts'
import { everyUnitOf, registryDuring } from './registry-history.ts'

/** How long systemd lets a start take, unless the unit file says otherwise (DefaultTimeoutStartSec). */
export const START_MS = 90_000

/** One machine, by its id in the registry, from some time on. */
export interface Stay {
  readonly machine: MachineId
  readonly since: number
}

/**
 * When the unit first ran properly. A daemon that exits by itself counts only if it stayed up longer than a start may take, or
 * than it ever did before such an exit: one in a restart loop is active now and then, also when its machine goes down or the
 * run ends.
 * @param stay absent: anywhere, at any time
 */
export function ranFrom(view: View, unit: Unit, stay?: Stay): number | undefined {
  const { name } = unit
  const counts = (machine: MachineId | undefined, at: number): boolean =>
    stay === undefined || (machine === stay.machine && at >= stay.since)
  const times = (activeTimesOf(view).get(name) ?? []).filter(({ from }) => counts(from.machine, from.at))
  const done = times.find(({ from }) => from.sub === 'exited')
  if (done) return done.from.at
  const ends = isJob(view, unit) ? [...downsOf(view, name).between(0, Infinity)] : []
  const well = ends.find((end) => counts(byFleetId(end, view), end.at) && endedWell(view, end))
  if (well || isOneshot(unit)) return well?.at
  const lasted = ({ from, end }: ActiveTime): number => (end?.at ?? view.endedAt) - from.at
  const longest = (all: Iterable<ActiveTime>): number =>
    [...all].reduce((most, time) => Math.max(most, lasted(time)), 0)
  const alone = new Set(times.filter((time) => endedByItself(view, time) && !wentWithAnother(view, unit, time)))
  const exited = [...alone].filter((time) => hasExited(view, time))
  const [longestAlone, longestExited] = [longest(alone), exited.length === 0 ? -1 : longest(exited)]
  return times.find(
    (time) =>
      lasted(time) >= START_MS || (!alone.has(time) && lasted(time) > (time.end ? longestAlone : longestExited)),
  )?.from.at
}

/** Whether a job has failed by itself during a stay, and not ended well since. One that was killed or stopped half-way has not. */
export function failedLast(view: View, unit: Unit, { machine, since }: Stay): boolean {
  const failed = failedOn(view, placeOf({ unit: unit.name, machine })).lastUntil(Infinity)
  if (failed === undefined || failed.at < since || failed.result === 'signal') return false
  const downs = [...downsOf(view, unit.name).between(since, failed.at + CLOCK_SLACK_MS)]
  const last = downs.findLast((down) => byFleetId(down, view) === machine)
  if (last !== undefined && !isOwnEnd(last)) return false
  return ranFrom(view, unit, { machine, since: failed.at + 1 }) === undefined
}

/** It is meant to end: a oneshot, or what a timer or a path starts. */
export const isJob = (view: View, unit: Unit): boolean => isOneshot(unit) || isTriggered(view, unit)

export const isTriggered = (view: View, { name }: Unit): boolean => triggered(view).has(name)

const triggered = memoised((view) => new Set(everyUnitOf(view).flatMap((unit) => jobOf(unit) ?? [])))

/** As systemd sees it, which knows of the commands that follow and of `SuccessExitStatus=`. */
function endedWell(view: View, down: EventOf<'unit.down'>): boolean {
  if (!isOwnEnd(down)) return false
  const states = statesOn(view, placeByFleetId(down, view))
  const off = offOf(view, byFleetId(down, view) ?? down.machine).firstFrom(down.at)
  for (const state of states.between(down.at, off?.at ?? Infinity)) {
    if (isFailure(state)) return false
    if (state.active === 'inactive') return true
  }
  // a short run may not be shown at all
  return down.how === ENDED_WELL && states.lastUntil(off?.at ?? Infinity)?.active === 'inactive'
}

export const isFailure = ({ active, sub }: EventOf<'unit.state'>): boolean =>
  active === 'failed' || sub === 'auto-restart'

const downsDuring = (view: View, { from, end }: ActiveTime): readonly EventOf<'unit.down'>[] =>
  [...downsOf(view, from.unit).between(from.at, (end?.at ?? Infinity) + CLOCK_SLACK_MS)].filter(
    (down) => byFleetId(down, view) === from.machine,
  )

/** Its watchdog is ending it. One that has to be killed then, as a container's first process, has not ended by itself, yet is as broken. */
export const isEndedByWatchdog = ({ sub }: EventOf<'unit.state'>): boolean => sub === 'stop-watchdog'

const hasExited = (view: View, time: ActiveTime): boolean =>
  (time.end?.kind === 'unit.state' && isEndedByWatchdog(time.end)) || downsDuring(view, time).some(isOwnEnd)

/** systemd has stopped it, as it does with a unit that it is bound to. */
export const wentWithAnother = (view: View, unit: Unit, time: ActiveTime): boolean =>
  goesWithOthers(view, unit) && downsDuring(view, withItsStop(view, time)).some(({ asked }) => asked === true)

/** Its process ends only once its stop is over, however long that takes. */
function withItsStop(view: View, time: ActiveTime): ActiveTime {
  if (time.end?.kind !== 'unit.state') return time
  for (const state of statesOn(view, placeOf(time.from)).between(time.end.at, Infinity)) {
    if (state.active !== 'deactivating') return { ...time, end: state }
  }
  return time
}

const downsOf = timelinesOf('unit.down', ({ unit }) => unit)

/** Whether the unit ended although it was still to run there and its machine neither went down nor lost the store. */
function endedByItself(view: View, time: ActiveTime): boolean {
  const [{ unit, machine, hash, at }, end] = [time.from, time.end]
  if (end?.kind !== 'unit.state') return false
  if ([...fencedOf(view, machine).between(at, end.at)].some(({ units }) => units.includes(unit))) return false
  const isWanted = registryDuring(view, end.at, end.at).every(({ jobs, machines }) => {
    const [job, there] = [jobs.get(unit), machines.get(machine)]
    if (job?.targetState !== 'launched' || job.unit?.hash !== hash) return false
    const { requirements } = job.unit
    // its agent stops it before the engine has taken it away
    if (there !== undefined && !hasItsMetadata(requirements, there.metadata)) return false
    return job.target === machine || requirements.global
  })
  return isWanted && !isTakenDown(view, time, end)
}

/**
 * A machine that reboots or is shut down stops its units, and nobody else wanted that. Not so where the unit's own exit has
 * caused the reboot.
 */
function isTakenDown(view: View, time: ActiveTime, { unit, machine, at }: EventOf<'unit.state'>): boolean {
  const [reboot] = rebootsOn(view).get(machine)?.around(at) ?? []
  if (reboot !== undefined) return reboot.started.orderedBy !== unit || !hasExited(view, time)
  return isLeaving(view, shutdownsOf(view, machine).firstFrom(at), at)
}

const rebootsOn = memoised((view): ReadonlyMap<MachineId | undefined, Spans<Reboot>> => {
  const groups = Map.groupBy(view.reboots, (reboot) => byFleetId(reboot, view))
  const spansOf = (reboots: readonly Reboot[]): Spans<Reboot> =>
    new Spans(
      reboots,
      ({ started }) => started.at,
      ({ ended }) => ended?.at ?? Infinity,
    )
  return new Map([...groups].map(([id, reboots]) => [id, spansOf(reboots)]))
})

const shutdownsOf = timelinesOf('machine.off', (off, view) =>
  off.why === 'shutdown' ? byFleetId(off, view) : undefined,
)
