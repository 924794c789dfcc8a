// The containers that the main processes of units have started, each time from its start to its end.

import type { EventOf } from '../../history/event.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { countWhere } from '../history/timeline.ts'
import { type Copy, copiesOf } from './copies.ts'

export interface ContainerRun {
  readonly up: EventOf<'unit.container-up'>
  /** The main process that has started it. */
  readonly copy: Copy
  end?: { readonly at: number }
}

/** In the order in which they came up. */
export const containerRunsOf = memoised((view): readonly ContainerRun[] => {
  if (eventsOf(view, 'unit.container-up').length === 0) return []
  const copies = Map.groupBy(copiesOf(view), ({ unit, machine }) => `${unit} ${machine}`)
  const runs: ContainerRun[] = []
  const running = new Map<string, Map<string, ContainerRun>>()
  for (const event of eventsAmong(view, 'unit.container-up', 'unit.container-down', 'machine.off')) {
    const here = running.getOrInsertComputed(event.machine, () => new Map())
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
})
