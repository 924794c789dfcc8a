import type { EventOf, MachineId } from '../../history/event.ts'
import { APP_STATUS, GOES_ON } from '../../updates/omaha/codes.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, hasSlots } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

type Checked = EventOf<'update.checked'>

/**
 * `failure-heard` is about updates that have failed. One that a crash or a reboot broke off has not, and its machine would wait for
 * as long as the server gives an update. Source: flatcar/nebraska #303, FactbirdHQ/rustot #5.
 */
export const brokenOffResumed: Invariant = {
  id: 'broken-off-resumed',
  promise: 'An update that was broken off is gone on with at the next check, and not waited for.',
  nature: 'safety',
  cases: 'broken off update',
  judge: (view) =>
    each(brokenOff(view), ({ begun, checked }) => {
      if (checked.result !== 'denied' || checked.why !== APP_STATUS.updateInProgress) return undefined
      const { machine, version, at } = begun
      return {
        says: `${machine} was told at ${clock(checked.at)} to wait for its update to ${version}, which it had begun at ${clock(at)} and was not at any more.`,
        at: checked.at,
        events: [begun.id, checked.id],
      }
    }),
}

const TELLING = [
  'update.checked',
  'update.installed',
  'update.failed',
  'update.refused',
  'answer.lost',
  'machine.configured',
] as const

interface Open {
  /** The track that answered last: what is installed or fails is its update. */
  track?: string
  /** By track. */
  readonly begun: Map<string, Checked>
}

/**
 * Updates that were begun and came to no end, each with what the machine was told next on that track. One that comes back to a
 * track says that it is at no update, but that may overtake an earlier report that got no answer.
 */
function* brokenOff(view: View): Generator<{ readonly begun: Checked; readonly checked: Checked }> {
  if (!hasSlots(view)) return
  const machines = new Map<MachineId, Open>()
  const unanswered = new Set<Checked>()
  for (const event of eventsAmong(view, ...TELLING)) {
    const open = machines.getOrInsertComputed(event.machine, () => ({ begun: new Map<string, Checked>() }))
    if (event.kind === 'answer.lost') {
      for (const begun of open.begun.values()) unanswered.add(begun)
    } else if (event.kind === 'machine.configured') {
      for (const [track, begun] of open.begun)
        if (unanswered.has(begun) && event.channel !== track) open.begun.delete(track)
    } else if (event.kind !== 'update.checked') {
      // a release that waits for the reboot is in progress on each track, whichever it came from
      const installed = event.kind === 'update.installed' ? event.version : undefined
      for (const [track, { version }] of open.begun)
        if (track === open.track || version === installed) open.begun.delete(track)
    } else if (event.result !== 'no-answer') {
      const { track } = event
      const begun = open.begun.get(track)
      open.track = track
      if (event.result === 'update' && (event.why === undefined || event.why === GOES_ON)) open.begun.set(track, event)
      else open.begun.delete(track)
      if (begun) yield { begun, checked: event }
    }
  }
}
