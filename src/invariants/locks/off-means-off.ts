import type { EventOf, MachineId } from '../../history/event.ts'
import { isByItself } from '../../machine/reboot.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import { each, type Invariant } from '../invariant.ts'

/** Source: coreos/bugs #161 (rebooted after an update, with `reboot-strategy: off`). */
export const offMeansOff: Invariant = {
  id: 'off-means-off',
  promise: 'A machine whose strategy is off, or that cannot use its configuration, never reboots by itself.',
  nature: 'safety',
  cases: 'machine',
  judge(view) {
    const off = new Set(view.topology.machines.filter(({ strategy }) => strategy === 'off').map(({ id }) => id))
    const reboots = new Map<MachineId, EventOf<'reboot.started'> | undefined>()
    // it says what it refuses before it says what it goes by, and is `off` then, whatever strategy it names
    const refused = new Set<MachineId>()
    for (const event of eventsAmong(view, 'config.refused', 'machine.configured', 'boot.good', 'reboot.started')) {
      const { machine } = event
      if (event.kind === 'config.refused') refused.add(machine)
      if (event.kind === 'machine.configured') {
        if (refused.delete(machine) || event.strategy === 'off') off.add(machine)
        else off.delete(machine)
      }
      if (!off.has(machine)) continue
      const by = event.kind === 'reboot.started' && isByItself(event) ? event : undefined
      reboots.set(machine, reboots.get(machine) ?? by)
    }
    return each(reboots, ([machine, reboot]) =>
      reboot === undefined
        ? undefined
        : {
            says: `${machine} began a reboot at ${clock(reboot.at)}, although its strategy was off.`,
            at: reboot.at,
            events: [reboot.id],
          },
    )
  },
}
