// Each judge and goal of one's own has a view to itself. Where types are not checked, `reverse`, `sort` and `shift` are at hand, and
// would change the history for everybody who comes after.

import { type View, viewOf } from '../../invariants/history/view.ts'

/** Read anew from a copy of the history, so that its parts are the same objects wherever they stand. */
export function ownView({ topology, tuning, startsAt, events, expected }: View): View {
  return viewOf(copyOf({ topology, tuning, startsAt }), copyOf(events), expected)
}

/** Of what JSON can hold. `structuredClone` takes several times as long. */
function copyOf<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(copyOf) as T
  const copy = { ...value }
  for (const name in copy) if (typeof copy[name] === 'object') copy[name] = copyOf(copy[name])
  return copy
}
