// Steps count from the beginning of the storm, the calendar from that of the run. Containers take seconds longer to come up than the
// tuning says, and a reboot window would open or close that much sooner among the steps. So there a run begins earlier on the
// calendar, and its storm waits for its time.

import { hasFleet, hasUpdates } from '../machine/topology.ts'
import { hasHours, startingAt, startOf } from '../machine/window.ts'
import { upMsOf } from '../schedule/own-times.ts'
import type { Schedule } from '../schedule/schedule.ts'

/** About three times what it takes on two free cores to make the containers and start them. */
const headStartMs = ({ topology }: Schedule): number =>
  4_000 + (hasUpdates(topology) || hasFleet(topology) ? 5_000 : 3_000) * topology.machines.length

const goesByCalendar = ({ startsAt, topology, steps }: Schedule): boolean =>
  startsAt !== undefined ||
  topology.machines.some(hasHours) ||
  steps.some((step) => step.do === 'configure' && (step.window !== undefined || /window/i.test(step.text ?? '')))

/** The schedule as containers play it. One that says when its storm begins, as one that they have played does, stays as it is. */
export function withHeadStart(schedule: Schedule): Schedule {
  if (schedule.stormAt !== undefined || !goesByCalendar(schedule)) return schedule
  const earlierMs = headStartMs(schedule)
  const startsAt = startingAt(startOf(schedule.startsAt) - earlierMs)
  return { ...schedule, startsAt, stormAt: earlierMs + upMsOf(schedule) }
}

/** When a run that waits for nothing must begin, to have its storm at the same time of day. */
export function startWithoutWait(schedule: Schedule): string | undefined {
  const waitsMs = (schedule.stormAt ?? 0) - upMsOf(schedule)
  return waitsMs > 0 ? startingAt(startOf(schedule.startsAt) + waitsMs) : schedule.startsAt
}
