// A release that is published as a blackout begins: which days are simulated, and which need not be.

import type { MachineId } from '../history/event.ts'
import { machineOf, type MachineSpec, type Topology } from '../machine/topology.ts'
import type { Span } from '../machine/window.ts'
import { spanOfDates } from '../machine/window-dates.ts'

const WEEK_MS = 7 * 24 * 3_600_000

/**
 * While no blackout begins or ends, machines that may reboot are done after a while, and the others do nothing new. So the release is
 * published whole weeks later, in which every window is where it was, and these count only for those who still wait at the end.
 */
export interface Shortened {
  /** When the release is published in the simulation. */
  readonly at: number
  /** So long after the blackout began. */
  readonly skippedMs: number
  /** From `at` until some machine's blackout begins or ends. */
  readonly steadyMs: number
  /** Without the blackouts of machines that are done before these begin: the later release might meet them. */
  readonly topology: Topology
}

/** @param takesMs the longest that a rollout takes without blackouts */
export function shortened(dates: string, { machines: all }: Topology, takesMs: number): Shortened {
  const under = all.filter(({ blackout = [] }) => blackout.includes(dates))
  // in the last of their zones, so that none slips through
  const begins = Math.max(...under.map(({ timeZone = 'UTC' }) => spanOfDates(dates, timeZone).from))
  const isSoonDone = (machine: MachineSpec): boolean =>
    machine.after === undefined && spansOf([machine]).every(({ from, to }) => to < begins || from > begins + takesMs)
  const machines = all.map((machine) => (isSoonDone(machine) ? withoutBlackouts(machine) : machine))
  const changes = Math.min(...machines.map((machine) => nextChange(spansOf([machine]), begins)))
  const skippedMs = Math.max(0, Math.floor((changes - begins - takesMs) / WEEK_MS)) * WEEK_MS
  return { at: begins + skippedMs, skippedMs, steadyMs: changes - begins - skippedMs, topology: { machines } }
}

export const withoutBlackouts = ({ blackout: _, ...machine }: MachineSpec): MachineSpec => machine

/** From the blackout's beginning until what the simulation saw of a machine `afterMs` after the publication. */
export function inFull({ skippedMs, steadyMs, topology }: Shortened, machine: MachineId, afterMs: number): number {
  const { blackout, after } = machineOf(topology, machine) ?? {}
  // one that is only slow would have gone on in the weeks that were skipped
  const mayHaveWaited = blackout !== undefined || after !== undefined
  return mayHaveWaited && afterMs >= steadyMs ? skippedMs + afterMs : afterMs
}

/** How much longer than `takesMs` a rollout may take from `at` on: after each blackout that it meets, it has its time again. */
export function frozenMs({ machines }: Topology, at: number, takesMs: number): number {
  return spansOf(machines).reduce((end, { from, to }) => (from <= end + takesMs ? Math.max(end, to + 1) : end), at) - at
}

/** Earliest first. */
const spansOf = (machines: readonly MachineSpec[]): readonly Span[] =>
  machines
    .flatMap(({ blackout = [], timeZone = 'UTC' }) => blackout.map((dates) => spanOfDates(dates, timeZone)))
    .toSorted((a, b) => a.from - b.from)

/** When the blackouts that hold at an instant, and those that follow without a break, are over; or else when the next begins. */
function nextChange(spans: readonly Span[], at: number): number {
  const over = spans.reduce((end, { from, to }) => (from <= end ? Math.max(end, to + 1) : end), at)
  return over > at ? over : (spans.find(({ from }) => from > at)?.from ?? Infinity)
}
