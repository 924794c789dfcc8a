// A container is none of its unit's processes. It may run on when systemd and fleet take the unit for stopped, and start it elsewhere.

import type { EventOf } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { movesFrom } from '../history/stood-still.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'
import { type Copy, copiesOf, endOf, pairsOf } from './copies.ts'
import { countWhere } from '../history/timeline.ts'

interface Run {
  readonly up: EventOf<'unit.container-up'>
  /** The main process that has started it. */
  readonly copy: Copy
  end?: { readonly at: number }
}

/** So long `docker stop` gives a container. One that ends within that time was on its way out, however busy its engine. */
const GRACE_MS = 10_000

/** The first time that containers of one unit ran on two machines. @param isSingle whether a copy is to be the only one */
export function containerLeft(view: View, isSingle: (copy: Copy) => boolean): Violation | undefined {
  const runs = runsOf(view).filter(({ copy }) => isSingle(copy))
  for (const ofUnit of Map.groupBy(runs, ({ up }) => up.unit).values()) {
    for (const [first, second] of pairsOf(ofUnit)) {
      if (first.up.machine === second.up.machine) continue
      const from = movesFrom(view, [first.up.machine, second.up.machine], second.up.at)
      const until = Math.min(endOf(first), endOf(second))
      if (from >= view.endedAt || until <= from + GRACE_MS) continue
      const left = first.copy.up.at < second.copy.up.at ? first : second
      const both = [first, second].map(({ up }) => `on ${up.machine} (since ${clock(up.at)})`).join(' and ')
      return {
        says: `${left.up.unit} had a container running ${both} at once, until ${clock(Math.min(until, view.endedAt))}. ${whyLeft(view, left)}`,
        at: second.up.at,
        events: [first.up.id, second.up.id],
      }
    }
  }
  return undefined
}

function whyLeft(view: View, { up, copy }: Run): string {
  const { container, machine } = up
  const wasOff = eventsOf(view, 'machine.off').some(
    (off) => off.machine === machine && copy.up.at <= off.at && off.at <= up.at,
  )
  if (wasOff)
    return `Docker started ${container} again when ${machine} booted, as its --restart says: Restart= in the unit leaves that to fleet.`
  const how = copy.end?.kind === 'unit.down' ? ` (${copy.end.how})` : ''
  return `On ${machine}, ${container} outlived the command that had started it${how}: an ExecStopPost= with docker rm -f ends it however the unit stops.`
}

/** In the order in which they came up. */
function runsOf(view: View): readonly Run[] {
  if (eventsOf(view, 'unit.container-up').length === 0) return []
  const copies = Map.groupBy(copiesOf(view), ({ unit, machine }) => `${unit} ${machine}`)
  const runs: Run[] = []
  const running = new Map<string, Map<string, Run>>()
  for (const event of eventsAmong(view, 'unit.container-up', 'unit.container-down', 'machine.off')) {
    const here = running.get(event.machine) ?? new Map<string, Run>()
    running.set(event.machine, here)
    if (event.kind === 'unit.container-up') {
      const its = copies.get(`${event.unit} ${event.machine}`) ?? []
      const copy = its[countWhere(its, ({ up }) => up.at <= event.at) - 1]
      if (!copy) continue
      const run = { up: event, copy }
      runs.push(run)
      here.set(event.containerId, run)
      continue
    }
    for (const id of event.kind === 'machine.off' ? here.keys() : [event.containerId]) {
      const run = here.get(id)
      if (run) run.end = event
      here.delete(id)
    }
  }
  return runs
}
