// Which marks of a good boot say that a machine is back, and which came when it was going down already.

import type { Event } from '../../history/event.ts'
import { GoingDown } from '../../history/going-down.ts'
import { eventsAmong } from './kinds.ts'
import { memoised } from './memo.ts'
import type { View } from './view.ts'

export const isLateMark = (view: View, event: Event): boolean =>
  event.kind === 'boot.good' && lateMarks(view).has(event)

const lateMarks = memoised((view): ReadonlySet<Event> => {
  const [late, goingDown] = [new Set<Event>(), new GoingDown()]
  for (const event of eventsAmong(view, 'boot.started', 'reboot.started', 'boot.good')) {
    goingDown.see(event)
    if (event.kind === 'boot.good' && goingDown.has(event.machine)) late.add(event)
  }
  return late
})
