// Whether a machine is going down: then it stops its units because of that, not because anybody asked for it.

import type { EventOf } from '../../history/event.ts'
import { byFleetId, offOf } from './by-subject.ts'
import { onlyLooks } from '../history/applied.ts'
import { isCalm } from '../history/calm.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import { isLeaving } from '../history/leaving.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { Reboot, View } from '../history/view.ts'

/** It has begun a reboot, or is off within the time that leaving takes. */
export function goesDown(view: View, { machine, at }: Pick<EventOf<'unit.state'>, 'machine' | 'at'>): boolean {
  const booted = bootsOf(view, machine).lastUntil(at)?.at ?? 0
  return isLeaving(view, offOf(view, machine).firstFrom(at), at) || rebootsOf(view, machine).hasBetween(booted, at)
}

const bootsOf = timelinesOf('boot.started', byFleetId)
const rebootsOf = timelinesOf('reboot.started', byFleetId)

const MAY_DISTURB = [
  'step.applied',
  'machine.off',
  'machine.frozen',
  'store.member',
  'store.leader',
  'store.quorum',
] as const

/** Something else happened since shortly before the machine began to go down. */
export function isDisturbed(view: View, { machine, started }: Reboot, until: number): boolean {
  const from = started.at - view.tuning.callTimeoutMs
  if (!isCalm(view, from - view.tuning.callTimeoutMs, from - 1)) return true
  return eventsAmong(view, ...MAY_DISTURB).some((event) => {
    if (onlyLooks(view, event)) return false
    // the request for this reboot is nothing else
    if (event.kind === 'step.applied' && view.expected.reboots.get(event.step) === machine) return false
    // a fault takes hold a moment before it is told
    const at = event.kind === 'step.applied' ? event.at - CLOCK_SLACK_MS : event.at
    return event.at >= from && at < until && !('machine' in event && event.machine === machine)
  })
}
