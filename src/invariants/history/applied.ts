// When each step of the schedule was taken: for judges that go from an operator's answer back to the request.

import { eventsOf } from './kinds.ts'
import { memoised } from './memo.ts'

/** By the step's number. */
export const appliedOf = memoised((view) => new Map(eventsOf(view, 'step.applied').map((event) => [event.step, event])))
