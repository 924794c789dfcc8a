// Whether a machine is going down: then it stops its units because of that, not because anybody asked for it.

import type { EventOf } from '../../history/event.ts'
import { byFleetId, offOf } from './by-subject.ts'
import { isLeaving } from '../history/leaving.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'

/** It has begun a reboot, or is off within the time that leaving takes. */
export function goesDown(view: View, { machine, at }: Pick<EventOf<'unit.state'>, 'machine' | 'at'>): boolean {
  const booted = bootsOf(view, machine).lastUntil(at)?.at ?? 0
  return isLeaving(view, offOf(view, machine).firstFrom(at), at) || rebootsOf(view, machine).hasBetween(booted, at)
}

const bootsOf = timelinesOf('boot.started', byFleetId)
const rebootsOf = timelinesOf('reboot.started', byFleetId)
