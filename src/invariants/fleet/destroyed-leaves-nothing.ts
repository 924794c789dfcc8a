import { parseKey } from '../../fleet/registry/parse-key.ts'
import { JOBS, STATES } from '../../fleet/registry/keys.ts'
import type { EventOf } from '../../history/event.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { held, type Invariant, undecided, violated } from '../invariant.ts'
import { goneAtEnd, judgeAtEnd } from './fleet-at-end.ts'
import { busyWithItself } from './own-commands.ts'
import { toleratedMs } from '../history/settling.ts'
import type { View, Write } from '../history/view.ts'

/**
 * What stays behind is seen by nobody, and counts for the next unit of that name: an old schedule, a claim that nobody can
 * get. Source: coreos/fleet #1290.
 */
export const destroyedLeavesNothing: Invariant = {
  id: 'destroyed-leaves-nothing',
  promise: 'Of a unit that was destroyed nothing stays in the registry: no schedule, no claim, no state.',
  nature: 'liveness',
  cases: 'destroyed unit',
  judge: (view) =>
    judgeAtEnd(view, ({ settle, judged }) => {
      const { destroyed, left } = remainsOf(view)
      const [oldest] = left
        .filter(({ event }) => !isClaim(event) || canBeFreed(view, event))
        .toSorted((a, b) => a.since.at - b.since.at)
      if (oldest === undefined) return held(destroyed)
      const { event, unit, since } = oldest
      const says = `${unit} is gone since ${clock(since.at)}, and ${event.key} is still there`
      const own = busyWithItself(view, { settle, judged }, unit)
      if (own !== undefined) return undecided(own)
      // At rest nobody has anything left to do, but for the engine, which waits before it frees what a lost machine held.
      const isFinal = eventsOf(view, 'quiet').length > 0 && !isClaim(event)
      if (!isFinal && judged.at - Math.max(since.at, settle.at) < toleratedMs(view)) return undecided(says)
      return violated({ says: `${says}.`, at: judged.at, events: [...new Set([event.id, since.id])] })
    }),
}

const isClaim = ({ key }: Write): boolean => key.endsWith('/job-state')

/** Only its holder or an engine deletes a claim: one of them must have power at the end. */
function canBeFreed(view: View, { value: holder }: EventOf<'store.put'>): boolean {
  const gone = goneAtEnd(view)
  return view.topology.machines.some(
    ({ id, fleet }) => fleet !== undefined && !gone.has(id) && (fleet.engine !== false || (fleet.id ?? id) === holder),
  )
}

interface Left {
  readonly unit: string
  readonly event: EventOf<'store.put'>
  /** Since when the key belongs to no unit. */
  readonly since: Write
}

/** How many units are gone at the end, and what is left of such. */
function remainsOf({ writes }: View): { readonly destroyed: number; readonly left: readonly Left[] } {
  const gone = new Map<string, Write>()
  const keys = new Map<string, { readonly unit: string; readonly event: EventOf<'store.put'> }>()
  for (const event of writes) {
    if (!event.key.startsWith(JOBS) && !event.key.startsWith(STATES)) continue
    const subject = parseKey(event.key)
    if (subject?.kind === 'job' && subject.part === 'object') {
      if (event.kind === 'store.put') gone.delete(subject.name)
      else gone.set(subject.name, event)
    } else if (event.kind === 'store.deleted') keys.delete(event.key)
    else if (subject?.kind === 'job') keys.set(event.key, { unit: subject.name, event })
    else if (subject?.kind === 'state') keys.set(event.key, { unit: subject.unit, event })
  }
  const left = [...keys.values()].flatMap(({ unit, event }): Left[] => {
    const destroyed = gone.get(unit)
    return destroyed ? [{ unit, event, since: destroyed.revision > event.revision ? destroyed : event }] : []
  })
  return { destroyed: gone.size, left }
}
