// The times of somebody's own cluster, where a hunt is given a pace as well: how long its machines take to boot is a fact about them and
// stays, and the rest, which is configuration, is the pace's.

import type { Setting } from '../machine/setting.ts'
import type { MachineSpec, Topology } from '../machine/topology.ts'
import { windowEdges } from '../machine/window.ts'
import {
  forTheSlowest,
  LEISURELY,
  QUICK,
  REALISTIC,
  REALISTIC_UPDATES,
  timesOn,
  type Tuning,
} from '../machine/tuning.ts'

/** How long the machines of the paces take: a file that has one of these was written for that pace. */
const OF_A_PACE: ReadonlySet<number> = new Set([QUICK.bootMs, LEISURELY.bootMs, REALISTIC.bootMs])

/** The times of a pace for a cluster that has its own. With quick times nothing lasts as long as it does. */
export function pacedFor(own: Tuning, pace: Tuning): Tuning {
  if (OF_A_PACE.has(own.bootMs) || pace.bootMs === QUICK.bootMs) return pace
  return {
    ...pace,
    bootMs: own.bootMs,
    // a slow machine needs its time to come back
    stormMs: Math.max(own.stormMs, pace.stormMs),
    settleMs: Math.max(own.settleMs, pace.settleMs),
  }
}

/** The simulation's work grows with machines and time alike; so much of it is what 1,000 machines take anyway. */
const MOST_MACHINE_MS = 1_000 * REALISTIC_UPDATES.settleMs

/**
 * With time to settle in which every machine has its turn: one after the other in a group, and a group after those that come first. Half
 * of the usual time stays for a release to arrive.
 */
export function withTimeForTurns({ machines }: Topology, tuning: Tuning): Tuning {
  const turnMs = (spec: MachineSpec): number => timesOn(tuning, spec).bootMs + tuning.goodAfterMs + (spec.soakMs ?? 0)
  // the lock is free until somebody asks again, which takes the longer the fewer are left
  const idleMs = (count: number): number => Math.ceil(Math.log2(count)) * tuning.lockBackoffMaxMs
  const groupsMs = [...Map.groupBy(machines, ({ group }) => group).values()].map((group) =>
    group.reduce((sum, spec) => sum + turnMs(spec), idleMs(group.length)),
  )
  const neededMs = machines.some(({ after }) => after)
    ? groupsMs.reduce((sum, ms) => sum + ms)
    : Math.max(0, ...groupsMs)
  const settleMs = Math.min(tuning.settleMs / 2 + neededMs, Math.floor(MOST_MACHINE_MS / machines.length))
  return settleMs > tuning.settleMs ? { ...tuning, settleMs } : tuning
}

/** With quick times no machine takes as long as it does. */
export function atPace(topology: Topology, { bootMs: usual }: Tuning): Topology {
  const { machines } = topology
  if (usual !== QUICK.bootMs || machines.every(({ bootMs }) => bootMs === undefined)) return topology
  return { machines: machines.map(({ bootMs: _, ...machine }) => machine) }
}

/** From the beginning of a run to that of its storm; a reboot takes as long. */
export function upMsOf(setting: Setting): number {
  const { bootMs, goodAfterMs } = forTheSlowest(setting).tuning
  return bootMs + goodAfterMs
}

/** When the windows of a cluster open and close in its storm, in milliseconds since that began. */
export function edgesOf(setting: Setting): readonly number[] {
  const { topology, tuning, startsAt } = setting
  // the storm also waits for the store's first leader, which at a quick pace comes after the machines
  const upMs = Math.max(upMsOf(setting), 2 * tuning.electionMs)
  const edges = windowEdges(topology, startsAt, upMs + tuning.stormMs)
  return edges.map((at) => at - upMs).filter((at) => at >= 0)
}
