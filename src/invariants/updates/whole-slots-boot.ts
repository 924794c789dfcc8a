import type { EventOf, MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, eventsOf, hasSlots } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'

type Loaded = EventOf<'boot.slot'> | EventOf<'machine.off'>

/**
 * Here such a slot costs a try and some seconds, and the other one boots. A real one may hold half of a release that starts. Source:
 * rauc/rauc #362 (slots that are made bootable in the wrong order).
 */
export const wholeSlotsBoot: Invariant = {
  id: 'whole-slots-boot',
  promise: 'No slot is started that was not written to its end.',
  nature: 'safety',
  cases: 'boot',
  judge: (view) =>
    each(loadedBy(view), (loaded) => {
      if (loaded.kind === 'boot.slot') return undefined
      const { machine, at, id } = loaded
      const writing = eventsOf(view, 'slot.writing').findLast((one) => one.machine === machine && one.at <= at)
      return {
        says: `${machine} was to boot a slot that held nothing whole at ${clock(at)}.`,
        at,
        events: [...(writing ? [writing.id] : []), id],
      }
    }),
}

/** What came of each start: the loader says which slot it starts, or finds nothing there and has the machine begin anew. */
function* loadedBy(view: View): Generator<Loaded> {
  if (!hasSlots(view)) return
  const starting = new Set<MachineId>()
  for (const event of eventsAmong(view, 'boot.started', 'boot.slot', 'machine.off')) {
    const { machine } = event
    if (event.kind === 'boot.started') {
      starting.add(machine)
      continue
    }
    const isStart = starting.delete(machine)
    if (event.kind === 'boot.slot' || (isStart && event.why === 'reset')) yield event
  }
}
