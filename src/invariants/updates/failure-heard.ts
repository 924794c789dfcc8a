import type { EventOf, MachineId } from '../../history/event.ts'
import { APP_STATUS, GOES_ON } from '../../updates/omaha/codes.ts'
import { allOf, type Counted, each, type Invariant } from '../invariant.ts'
import { eventsAmong, hasSlots } from '../history/kinds.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import { configurationsOf } from '../history/configurations.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'
import { declinesTold } from './declines-told.ts'
import { grantsOf, instancesOf, isGrant } from './instances.ts'
import { reportCameLate } from './late-reports.ts'
import { failuresToldAtOnce } from './told-at-once.ts'

type Failed = EventOf<'update.failed'> | EventOf<'update.refused'>

interface Answer {
  readonly failed: Failed
  readonly checked: EventOf<'update.checked'>
}

/**
 * A server that takes a machine to be at its update gives it nothing else until its time is up, which may be an hour, and the
 * machine takes a place in the rollout meanwhile. Source: flatcar/nebraska #303, #309.
 */
export const failureHeard: Invariant = {
  id: 'failure-heard',
  promise: 'A machine whose update failed is not taken to be still at it, even if its report was lost on the way.',
  nature: 'safety',
  cases: 'failed update',
  judge: allOf(failuresHeard, declinesTold, failuresToldAtOnce),
}

function failuresHeard(view: View): Counted {
  return each(answersAfter(view), ({ failed, checked }) => {
    if (checked.result === 'update') return uncounted(view, { failed, checked })
    if (checked.result !== 'denied' || checked.why !== APP_STATUS.updateInProgress) return undefined
    if (isGrantedAnew(view, failed, checked) || reportCameLate(view, failed.at, checked)) return undefined
    const { machine, version, at } = failed
    return {
      says: `${machine} was told at ${clock(checked.at)} that its update is in progress, though that to ${version} had failed at ${clock(at)}.`,
      at: checked.at,
      events: [failed.id, checked.id],
    }
  })
}

/** A server that gives it again under the same grant has counted no failure, and no policy stops the rollout. */
function uncounted(view: View, { failed, checked }: Answer): Violation | undefined {
  const { machine, version, at } = failed
  if (checked.version !== version || !isCalm(view, at, checked.at)) return undefined
  // a new configuration starts the engine anew, perhaps before it has noted what it is to report
  if (configurationsOf(view, machine).some((set) => at <= set.at && set.at <= checked.at)) return undefined
  const stored = instancesOf(view).filter(
    ({ instance }) => instance?.machine === machine && instance.track === checked.track,
  )
  const before = stored.findLast(({ event }) => event.at < at - CLOCK_SLACK_MS)
  const since = stored.filter(({ event }) => at - CLOCK_SLACK_MS <= event.at && event.at <= heardBy(view, checked.at))
  if (!before?.instance?.updateInProgress || since.some((each) => !each.instance?.updateInProgress || isGrant(each)))
    return undefined
  return {
    says: `${machine} was given ${version} again at ${clock(checked.at)} under the same grant: the server has not counted that it failed at ${clock(at)}.`,
    at: checked.at,
    events: [failed.id, checked.id],
  }
}

/** Then it is the new update that the machine is taken to be at, and `grant-heard` speaks of that. */
const isGrantedAnew = (view: View, failed: Failed, checked: Answer['checked']): boolean =>
  (grantsOf(view).get(failed.machine) ?? []).some(
    ({ track, event }) => track === checked.track && failed.at < event.at && event.at <= checked.at,
  )

const TELLING = ['update.failed', 'update.refused', 'update.installed', 'update.checked', 'machine.configured'] as const

/** What each machine was told first after an update had failed, by whoever offers that track: another one was not at fault. */
function* answersAfter(view: View): Generator<Answer> {
  if (!hasSlots(view)) return
  const open = new Map<MachineId, Failed>()
  const tracks = new Map<MachineId, string>()
  for (const event of eventsAmong(view, ...TELLING)) {
    const { machine } = event
    if (event.kind === 'machine.configured') {
      // its report may go to another track, also if it is back before its next check
      if (event.channel !== tracks.get(machine)) tracks.delete(machine)
      continue
    }
    if (event.kind !== 'update.checked') {
      // an engine that was started again may finish what had failed, and is at it then
      if (event.kind === 'update.installed') open.delete(machine)
      else open.set(machine, event)
      continue
    }
    if (event.result === 'no-answer') continue
    const [failed, offered] = [open.get(machine), tracks.get(machine)]
    open.delete(machine)
    if (event.why !== GOES_ON) tracks.set(machine, event.track) // else it goes on with what an earlier answer offered
    if (failed === undefined || offered !== event.track) continue
    yield { failed, checked: event }
  }
}
