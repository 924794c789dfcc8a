// A write to a disk is over in milliseconds, so hardly anything is ever drawn into one. On a busy disk a program waits for long to hear
// that its write is safe, while the other programs of its machine go on, and so do operators (see late-changes-arbitrary.ts).

import { reboots } from '../actions/ask-reboot.ts'
import { machineOf, updatersOf } from '../machine/topology.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import type { Operation, Schedule, Step } from './schedule.ts'
import { RESTART_MS, UPDATE_TRIGGERS } from './ways.ts'

/** So many writes follow a step of an update's way, before the next one. */
const MOST_WRITES = 3

/**
 * From a step of an update on the disk of a machine is slow. During one of its writes the machine is given an order or two, or its
 * update engine is started anew.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function onSlowDisk({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 232)
  const pick = pickingBy(below)
  const [machine, on] = [pick(updatersOf(topology)), pick(UPDATE_TRIGGERS.slice(0, -1))] // most never fall back
  const channel = machine === undefined ? undefined : machineOf(topology, machine)?.channel
  if (machine === undefined || on === undefined || channel === undefined) return []
  const { callTimeoutMs, goodAfterMs } = tuning
  const heldMs = Math.ceil(callTimeoutMs / 10) + below(Math.floor(callTimeoutMs / 2))
  const orders: readonly Operation[] = [
    { do: 'configure', machine, channel },
    { do: 'check-for-update', machine },
    { do: 'crash-daemon', machine, daemon: 'update engine', forMs: 1 + below(RESTART_MS) },
    ...(reboots(topology).includes(machine)
      ? (['ask-reboot', 'operator-reboot'] as const).map((order) => ({ do: order, machine }))
      : []),
  ]
  const nth = 1 + below(MOST_WRITES)
  const meanwhile = [...new Set([pick(orders), pick(orders)])].filter((order) => order !== undefined)
  return [
    {
      when: { on, machine, plusMs: 0 },
      ...{ do: 'lose-answer', machine, calls: 'disk', applied: true, heldMs, forMs: goodAfterMs + 2 * callTimeoutMs },
    },
    ...meanwhile.map((order): Step => ({
      when: { on: 'answer.lost', machine, ...(nth > 1 && { nth }), plusMs: below(heldMs) },
      ...order,
    })),
  ]
}
