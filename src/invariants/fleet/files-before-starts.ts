import { missingIn } from '../../fleet/manager/read/not-found.ts'
import { desiredOn } from '../../fleet/placement/desired.ts'
import type { EventOf } from '../../history/event.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { heardSince, versionsDuring } from './registry-history.ts'

/**
 * fleet's agent once went from unit to unit, and started one before the files of all lay there and were read: systemd knew
 * nothing of it, or of another that it needed (coreos/fleet #974, #997, #1003). A unit that needs one which is not to be on its
 * machine cannot start, whatever the agent does.
 */
export const filesBeforeStarts: Invariant = {
  id: 'files-before-starts',
  promise:
    'Every unit file of a pass lies there and is read before anything is started: no start fails for want of one.',
  nature: 'safety',
  cases: 'start',
  judge(view) {
    const failed = eventsOf(view, 'unit.task-failed').filter(({ task }) => task === 'start')
    const missing = failed.find((failure) => isForWantOfFile(view, failure))
    if (missing === undefined) return held(eventsOf(view, 'unit.up').length + failed.length)
    const { id, at, unit, machine, why } = missing
    return violated({ says: `${machine} was to start ${unit} at ${clock(at)}: ${why}`, at, events: [id] })
  },
}

/**
 * Whether systemd missed a file that was to be there whenever the unit was, as far as the machine can have heard. That the unit has
 * gone, or has come again, it may not have heard yet.
 */
function isForWantOfFile(view: View, { at, unit, machine, why }: EventOf<'unit.task-failed'>): boolean {
  const missing = missingIn(why)
  if (missing === undefined) return false
  if (missing === unit) return true
  let wasThere = false
  for (const { snapshot } of versionsDuring(view, heardSince(view, at), at).backwards()) {
    const { units } = desiredOn(snapshot, machine)
    if (!units.has(unit)) continue
    if (!units.has(missing)) return false
    wasThere = true
  }
  return wasThere
}
