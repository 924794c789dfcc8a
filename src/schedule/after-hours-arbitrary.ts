// A machine is asked to reboot as its window closes, or when that has been open and has closed again (see late-changes-arbitrary.ts). Most
// requests come at the beginning, and say nothing about a program that has seen its window open and goes by that.

import { reboots } from '../actions/ask-reboot.ts'
import { type MachineSpec, membersOf } from '../machine/topology.ts'
import { hasHours } from '../machine/window.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { edgesOf } from './own-times.ts'
import type { Schedule, Step } from './schedule.ts'
import { lockCallsOf } from './ways.ts'

export function askedAfterHours(schedule: Schedule, chance: number): readonly Step[] {
  const { callTimeoutMs, stormMs } = schedule.tuning
  const below = numbersFrom(chance + 186)
  const at = closesAt(schedule) + callTimeoutMs + below(4 * callTimeoutMs)
  if (at >= stormMs) return []
  return oneOfEachStrategy(schedule, below).map(({ id: machine }) => ({ when: { at }, do: 'ask-reboot', machine }))
}

/** The answer that grants its slot is held up: the window is open when it asks, and closed when it hears. */
export function askedAtClosing(schedule: Schedule, chance: number): readonly Step[] {
  const { callTimeoutMs, stormMs } = schedule.tuning
  const closes = closesAt(schedule)
  if (closes >= stormMs || membersOf(schedule.topology).length === 0) return []
  const below = numbersFrom(chance + 188)
  // only one: they would wait for each other's slot
  const spec = pickingBy(below)(oneOfEachStrategy(schedule, below))
  if (spec === undefined) return []
  const [machine, heldMs] = [spec.id, Math.ceil(0.8 * callTimeoutMs)]
  const when = { at: Math.max(0, closes - below(heldMs)) }
  return [
    { when, do: 'lose-answer', machine, calls: lockCallsOf(spec), applied: true, heldMs, forMs: callTimeoutMs },
    { when, do: 'ask-reboot', machine },
  ]
}

/** When a window first closes in the storm, which it may have opened before; Infinity: none does. */
function closesAt(schedule: Schedule): number {
  const [first, closes = first] = schedule.topology.machines.some(hasHours) ? edgesOf(schedule) : []
  return Math.ceil(closes ?? Infinity)
}

/** Of the machines that have windows, since each strategy has its own code for those. */
function oneOfEachStrategy({ topology }: Schedule, below: (bound: number) => number): readonly MachineSpec[] {
  const rebootable = reboots(topology)
  const windowed = topology.machines.filter((spec) => hasHours(spec) && rebootable.includes(spec.id))
  return [...Map.groupBy(windowed, ({ strategy }) => strategy).values()].flatMap(
    (alike) => pickingBy(below)(alike) ?? [],
  )
}
