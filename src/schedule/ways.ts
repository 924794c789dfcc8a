// The ways that the programs of a cluster go, one step after the other: where a fault is aimed.

import { reboots } from '../actions/ask-reboot.ts'
import type { Calls } from '../machine/control.ts'
import type { Daemon } from '../machine/platform.ts'
import { fleetOf, type MachineSpec, membersOf, type Topology, updatersOf } from '../machine/topology.ts'
import type { TriggerEvent } from './schedule.ts'

/** The steps of an update's way: to lose power at each of them is what two slots are for. */
export const UPDATE_TRIGGERS: readonly TriggerEvent[] = [
  'rollout.granted',
  'slot.writing',
  'slot.written',
  'update.installed',
  'boot.slot',
  'update.rolled-back',
]

/** The steps of a unit's way to its machine. */
export const FLEET_TRIGGERS: readonly TriggerEvent[] = [
  'fleet.joined',
  'engine.leads',
  'unit.placed',
  'unit.claimed',
  'unit.up',
]

/** The steps of a machine's way to its reboot, and from there to the end of its lock. */
export const LOCK_TRIGGERS: readonly TriggerEvent[] = [
  'lock.attempt',
  'lock.granted',
  'reboot.started',
  'boot.started',
  'boot.good',
]

/** systemd starts a program again so soon, unless its unit says otherwise. */
export const RESTART_MS = 100

/** A program that does one thing after the other. */
export interface Way {
  readonly daemon: Daemon
  readonly machines: readonly string[]
  readonly steps: readonly TriggerEvent[]
  /** Steps that it takes only where something has gone wrong, or is taken back. */
  readonly detours?: readonly TriggerEvent[]
  /** What it asks of others on its way. */
  readonly calls: readonly Calls[]
}

/** The calls by which a machine takes a slot and gives it back. */
export const lockCallsOf = ({ strategy }: MachineSpec) => (strategy === 'fleetlock' ? 'requests' : 'writes')

/** Those that ask a FleetLock server for their slot. */
const askingServers = ({ machines }: Topology): readonly string[] =>
  machines.flatMap(({ id, strategy, spare: isSpare }) => (strategy === 'fleetlock' && !isSpare ? [id] : []))

export function waysIn(topology: Topology): readonly Way[] {
  const hasStore = membersOf(topology).length > 0
  const ways: readonly Way[] = [
    {
      daemon: 'update engine',
      machines: updatersOf(topology),
      steps: UPDATE_TRIGGERS,
      detours: ['update.failed', 'update.refused'],
      calls: ['requests', 'disk'],
    },
    {
      daemon: 'fleet',
      machines: fleetOf(topology),
      steps: FLEET_TRIGGERS,
      detours: ['unit.displaced', 'unit.down', 'fleet.fenced', 'reboot.started'],
      calls: ['writes', 'writes', 'reads'],
    },
    {
      daemon: 'lock daemon',
      machines: hasStore ? reboots(topology) : [],
      steps: LOCK_TRIGGERS,
      calls: ['writes', 'reads'],
    },
    { daemon: 'lock daemon', machines: askingServers(topology), steps: LOCK_TRIGGERS, calls: ['requests'] },
  ]
  return ways.filter(({ machines }) => machines.length > 0)
}
