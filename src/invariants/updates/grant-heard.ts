import type { EventOf, MachineId } from '../../history/event.ts'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import { each, type Invariant } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { reportCameLate } from './late-reports.ts'

interface Answer {
  readonly granted: EventOf<'rollout.granted'>
  readonly checked: EventOf<'update.checked'>
}

/**
 * The answer with the grant may be lost on its way. `updates-arrive` excuses a machine that is told to go on, until its time is up.
 * Source: flatcar/nebraska #76 (whoever asked again after a grant was told that its update was in progress).
 */
export const grantHeard: Invariant = {
  id: 'grant-heard',
  promise:
    'A machine that never heard what it was granted is given that when it asks again, and not told to go on with it.',
  nature: 'safety',
  cases: 'grant',
  judge: (view) =>
    each(answersTo(view), ({ granted, checked }) => {
      if (checked.result !== 'denied' || checked.why !== APP_STATUS.updateInProgress) return undefined
      if (reportCameLate(view, granted.at, checked)) return undefined
      const { machine, version, at } = granted
      return {
        says: `${machine} was told at ${clock(checked.at)} that its update is in progress, though it had never heard that it was granted ${version} at ${clock(at)}.`,
        at: checked.at,
        events: [granted.id, checked.id],
      }
    }),
}

const TELLING = ['rollout.granted', 'update.checked', 'update.installed', 'slot.writing', 'boot.slot'] as const

/**
 * What each machine heard first after it was granted an update. Not where it has installed that release, as from another track: an
 * engine that starts says so, and a check of the one before it may still be on its way.
 */
function* answersTo(view: View): Generator<Answer> {
  const open = new Map<MachineId, EventOf<'rollout.granted'>>()
  const waiting = new Map<MachineId, string>()
  for (const event of eventsAmong(view, ...TELLING)) {
    if (event.kind === 'rollout.granted') {
      if (waiting.get(event.machine) !== event.version) open.set(event.machine, event)
      else open.delete(event.machine)
      continue
    }
    if (event.kind === 'slot.writing' || event.kind === 'boot.slot') {
      waiting.delete(event.machine)
      continue
    }
    if (event.kind === 'update.installed') {
      waiting.set(event.machine, event.version)
      if (open.get(event.machine)?.version === event.version) open.delete(event.machine)
      continue
    }
    if (event.result === 'no-answer') continue
    const granted = open.get(event.machine)
    open.delete(event.machine)
    if (granted?.track === event.track) yield { granted, checked: event }
  }
}
