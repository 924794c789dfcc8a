// What minimising does about reboot windows: none at all, or else shorter ones, so that fewer steps are needed to hold a
// reboot up until its window has closed.

import { parseGoDuration } from '../../locksmith/go-duration.ts'
import type { MachineSpec, Topology } from '../../machine/topology.ts'
import { hasHours } from '../../machine/window.ts'
import { STARTS } from './order.ts'
import type { Search } from './search.ts'

/** True: machines reboot at any hour from now on. */
export function withoutWindows(search: Search): boolean {
  const { startsAt: _, ...best } = search.best
  const { machines } = best.topology
  const open = machines.map(({ window: _window, blackout: _dates, ...machine }): MachineSpec => machine)
  return machines.some(hasHours) && search.try({ ...best, topology: { machines: open } })
}

export function plainWindows(search: Search): void {
  const { startsAt: _, ...best } = search.best
  if (!best.topology.machines.some(hasHours) || withoutWindows(search)) return
  for (const window of PLAIN_WINDOWS) {
    const machines = best.topology.machines.map(({ blackout, ...machine }) =>
      blackout || machine.window ? { ...machine, window } : machine,
    )
    if (STARTS.some((startsAt) => search.try({ ...best, topology: { machines }, startsAt }))) return
  }
  if (best.topology.machines.some(({ window, blackout }) => blackout !== undefined || window?.also !== undefined)) {
    for (const plainer of PLAINER) {
      const { topology } = search.best
      search.try({ ...search.best, topology: { machines: topology.machines.map(plainer) } })
    }
  }
  for (const ms of [60_000, 30_000, 10_000, 5_000, 1_000]) {
    for (;;) {
      const { topology } = search.best
      if (shortestMs(topology) <= ms || !search.try({ ...search.best, topology: shortened(topology, ms) })) break
    }
  }
  for (const topology of [openingAtMidnight(search.best.topology), search.best.topology]) {
    if (STARTS.some((startsAt) => search.try({ ...search.best, topology, startsAt }))) return
  }
}

/** Whatever the hours were: a second after midnight, or the minutes around it. */
const PLAIN_WINDOWS = [
  { start: '0:00', length: '1s' },
  { start: '23:59', length: '60s' },
  { start: '23:59', length: '120s' },
]

const PLAINER: readonly ((machine: MachineSpec) => MachineSpec)[] = [
  ({ blackout: _, ...machine }) => machine,
  ({ window: _, ...machine }) => machine,
  withOneWindow,
]

/** Without further ones, and each day. */
export function withOneWindow(machine: MachineSpec): MachineSpec {
  if (machine.window === undefined) return machine
  const { also: _, ...window } = machine.window
  return { ...machine, window: { ...window, start: window.start.trim().split(/\s+/).at(-1) ?? '' } }
}

const openingAtMidnight = ({ machines }: Topology): Topology => ({
  machines: machines.map((machine) =>
    machine.window ? { ...machine, window: { start: '0:00', length: machine.window.length } } : machine,
  ),
})

const lengthMs = ({ window }: MachineSpec): number => (window ? parseGoDuration(window.length) : Infinity)

const shortestMs = ({ machines }: Topology): number => Math.min(...machines.map(lengthMs))

const shortened = ({ machines }: Topology, byMs: number): Topology => ({
  machines: machines.map((machine) =>
    machine.window
      ? { ...machine, window: { ...machine.window, length: `${(lengthMs(machine) - byMs) / 1_000}s` } }
      : machine,
  ),
})
