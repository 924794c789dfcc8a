// A machine is given an order or a unit just as it begins to reboot (see late-changes-arbitrary.ts). While its units stop it still
// listens, and must neither agree to what it will not do nor start again what it has ended. Without units that takes no time.

import { reboots } from '../actions/ask-reboot.ts'
import { expendable } from '../actions/remove-machine.ts'
import { pinnedTo } from '../actions/usual-units.ts'
import { firstFleetOf, machineOf, membersOf } from '../machine/topology.ts'
import { numbersFrom } from './chance.ts'
import { busiest, whenAllIsOver } from './late-units-arbitrary.ts'
import type { Operation, Schedule, Step } from './schedule.ts'
import { unitsNamedIn } from './with-units.ts'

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

/** Of so many schedules with units of ours, one. */
const WORK_ONE_IN = 8

/**
 * When most else is over, a unit is started that only one machine may run, and that is asked to reboot. To place and claim a unit takes
 * about as many calls as to take the lock: the machine may go down while its claim is on the way.
 */
export function withWorkGoingDown(schedule: Schedule): Schedule {
  const { seed, topology, tuning, steps } = schedule
  const below = numbersFrom(seed + 191)
  const [machine] = firstFleetOf(topology)
  if (below(WORK_ONE_IN) !== 0 || machine === undefined || !reboots(topology).includes(machine)) return schedule
  const { name: unit, text: file } = pinnedTo(machine)
  if (unitsNamedIn(schedule).has(unit)) return schedule
  const at = Math.max(0, whenAllIsOver(schedule) - tuning.callTimeoutMs)
  const more: readonly Step[] = [
    { when: { at }, do: 'start-unit', machine, unit, file },
    { when: { at: at + below(3 * ON_ITS_WAY_MS) }, do: 'ask-reboot', machine },
  ]
  return { ...schedule, steps: [...steps, ...more] }
}
