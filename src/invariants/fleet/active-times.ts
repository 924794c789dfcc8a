// When systemd reported each unit as active, per machine. This covers units of every type, also those without a main process,
// and those whose first process exits once the daemon is up.

import type { EventOf, MachineId } from '../../history/event.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { fleetIdOf } from './registry-history.ts'
import type { View } from '../history/view.ts'

export interface ActiveTime {
  readonly from: EventOf<'unit.state'>
  /** What it was called next, or the end of its machine's power; undefined: it was active to the end of the history. */
  readonly end: EventOf<'unit.state'> | EventOf<'machine.off'> | undefined
}

type Mutable<T> = { -readonly [Name in keyof T]: T[Name] }

/** By unit, in the order in which they began. */
export const activeTimesOf = memoised((view: View): ReadonlyMap<string, readonly ActiveTime[]> => {
  const times: ActiveTime[] = []
  const open = new Map<MachineId, Map<string, Mutable<ActiveTime>>>()
  for (const event of eventsAmong(view, 'unit.state', 'machine.off')) {
    if (event.kind === 'machine.off') {
      const id = fleetIdOf(view, event.machine) ?? event.machine
      for (const time of open.get(id)?.values() ?? []) time.end = event
      open.delete(id)
      continue
    }
    const { unit, machine, active } = event
    const here = open.getOrInsertComputed(machine, () => new Map())
    const time = here.get(unit)
    if (active !== 'active') {
      if (time) time.end = event
      here.delete(unit)
    } else if (!time) {
      const begun = { from: event, end: undefined }
      here.set(unit, begun)
      times.push(begun)
    }
  }
  return Map.groupBy(times, ({ from }) => from.unit)
})
