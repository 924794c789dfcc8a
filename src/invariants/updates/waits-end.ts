// The wait after a failed download is no longer than its back-off has it. A part of downloads-back-off.ts: `updates-arrive` has to
// allow for the longest wait, so it says nothing of a machine that waits that long after one mishap.

import type { EventOf, MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'
import { beginsUpdate } from './begins-update.ts'
import { newer } from './releases.ts'

export type Failed = EventOf<'update.failed' | 'update.refused'>

/** The longest wait, as a multiple of the shortest. */
const LONGEST = 16

/** One try may double the wait twice: once as the payload has come whole, and again as it is refused. */
const waitsAfter = (tries: number): number => Math.min(LONGEST, 4 ** tries / 2)

export function putOffTooLong(view: View, failed: Failed, waitMs: number): Violation | undefined {
  const { machine, version } = failed
  if (!view.expected.sound.has(version)) return undefined
  let tries = 0
  // The wait may go by the wall clock. One that is set back makes it longer by as much, up to the longest wait from then on.
  let [skewMs, furthestAheadMs] = [0, 0]
  let declinesSince: number | undefined
  for (const event of traceOf(view, machine)) {
    if (event.kind === 'machine.clock') {
      skewMs = event.skewMs
      furthestAheadMs = Math.max(furthestAheadMs, skewMs)
      declinesSince = undefined
    }
    // it has this one or a newer one, or has fallen back from that: other reasons to decline
    if (event.kind === 'slot.written' && !newer(version, event.version)) return undefined
    if (event.kind !== 'update.checked' || event.result !== 'update' || event.version !== version) continue
    const { at, id, why } = event
    if (beginsUpdate(event)) {
      if (at >= failed.at) return undefined
      tries++
      continue
    }
    if (at < failed.at) continue
    // an engine that goes by `now()` cannot know how long it had waited before it was started
    const from = Math.max(failed.at, engineStartedAt(view, machine, at))
    declinesSince = Math.max(declinesSince ?? at, from)
    const byTries = from + waitsAfter(Math.max(1, tries)) * waitMs + furthestAheadMs - skewMs
    // one wait more is for the spread
    const dueAt = Math.min(byTries, declinesSince + LONGEST * waitMs) + waitMs + view.tuning.callTimeoutMs
    if (at <= dueAt || stoodStill(view, machine, failed.at, at)) continue
    const says = `${machine} tried the payload of ${version} in vain at ${clock(failed.at)}, was to wait until ${clock(dueAt)} at most, and declined it still at ${clock(at)}: ${why}.`
    return { says, at, events: [failed.id, id] }
  }
  return undefined
}

/** When the engine that runs at `at` was started: with its machine, or after a crash. */
function engineStartedAt(view: View, machine: MachineId, at: number): number {
  const start = eventsAmong(view, 'boot.started', 'step.mended').findLast(
    (event) =>
      event.at <= at && ('step' in event ? view.expected.crashedEngines.get(event.step) : event.machine) === machine,
  )
  return start?.at ?? 0
}
