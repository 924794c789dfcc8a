// A service whose command ends well has not run. That is mostly one of a few mistakes in its file, and the exit code names none of them.

import { composeDetaches } from '../../fleet/manager/read/compose.ts'
import { RESTARTS } from '../../fleet/manager/read/service.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import type { EventOf } from '../../history/event.ts'
import { ENDED_WELL } from '../../history/unit-ends.ts'
import type { View } from '../history/view.ts'
import { placeByFleetId, upsOn } from './by-subject.ts'
import { detachedOn } from './detached.ts'
import { unitOf } from './registry-history.ts'

/** A script that goes on for longer, as with `docker wait`, has done more than detach a container. */
const AT_ONCE_MS = 2_000

const IN_BACKGROUND = /[^&]&\s*["']\s*$/

/** What follows the exit code, in brackets; empty: there is nothing to add. */
export function earlyEndWords(view: View, down: EventOf<'unit.down'>): string {
  const place = placeByFleetId(down, view)
  const up = upsOn(view, place).lastUntil(down.at)
  if (down.how !== ENDED_WELL || up === undefined) return ''
  const detached = detachedOn(view, place).firstFrom(Math.max(up.at, down.at - AT_ONCE_MS))
  if (detached !== undefined && detached.at <= down.at + AT_ONCE_MS) {
    return ` (it only detaches the container ${detached.container}: systemd watches one that is run without -d, or started with -a)`
  }
  const settings = new Settings(unitOf(view, down.unit, up.hash)?.options ?? [])
  const command = settings.list('Service', 'ExecStart').at(-1) ?? ''
  if (composeDetaches(command)) {
    return ' (it only detaches its containers: leave out -d, or make it a oneshot with RemainAfterExit=yes)'
  }
  if (IN_BACKGROUND.test(command))
    return ' (it puts its command into the background: leave out the &, or say Type=forking)'
  const restart = settings.oneOf('Service', 'Restart', RESTARTS)
  const hasPause = settings.span('Service', 'RestartSec') !== undefined
  return hasPause && (restart === 'always' || restart === 'on-success')
    ? ' (if it is meant to, as one that polls, let its script loop, or make it a oneshot with a timer)'
    : ''
}
