// A unit that has detached its container is active for systemd, whatever becomes of that.

import type { EventOf } from '../../history/event.ts'
import type { View } from '../history/view.ts'
import { activeTimesOf } from './active-times.ts'
import { failedOn, offOf, placeByFleetId, placeOf, timelinesOf } from './by-subject.ts'
import { START_MS } from './has-run.ts'

const startsOn = timelinesOf('unit.detached', placeByFleetId)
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
  const startsOf = Map.groupBy(startsOn(view, place).between(since, Infinity), ({ container }) => container)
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
