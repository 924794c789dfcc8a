// An operator gives a machine an order just as it begins to reboot (see late-changes-arbitrary.ts). While its units stop it still
// listens, and must neither agree to what it will not do nor start again what it has ended. Without units that takes no time.

import { reboots } from '../actions/ask-reboot.ts'
import { expendable } from '../actions/remove-machine.ts'
import { firstFleetOf, machineOf, membersOf } from '../machine/topology.ts'
import { numbersFrom } from './chance.ts'
import { busiest } from './late-units-arbitrary.ts'
import type { Operation, Schedule, Step } from './schedule.ts'

/** So long an order, or a write to the store or the disk, is on its way. */
const ON_ITS_WAY_MS = 15

/** @param chance where the choices come from: the same number gives the same steps */
export function orderedGoingDown(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const below = numbersFrom(chance + 105)
  const rebootable = reboots(topology)
  const able = firstFleetOf(topology).filter((id) => rebootable.includes(id))
  const likely = busiest(able, schedule)
  const machine = likely[below(likely.length)]
  if (machine === undefined || membersOf(topology).length === 0) return []
  const channel = machineOf(topology, machine)?.channel
  const orders: readonly Operation[] = [
    { do: 'operator-reboot', machine },
    ...(expendable(topology).includes(machine) ? [{ do: 'remove-machine', machine } as const] : []),
    ...(channel === undefined ? [] : [{ do: 'configure', machine, channel } as const]),
  ]
  const order = orders[below(orders.length)] as Operation // there is one at least
  const on = below(2) === 0 ? 'lock.attempt' : 'reboot.started'
  return [
    { when: { at: below(8 * tuning.callTimeoutMs) }, do: 'ask-reboot', machine },
    { when: { on, machine, plusMs: below(ON_ITS_WAY_MS) }, ...order },
  ]
}
