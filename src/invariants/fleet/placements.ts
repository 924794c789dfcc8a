// Which units were given to machines, by what the store did. An engine tells only of writes that it had an answer to, and somebody's
// own may tell of none.

import type { EventOf } from '../../history/event.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { registryOf } from './registry-history.ts'

/** Its `id` and `at` are those of the engine's own word, or else of the write. */
export type Placement = Pick<EventOf<'unit.placed'>, 'unit' | 'machine' | 'revision' | 'at' | 'id'>

/** In the store's order. */
export const placementsOf = memoised((view): readonly Placement[] => {
  const told = new Map(eventsOf(view, 'unit.placed').map((event) => [keyOf(event), event]))
  const targets = new Map<string, string>()
  const all: Placement[] = []
  for (const { jobs } of registryOf(view)) {
    for (const { name: unit, part, event } of jobs) {
      if (part !== 'target') continue
      if (event.kind === 'store.deleted') targets.delete(unit)
      else if (targets.get(unit) !== event.value) {
        const { value: machine, revision, at, id } = event
        const written = { unit, machine, revision, at, id }
        targets.set(unit, machine)
        all.push(told.get(keyOf(written)) ?? written)
      }
    }
  }
  return all
})

const keyOf = ({ revision, unit, machine }: Placement): string => `${revision} ${unit} ${machine}`
