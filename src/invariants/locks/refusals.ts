import type { EventOf } from '../../history/event.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'

type Busy = EventOf<'lock.busy'>

/**
 * The daemon's last refusal, if this one says the same: then it has asked again, and was not told of a change by a watch. Never of a
 * server, which may be at several requests of one machine at once.
 */
export const repeatedBy = (view: View, busy: Busy): Busy | undefined => repeated(view).get(busy)

const repeated = memoised((view): ReadonlyMap<Busy, Busy> => {
  const all = new Map<Busy, Busy>()
  const last = new Map<string, Busy>()
  for (const busy of eventsOf(view, 'lock.busy')) {
    if (toldBy(busy) !== busy.by) continue
    const before = last.get(busy.source)
    if (before?.group === busy.group && before.holders.join() === busy.holders.join()) all.set(busy, before)
    last.set(busy.source, busy)
  }
  return all
})
