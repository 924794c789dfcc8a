// When the members of the store served, as the store itself tells it: a member that runs, and hears the leader that there is.

import type { EventOf, MachineId } from '../../history/event.ts'
import { eventsAmong, eventsOf } from './kinds.ts'
import { memoised } from './memo.ts'
import { Timeline } from './timeline.ts'
import type { View } from './view.ts'

interface Served {
  readonly from: number
  until: number
}

/**
 * When the etcd member of a machine first served when this boot could be marked good: that it did before and does no more proves
 * nothing. Infinity: it did not. Undefined: the history does not tell of this member.
 */
export function servedFrom(view: View, { machine, source, at }: EventOf<'boot.good'>): number | undefined {
  const began = boots(view).get(source)
  const served = servedBy(view).get(machine)
  if (began === undefined || served === undefined) return undefined
  const { goodAfterMs, callTimeoutMs, electionMs } = view.tuning
  const since = Math.max(began.at, Math.min(began.at + goodAfterMs, at - callTimeoutMs))
  // a leader whose peers have become too slow for a vote counts as none, yet answers until it steps down
  const hasLed =
    eventsOf(view, 'store.leader').findLast((told) => told.at <= at && told.leader !== null)?.leader === machine
  const first = served.firstAfter(hasLed ? Math.max(began.at, since - electionMs) : since)
  return first === undefined ? Infinity : Math.max(since, first.from)
}

const boots = memoised((view) => new Map(eventsOf(view, 'boot.started').map((event) => [event.source, event])))

/** By member, each in the order of time, by when it ended. */
const servedBy = memoised((view): ReadonlyMap<MachineId, Timeline<Served>> => {
  const all = new Map<MachineId, Served[]>()
  const isUp = new Map<MachineId, boolean>()
  const open = new Map<MachineId, Served>()
  let isLed = false
  for (const event of eventsAmong(view, 'store.member', 'store.leader')) {
    if (event.kind === 'store.leader') isLed = event.leader !== null
    else isUp.set(event.machine, event.health === 'up' && event.alone !== true)
    for (const [machine, up] of isUp) {
      const [known, last] = [all.get(machine) ?? [], open.get(machine)]
      all.set(machine, known)
      if (up && isLed && last === undefined) {
        const served = { from: event.at, until: Infinity }
        open.set(machine, served)
        known.push(served)
      } else if (!(up && isLed) && last !== undefined) {
        last.until = event.at
        open.delete(machine)
        if (last.until === last.from) known.pop() // two changes at once
      }
    }
  }
  return new Map([...all].map(([machine, served]) => [machine, new Timeline(served, ({ until }) => until)]))
})
