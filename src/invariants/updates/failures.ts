// Which releases did not boot on which machine.

import type { Event, EventOf, MachineId } from '../../history/event.ts'
import { eventsAmong, hasSlots } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'

interface Failures {
  /** By machine and version: the event that showed that the release does not boot there. */
  readonly failed: ReadonlyMap<MachineId, ReadonlyMap<string, Event>>
  /** The first that was written again after that. */
  readonly retried: { readonly writing: EventOf<'slot.writing'>; readonly failed: Event } | undefined
}

/**
 * The releases that each machine fell back from: it said so, or it booted the other slot before this one was good. A new machine in
 * its place has fallen back from none.
 */
export const failuresOf = memoised((view): Failures => {
  if (!hasSlots(view)) return { failed: new Map(), retried: undefined }
  const failed = new Map<MachineId, Map<string, Event>>()
  const unproved = new Map<MachineId, EventOf<'boot.slot'>>()
  let retried: Failures['retried']
  const add = (machine: MachineId, version: string, event: Event): void => {
    const known = failed.getOrInsertComputed(machine, () => new Map())
    if (!known.has(version)) known.set(version, event)
  }
  for (const event of eventsAmong(view, 'boot.slot', 'boot.good', 'update.rolled-back', 'slot.writing', 'machine.on')) {
    if (event.kind === 'boot.slot') {
      const before = unproved.get(event.machine)
      if (before && before.slot !== event.slot) add(event.machine, before.version, event)
      unproved.set(event.machine, event)
    } else if (event.kind === 'boot.good') {
      unproved.delete(event.machine)
    } else if (event.kind === 'update.rolled-back') {
      add(event.machine, event.version, event)
    } else if (event.kind === 'machine.on') {
      if (event.disk !== 'new') continue
      failed.delete(event.machine)
      unproved.delete(event.machine)
    } else if (event.kind === 'slot.writing') {
      const before = failed.get(event.machine)?.get(event.version)
      if (before) retried ??= { writing: event, failed: before }
    }
  }
  return { failed, retried }
})

/** Whether the machine has fallen back from the version. */
export const fellBack = (failures: Failures, machine: MachineId, version: string): boolean =>
  failures.failed.get(machine)?.has(version) === true
