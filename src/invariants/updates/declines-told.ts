// A machine that fell back from a release does not take it again, as from another channel. The server of that one knows nothing of the
// fallback, and counts the machine as being at the update until it is told. A part of failure-heard.ts.

import type { EventOf, MachineId } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { type Counted, each } from '../invariant.ts'
import { failuresOf } from './failures.ts'

type Checked = EventOf<'update.checked'>

export const declinesTold = (view: View): Counted =>
  each(answersAfterDeclines(view), ({ declined, next }) => {
    const { machine, version, track, at, id } = declined
    if (next.result !== 'update' || next.version !== version || next.track !== track) return undefined
    return {
      says: `${machine} did not take ${version} at ${clock(at)}, since it had fallen back from it, and its grant was still open at ${clock(next.at)}.`,
      at: next.at,
      events: [id, next.id],
    }
  })

/** What each such machine was told next, with nothing in between: no disturbance, no new grant, no other channel. */
function* answersAfterDeclines(view: View): Generator<{ readonly declined: Checked; readonly next: Checked }> {
  const { failed } = failuresOf(view)
  if (failed.size === 0) return
  const open = new Map<MachineId, Checked>()
  for (const event of eventsAmong(view, 'update.checked', 'rollout.granted', 'machine.configured', 'slot.writing')) {
    const declined = open.get(event.machine)
    open.delete(event.machine)
    if (event.kind !== 'update.checked') continue
    if (declined && isCalm(view, declined.at, event.at)) yield { declined, next: event }
    const fellBack = failed.get(event.machine)?.get(event.version ?? '')
    if (event.result === 'update' && fellBack && fellBack.at <= event.at) open.set(event.machine, event)
  }
}
