// Calls that a fault has held up: they are acted on when their machine has gone on, and may have other plans.

import type { MachineId } from '../../history/event.ts'
import { arrivesAfterMs } from '../../history/late-call.ts'
import { CLOCK_SLACK_MS } from './clock-slack.ts'
import { eventsOf } from './kinds.ts'
import { memoised } from './memo.ts'
import type { View } from './view.ts'

interface LateCall {
  readonly machine: MachineId
  readonly sentAt: number
  readonly arrivesAt: number
}

/** Those of the machine that arrived between these times. */
export const lateCalls = (view: View, machine: MachineId, from: number, until: number): readonly LateCall[] =>
  allOf(view).filter(
    (call) => call.machine === machine && from <= call.arrivesAt && call.arrivesAt <= until + CLOCK_SLACK_MS,
  )

const allOf = memoised((view): readonly LateCall[] =>
  eventsOf(view, 'answer.lost').flatMap((lost) => {
    const lateMs = arrivesAfterMs(lost)
    return lateMs === 0 ? [] : [{ machine: lost.machine, sentAt: lost.at, arrivesAt: lost.at + lateMs }]
  }),
)
