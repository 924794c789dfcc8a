// Machines hear late of what becomes of units and machines, and act on what was so (Sun et al., Automatic Reliability Testing for Cluster
// Management Controllers, OSDI 2022: stale state). It does harm where something is taken back before they have heard of it.

import { reboots } from '../actions/ask-reboot.ts'
import { delayOf } from '../faults/slowed.ts'
import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Schedule, Step } from './schedule.ts'

const UNDONE_BY = ['stop-unit', 'unload-unit', 'destroy-unit'] as const

/**
 * Meanwhile a machine is gone and comes back, or a unit is taken away and started again. Either the machine in question hears late, or the
 * others do, one of which leads.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function byOldNews({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 93)
  const pick = pickingBy(below)
  const { callTimeoutMs, fleet } = tuning
  const machines = firstFleetOf(topology)
  const machine = pick(machines)
  const others = machines.filter((id) => id !== machine).slice(0, FEW_MACHINES)
  const through = pick(others)
  if (!fleet || machine === undefined || through === undefined || membersOf(topology).length === 0) return []
  const ttlMs = 1_000 * fleet.ttlSeconds
  const delayMs = delayOf(callTimeoutMs) + below(ttlMs)
  const at = 2 * callTimeoutMs + below(4 * callTimeoutMs)
  const slow = (id: string, forMs: number): Step => ({
    when: { at },
    do: 'slow-watches',
    machine: id,
    delayMs,
    forMs: delayMs + forMs,
  })
  const started = pick(steps.filter((step) => step.do === 'start-unit'))
  if (started && below(2) === 0) {
    const afterMs = below(delayMs)
    // fleet's API turns a request away while its machine is behind
    const [slowed, asked] = below(2) === 0 ? [[machine], through] : [others, machine]
    return [
      ...slowed.map((id) => slow(id, afterMs + 2 * callTimeoutMs)),
      { when: { at }, do: pick(UNDONE_BY) ?? 'stop-unit', machine: asked, unit: started.unit },
      { ...started, when: { at: at + afterMs }, machine: asked },
    ]
  }
  const away: Step =
    reboots(topology).includes(machine) && below(2) === 0
      ? { when: { at }, do: 'ask-reboot', machine }
      : { when: { at }, do: 'cut', machine, direction: 'both', forMs: ttlMs + below(ttlMs) }
  return [...(below(4) === 0 ? [machine] : others).map((id) => slow(id, 3 * ttlMs)), away]
}
