import type { EventOf, MachineId, SlotName } from '../../history/event.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { hasSlots } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { traceOf } from '../history/traces.ts'
import type { Violation } from '../verdict.ts'
import type { View } from '../history/view.ts'

/**
 * Source: the boot loader (GRUB gptprio) uses up one try of a slot at each start, and gives up a release that never proved
 * itself. A start that a power cut ended does not count: its slot may just have been marked good. Nor does one before which
 * the disk lost the boot loader's write: GRUB boots all the same.
 */
export const triesKept: Invariant = {
  id: 'tries-kept',
  promise: 'A release that has not proved itself is started no more often than it was given tries.',
  nature: 'safety',
  cases: 'start',
  judge(view) {
    if (!hasSlots(view)) return held(0)
    let judged = 0
    const tries = view.tuning.updates?.bootTries ?? Infinity
    for (const { id } of view.topology.machines) {
      const found = startsOf(view, id, tries)
      if (found.tooMany) return violated(found.tooMany)
      judged += found.unproved
    }
    return held(judged)
  },
}

/** The starts of a slot since it was written that came to nothing; undefined: one was good. */
type Starts = readonly EventOf<'boot.slot'>[] | undefined

/** The factory's release needs no proof. */
const asDelivered = (): Map<SlotName, Starts> => new Map([['a', undefined]])

interface Found {
  /** How often a release was started that had not proved itself. */
  readonly unproved: number
  readonly tooMany?: Violation
}

function startsOf(view: View, machine: MachineId, tries: number): Found {
  let unproved = 0
  let started = asDelivered()
  let running: EventOf<'boot.slot'> | undefined
  let isUncounted = false
  for (const event of traceOf(view, machine)) {
    if (event.kind === 'machine.on' && event.disk === 'new') started = asDelivered()
    else if (event.kind === 'slot.writing') started.set(event.slot, [])
    else if (event.kind === 'boot.started') isUncounted = false
    else if (event.kind === 'answer.lost') isUncounted ||= !event.applied && event.source !== running?.source
    else if (event.kind === 'boot.slot') {
      running = event
      if (started.get(event.slot) !== undefined) unproved++
    } else if (event.kind === 'boot.good' && running) started.set(running.slot, undefined)
    else if (event.kind === 'machine.off' && running) {
      const before = started.get(running.slot)
      if (event.why !== 'reset' || before === undefined || isUncounted) continue
      const starts = [...before, running]
      started.set(running.slot, starts)
      if (starts.length > tries) return { unproved, tooMany: violation(starts, running, tries) }
    }
  }
  return { unproved }
}

const violation = (
  starts: readonly EventOf<'boot.slot'>[],
  { machine, version, slot, at }: EventOf<'boot.slot'>,
  tries: number,
): Violation => ({
  says: `${machine} started ${version} from slot ${slot} once more at ${clock(at)}: of ${starts.length} boots none was good, and it had ${tries === 1 ? 'one try' : `${tries} tries`}.`,
  at,
  events: starts.map(({ id }) => id),
})
