// The state of the fleet at the end of a history.

import { PREFIX } from '../../fleet/registry/keys.ts'
import { JudgedRegistry } from '../rules/registry.ts'
import { FleetState } from './fleet-state.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { hasFleet } from '../../machine/topology.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { hasQuorum } from '../history/quorum.ts'
import { type Settling, settlingOf, UNSETTLED } from '../history/settling.ts'
import { type Counted, held, undecided } from '../invariant.ts'
import { registryOf } from './registry-history.ts'
import type { View } from '../history/view.ts'

export const fleetAtEnd = memoised((view): FleetState => {
  const { snapshot } = registryOf(view).at(-1) ?? new JudgedRegistry()
  const state = new FleetState(view.topology, { see: ({ key }) => key.startsWith(PREFIX), snapshot })
  for (const event of view.events) state.see(event)
  return state
})

/** Judges what is promised of units in the end: without fleet nothing, and undecided before its time or without a majority. */
export function judgeAtEnd(view: View, judge: (settling: Settling) => Counted): Counted {
  if (!hasFleet(view.topology)) return held(0)
  const settling = settlingOf(view)
  if (settling === undefined) return UNSETTLED
  return hasQuorum(view) ? judge(settling) : undecided('the store has no majority')
}

/** The event since which something has been so of the fleet, without a break, up to the end; undefined: it is not so. */
export function eventSince(
  { topology, events }: View,
  isSo: (state: FleetState, event: Event) => boolean,
): Event | undefined {
  const state = new FleetState(topology)
  let since: Event | undefined
  for (const event of events) {
    if (state.see(event) || event.kind === 'machine.off') since = isSo(state, event) ? (since ?? event) : undefined
  }
  return since
}

/** The machines that are off at the end, and since when. */
export type Gone = ReadonlyMap<MachineId, number>

export function goneAtEnd(view: View): Gone {
  const gone = new Map(
    view.topology.machines.flatMap(({ id, spare }) => (spare === true ? [[id, 0] as [MachineId, number]] : [])),
  )
  for (const event of eventsAmong(view, 'machine.off', 'machine.on')) {
    if (event.kind === 'machine.off') gone.set(event.machine, event.at)
    else gone.delete(event.machine)
  }
  return gone
}
