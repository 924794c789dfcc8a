// A machine is asked to reboot when its window has been open and has closed again (see late-changes-arbitrary.ts). Most requests come at the
// beginning, and say nothing about a program that has seen its window open and goes by that.

import { reboots } from '../actions/ask-reboot.ts'
import { hasHours } from '../machine/window.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { edgesOf } from './own-times.ts'
import type { Schedule, Step } from './schedule.ts'

/** One machine of each strategy, since each has its own code for windows. */
export function askedAfterHours(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const rebootable = reboots(topology)
  const windowed = topology.machines.filter((spec) => hasHours(spec) && rebootable.includes(spec.id))
  // it may have opened before the storm
  const [first, closes = first] = windowed.length === 0 ? [] : edgesOf(schedule)
  if (closes === undefined) return []
  const below = numbersFrom(chance + 186)
  const at = Math.ceil(closes) + tuning.callTimeoutMs + below(4 * tuning.callTimeoutMs)
  if (at >= tuning.stormMs) return []
  return [...Map.groupBy(windowed, ({ strategy }) => strategy).values()].flatMap((alike) => {
    const machine = pickingBy(below)(alike)?.id
    return machine === undefined ? [] : [{ when: { at }, do: 'ask-reboot', machine }]
  })
}
