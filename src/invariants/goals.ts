// The registry of goals.

import type { Event } from '../history/event.ts'
import type { OwnEvent } from '../history/own-events.ts'
import type { Goal as BuiltInGoal } from './goal.ts'
import { fleetGoals } from './fleet/goals-fleet.ts'
import type { View } from './history/view.ts'
import { lockGoals } from './locks/goals-locks.ts'
import { updateGoals } from './updates/goals-updates.ts'

export interface Goal extends Omit<BuiltInGoal, 'met'> {
  /** The event at which it was met first, which may be of a platform's own kind. */
  readonly met: (view: View) => Event | OwnEvent | undefined
}

export const goals: readonly BuiltInGoal[] = [...lockGoals, ...updateGoals, ...fleetGoals]
