// When each step of the schedule was taken, and whether it could change anything.

import type { Event } from '../../history/event.ts'
import { eventsOf } from './kinds.ts'
import { memoised } from './memo.ts'
import type { View } from './view.ts'

/** By the step's number. */
export const appliedOf = memoised((view) => new Map(eventsOf(view, 'step.applied').map((event) => [event.step, event])))

/** What the operator of each step was told, by the step's number. */
export const answersOf = memoised(
  (view) => new Map(eventsOf(view, 'operator.answered').map((event) => [event.step, event])),
)

/** Whether the event is of a step that asks for a list. That disturbs nobody, and so excuses nothing. */
export const onlyLooks = (view: View, event: Event): boolean =>
  (event.kind === 'step.applied' || event.kind === 'operator.answered') && view.expected.lists.has(event.step)
