// A unit may be at work without a main process, as one that holds an address or has mounted a volume. Then only what two machines
// show of it tells that it is there twice. A part of at-most-one-copy.ts.

import type { EventOf } from '../../history/event.ts'
import { isStarved } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'
import { type ActiveTime, activeTimesOf } from './active-times.ts'
import { pairsOf } from './copies.ts'
import { goesDown } from './going-down.ts'
import { sharesId, unitOf } from './registry-history.ts'

export function activeTwice(view: View): Violation | undefined {
  for (const [unit, times] of activeTimesOf(view)) {
    const singles = times.filter(({ from }) => unitOf(view, unit, from.hash)?.requirements.global === false)
    for (const [first, { up }] of pairsOf(singles.map(({ from, end }) => ({ up: from, end })))) {
      if (first.up.machine === up.machine || !wasSurelyActive(view, first.up, first.end, up.at)) continue
      const says = `${unit} was active on ${toldBy(first.up)} (since ${clock(first.up.at)}), and became so on ${toldBy(up)} too at ${clock(up.at)}.`
      return { says, at: up.at, events: [first.up.id, up.id] }
    }
  }
  return undefined
}

/** A daemon that is down, stands still or leaves does not tell when a unit ends. So the one that told of its start has to tell of that. */
function wasSurelyActive(view: View, from: EventOf<'unit.state'>, end: ActiveTime['end'], at: number): boolean {
  const host = toldBy(from)
  if (end?.kind !== 'unit.state' || end.source !== from.source || end.at <= at + view.tuning.callTimeoutMs) return false
  const isAnother = (daemon: EventOf<'fleet.started'>): boolean =>
    toldBy(daemon) === host && from.at < daemon.at && daemon.at <= end.at
  if (eventsOf(view, 'fleet.started').some(isAnother) || sharesId(view, host) || goesDown(view, end)) return false
  return !stoodStill(view, host, at, end.at) && !isStarved(view, at, end.at)
}
