// Goals of one's own. One that throws, or answers with something else than an event, says nothing of the platform: the run is a
// harness fault, and is kept as one.

import type { Goal } from '../../invariants/goals.ts'
import type { View } from '../../invariants/history/view.ts'
import type { GoalVerdict } from '../../invariants/verdict.ts'
import { fieldOf, wrong } from '../../runtime/shapes.ts'
import { threw } from './failures.ts'
import { ownView } from './views.ts'

interface Asked {
  readonly verdict: GoalVerdict
  /** Why it gave no answer. Absent: it gave one. */
  readonly failure?: string
}

export function askOwnGoal(goal: Goal, view: View): Asked {
  const verdict = { id: goal.id, says: goal.says, met: false }
  const failed = (how: string): Asked => ({ verdict, failure: `the goal ${goal.id} ${how}` })
  try {
    const answer: unknown = goal.met(ownView(view))
    if (!answer) return { verdict } // also what `list.length > 0 && list[0]` leaves
    const event = fieldOf(answer, 'id')
    if (typeof event === 'string') return { verdict: { ...verdict, met: true, event } }
    return failed(`gave no answer: what met returns ${wrong(answer, 'an event or undefined').why}`)
  } catch (error) {
    return failed(threw(error))
  }
}
