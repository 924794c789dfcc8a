// Whether a unit has run properly, or was only active now and then between its failures.

import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { isLeaving } from '../history/leaving.ts'
import { memoised } from '../history/memo.ts'
import { Spans } from '../history/spans.ts'
import type { Reboot, View } from '../history/view.ts'
import { type ActiveTime, activeTimesOf } from './active-times.ts'
import { byFleetId, timelinesOf } from './by-subject.ts'
import { KILLED } from './copies.ts'
import { registryDuring } from './registry-history.ts'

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
export function ranFrom(view: View, { name, options }: Unit, stay?: Stay): number | undefined {
  const counts = (machine: MachineId | undefined, at: number): boolean =>
    stay === undefined || (machine === stay.machine && at >= stay.since)
  const times = (activeTimesOf(view).get(name) ?? []).filter(({ from }) => counts(from.machine, from.at))
  const done = times.find(({ from }) => from.sub === 'exited')
  if (done) return done.from.at
  if (options.some((option) => option.name === 'Type' && option.value === 'oneshot')) {
    const ends = [...downsOf(view, name).between(0, Infinity)]
    return ends.find((end) => end.how === 'exited with 0' && counts(byFleetId(end, view), end.at))?.at
  }
  const lasted = ({ from, end }: ActiveTime): number => (end?.at ?? view.endedAt) - from.at
  const longest = (all: Iterable<ActiveTime>): number =>
    [...all].reduce((most, time) => Math.max(most, lasted(time)), 0)
  const alone = new Set(times.filter((time) => endedByItself(view, time)))
  const exited = [...alone].filter((time) => hasExited(view, time))
  const [longestAlone, longestExited] = [longest(alone), exited.length === 0 ? -1 : longest(exited)]
  return times.find(
    (time) =>
      lasted(time) >= START_MS || (!alone.has(time) && lasted(time) > (time.end ? longestAlone : longestExited)),
  )?.from.at
}

/** Its process ended, and neither a fence nor systemd had ended it. */
const hasExited = (view: View, { from, end }: ActiveTime): boolean =>
  [...downsOf(view, from.unit).between(from.at, (end?.at ?? Infinity) + CLOCK_SLACK_MS)].some(
    (down) => byFleetId(down, view) === from.machine && down.asked !== true && down.how !== KILLED,
  )

const downsOf = timelinesOf('unit.down', ({ unit }) => unit)

/** Whether the unit ended although it was still to run there and its machine did not go down. */
function endedByItself(view: View, { from: { unit, machine, hash }, end }: ActiveTime): boolean {
  if (end?.kind !== 'unit.state') return false
  const isWanted = registryDuring(view, end.at, end.at).every(({ jobs }) => {
    const job = jobs.get(unit)
    const isHere = job?.target === machine || job?.unit?.requirements.global === true
    return isHere && job?.targetState === 'launched' && job.unit?.hash === hash
  })
  return isWanted && !isTakenDown(view, end)
}

/** A machine that reboots or is shut down stops its units, and nobody else wanted that. */
function isTakenDown(view: View, { machine, at }: EventOf<'unit.state'>): boolean {
  const reboots = rebootsOn(view).get(machine)?.around(at)
  return reboots?.next().done === false || isLeaving(view, shutdownsOf(view, machine).firstFrom(at), at)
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
