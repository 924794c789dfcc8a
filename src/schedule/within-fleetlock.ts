// FleetLock has no token that would tell an old request from a new one: a `steady-state` that is acted on late frees the slot that its
// machine has taken since. That breaks promises on any platform, so drawn schedules stay clear of it.

import { machineOf, type Topology } from '../machine/topology.ts'
import type { Schedule, Step, When } from './schedule.ts'

export const withinFleetLock = (schedule: Schedule): Schedule => withoutSlotAfterLateRequests(withShortHangs(schedule))

/**
 * A server that stands still for longer than its clients wait frees a slot that was taken from the store meanwhile. So beside a
 * reboot by hand, or a machine that changes between the server and the store, it stands still for one call.
 */
function withShortHangs(schedule: Schedule): Schedule {
  const { topology, steps, tuning } = schedule
  if (!steps.some((step) => usesBoth(step, topology))) return schedule
  const short = (step: Step): Step =>
    step.do === 'impair-fleetlock' && step.how === 'hung'
      ? { ...step, forMs: Math.min(step.forMs, tuning.callTimeoutMs) }
      : step
  return { ...schedule, steps: steps.map(short) }
}

/** One that turns to the server may turn back, by any later file that names no strategy. */
function usesBoth(step: Step, topology: Topology): boolean {
  if (step.do !== 'configure') return step.do === 'operator-reboot'
  const turnsToStore = step.strategy === 'etcd-lock' || step.strategy === 'best-effort'
  return turnsToStore ? machineOf(topology, step.machine)?.strategy === 'fleetlock' : step.strategy === 'fleetlock'
}

/**
 * No client waits for the requests of an earlier boot. So a machine whose requests are that late is asked to reboot only as they are
 * held up. One that updates itself reboots unasked: its requests are no later than clients allow for.
 */
function withoutSlotAfterLateRequests(schedule: Schedule): Schedule {
  const { topology, steps, tuning } = schedule
  const allowedMs = Math.ceil(tuning.callTimeoutMs / 2)
  const late = steps
    .filter((step) => step.do === 'lose-answer')
    .find(({ calls, lateMs = 0 }) => calls === 'requests' && lateMs > allowedMs)
  const spec = late && machineOf(topology, late.machine)
  if (late === undefined || spec?.strategy !== 'fleetlock') return schedule
  if (spec.channel !== undefined)
    return { ...schedule, steps: steps.with(steps.indexOf(late), { ...late, lateMs: allowedMs }) }
  const isAskedAgain = (step: Step): boolean =>
    (step.do === 'ask-reboot' || step.do === 'operator-reboot') &&
    step.machine === spec.id &&
    !isSameTime(step.when, late.when)
  return { ...schedule, steps: steps.filter((step) => !isAskedAgain(step)) }
}

const isSameTime = (one: When, other: When): boolean => 'at' in one && 'at' in other && one.at === other.at
