// A unit that has detached its container is active for systemd, whatever becomes of that.

import { Settings } from '../../fleet/manager/read/settings.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { activeTimesOf } from './active-times.ts'
import { failedOn, offOf, placeByFleetId, placeOf, statesOn, upsOn } from './by-subject.ts'
import { START_MS } from './has-run.ts'

export const detachedOn = timelinesOf('unit.detached', placeByFleetId)
const endsOn = timelinesOf('unit.detached-ended', placeByFleetId)

/**
 * One that has ended with 0 was a job, or is there for its volumes.
 * @param active the unit's last state on a machine
 * @returns half a sentence; undefined: no container of its last start has failed, or each runs again and has outlasted its failures
 */
export function lostContainer(view: View, active: EventOf<'unit.state'>): string | undefined {
  const place = placeOf(active)
  if (endsOn(view, place).lastUntil(Infinity) === undefined) return undefined
  const since = lastStartAfter(view, active)
  const failures = [...endsOn(view, place).between(since + 1, Infinity)].filter(({ code }) => code !== 0)
  const startsOf = Map.groupBy(detachedOn(view, place).between(since, Infinity), ({ container }) => container)
  const lost = failures.findLast(({ container, at }) => {
    const starts = startsOf.get(container) ?? []
    const [began, last] = [starts.findLast((start) => start.at <= at), starts.at(-1)]
    if (began === undefined || last === undefined) return false
    const lasted = at - began.at
    return last === began || (lasted < START_MS && view.endedAt - last.at <= lasted)
  })
  return (
    lost &&
    `is active on ${active.machine} without its container: ${lost.container} exited with ${lost.code}, which systemd does not see of a detached one`
  )
}

/**
 * All that the unit ever had running was a container, which went down with its machine, and its last start has brought none up: the name was
 * taken, and a script or a `-` let that pass. Nobody tells of one that its engine brings back, so `--restart` is taken at its word.
 * @returns half a sentence; undefined: it is not so
 */
export function containerLeftDown(view: View, unit: Unit, active: EventOf<'unit.state'>): string | undefined {
  const { machine, sub, hash } = active
  const place = placeOf(active)
  const [last, off] = [detachedOn(view, place).lastUntil(Infinity), offOf(view, machine).lastUntil(Infinity)]
  if (sub !== 'exited' || last === undefined || off === undefined || last.at > off.at) return undefined
  const hasEnded = [...endsOn(view, place).between(last.at, Infinity)].some(
    ({ container }) => container === last.container,
  )
  const isOfThisFile = statesOn(view, place).lastUntil(last.at)?.hash === hash
  if (hasEnded || !isOfThisFile || unit.options.some(({ value }) => RESTARTS.test(value))) return undefined
  return `is active on ${machine} without its container: ${last.container} went down with the machine, and was not started again`
}

const RESTARTS = /--restart[= ]+["']?(?!no\b)/

/**
 * A oneshot that is over once it has detached its container, and whose own `ExecStop=` then ends that.
 * @param rests the unit's last state on a machine
 * @returns half a sentence; undefined: it is not so
 */
export function containerStoppedAtOnce(
  view: View,
  { options }: Unit,
  rests: EventOf<'unit.state'>,
): string | undefined {
  const place = placeOf(rests)
  const [last, up] = [detachedOn(view, place).lastUntil(Infinity), upsOn(view, place).lastUntil(Infinity)]
  if (last === undefined || up === undefined || last.at < up.at || up.hash !== rests.hash) return undefined
  const settings = new Settings(options)
  // behind a shell it may have done its work with the container
  const isOnlyStart = /^\S*docker (?:run|start) /.test(settings.list('Service', 'ExecStart').at(-1) ?? '')
  const stops = settings.list('Service', 'ExecStop').some((command) => /docker (?:stop|kill|rm) /.test(command))
  if (!isOnlyStart || !stops || settings.flag('Service', 'RemainAfterExit') === true) return undefined
  return `has stopped its container ${last.container} on ${rests.machine}: without RemainAfterExit=yes, ExecStop= is run as soon as that is detached`
}

/** When the unit had last ended or failed there, or its machine had. */
function lastStartAfter(view: View, active: EventOf<'unit.state'>): number {
  const { unit, machine } = active
  const before = activeTimesOf(view)
    .get(unit)
    ?.findLast(({ from, end }) => from.machine === machine && end !== undefined)
  const ends = [
    before?.end,
    failedOn(view, placeOf(active)).lastUntil(Infinity),
    offOf(view, machine).lastUntil(Infinity),
  ]
  return Math.max(...ends.map((end) => end?.at ?? -1))
}
