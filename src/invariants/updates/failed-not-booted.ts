import type { EventOf, MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { hasSlots } from '../history/kinds.ts'
import { type MachineEvent, traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

interface Failure {
  readonly failed: EventOf<'update.failed'>
  readonly written: EventOf<'slot.written'>
  /** The next start of the machine; undefined: there was none before its slot was written again. */
  readonly next: EventOf<'boot.slot'> | undefined
}

/**
 * The other half of `installed-boots-next`. Whoever is told that an update failed counts on the old release, and the server offers
 * or withdraws the new one as if it were not there.
 */
export const failedNotBooted: Invariant = {
  id: 'failed-not-booted',
  promise: 'What a machine says that it could not install, it does not boot.',
  nature: 'safety',
  cases: 'failed update',
  judge: (view) =>
    each(
      hasSlots(view) && view.byKind.has('update.failed')
        ? view.topology.machines.flatMap(({ id }) => failuresOn(view, id))
        : [],
      ({ failed, written, next }) => {
        if (next?.slot !== written.slot) return undefined
        const says = `${failed.machine} said at ${clock(failed.at)} that its update to ${failed.version} had failed, and booted it from slot ${next.slot} at ${clock(next.at)}.`
        return { says, at: next.at, events: [failed.id, next.id] }
      },
    ),
}

/** Updates that failed after their slot was written. */
function failuresOn(view: View, machine: MachineId): readonly Failure[] {
  const failures: Failure[] = []
  let written: Failure['written'] | undefined
  let open: Omit<Failure, 'next'> | undefined
  for (const event of traceOf(view, machine)) {
    if (event.kind === 'slot.written') written = event
    else if (event.kind === 'update.failed') {
      if (written?.source === event.source) open = { failed: event, written }
      written = undefined
    } else if (ENDS.has(event.kind) || (event.kind === 'machine.on' && event.disk === 'new')) {
      if (open) failures.push({ ...open, next: event.kind === 'boot.slot' ? event : undefined })
      ;[open, written] = [undefined, undefined]
    } else if (open && mayBeUnknown(open.failed, event)) {
      failures.push({ ...open, next: undefined })
      open = undefined
    } else if (event.kind === 'update.checked') written = undefined // its engine was started again meanwhile
  }
  return open ? [...failures, { ...open, next: undefined }] : failures
}

/**
 * The next engine of this boot may not learn of the failure: the disk drops the write that notes it, or that is still on its way. It
 * finishes the update then, and may be ended before it says so.
 */
const mayBeUnknown = (failed: Failure['failed'], event: MachineEvent): boolean =>
  event.source === failed.source &&
  (event.kind === 'machine.configured' ||
    (event.kind === 'answer.lost' && !event.applied && event.call === 'write of the file engine'))

/** After these an earlier failure says nothing of what boots. */
const ENDS: ReadonlySet<string> = new Set(['boot.slot', 'slot.writing', 'update.installed'])
