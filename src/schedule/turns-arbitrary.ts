// Sets some machines apart as they take turns: one comes after all others, or all soak, or some take longer to boot; the clock of one is
// wrong when the others' windows open; or all workers ask one server for their lock. Which clusters are like that follows from the
// schedule's own seed, so that this takes no draw from all the rest.

import { reboots } from '../actions/ask-reboot.ts'
import { hasFleet, type MachineSpec, majorityOf, membersOf, type Topology } from '../machine/topology.ts'
import { edgesOf } from './own-times.ts'
import { scattered } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'
import { busyMs } from './workload-arbitrary.ts'

/** One cluster in so many is of each kind. Whatever delays reboots hides what happens when they follow each other closely. */
const KINDS = 12

export function apartInTurns(schedule: Schedule): Schedule {
  const { topology, tuning, seed } = schedule
  // units have enough to do with reboots that follow each other
  if (hasFleet(topology)) return schedule
  const chance = scattered(seed + 1) // not that of the late changes: each kind is to meet all of them
  switch (chance % KINDS) {
    case 0: {
      const soakMs = 4 * (tuning.bootMs + tuning.goodAfterMs)
      const soaking = longer(
        schedule,
        (machine) => (machine.strategy === 'reboot' ? machine : { ...machine, soakMs }),
        soakMs,
      )
      return { ...soaking, steps: [...whileSoaking(schedule, soakMs, chance), ...soaking.steps] }
    }
    case 1: {
      const bootMs = 3 * tuning.bootMs
      return longer(schedule, (machine, index) => (index % 2 === 0 ? machine : { ...machine, bootMs }), bootMs)
    }
    case 2:
      return { ...schedule, topology: lastAfterOthers(schedule) }
    case 3:
      return waitsOnLossyLink({ ...schedule, topology: lastAfterOthers(schedule) })
    case 4:
      return { ...schedule, steps: [...offItsWindow(schedule, chance), ...schedule.steps] }
    case 5:
      return servedWithoutStore(schedule)
    default:
      return schedule
  }
}

/** @param longerMs by so much each turn takes longer. All have to fit in before the trial is judged, also those of a second release */
function longer(
  schedule: Schedule,
  changed: (machine: MachineSpec, index: number) => MachineSpec,
  longerMs: number,
): Schedule {
  const { topology, tuning } = schedule
  const machines = topology.machines.map(changed)
  const settleMs = tuning.settleMs + 2 * machines.length * longerMs
  return { ...schedule, topology: { machines }, tuning: { ...tuning, settleMs } }
}

/** As it was, where fewer than two machines take updates and their turns. */
function lastAfterOthers({ topology, steps }: Schedule): Topology {
  // a FleetLock server knows of no order
  const served = new Set(
    steps.flatMap((step) => (step.do === 'configure' && step.strategy === 'fleetlock' ? [step.machine] : [])),
  )
  const updaters = topology.machines.filter(({ channel }) => channel !== undefined)
  const last = updaters.findLast(({ id, strategy }) => strategy === 'etcd-lock' && !served.has(id))
  const after = updaters.flatMap(({ id }) => (id === last?.id ? [] : [id]))
  if (last === undefined || after.length === 0) return topology
  return { machines: topology.machines.map((machine) => (machine === last ? { ...machine, after } : machine)) }
}

/** Whoever comes after others has to ask how far they are, again and again: every second of its reads is lost. It writes nothing meanwhile. */
function waitsOnLossyLink(schedule: Schedule): Schedule {
  const machine = schedule.topology.machines.find(({ after }) => after !== undefined)?.id
  if (machine === undefined || membersOf(schedule.topology).length === 0) return schedule
  const lossy: Step = {
    when: { at: 0 },
    ...{ do: 'lose-answer', machine, calls: 'reads', applied: true, oneIn: 2, forMs: busyMs(schedule) },
  }
  return { ...schedule, steps: [lossy, ...schedule.steps] }
}

/**
 * The lock daemon of a machine that soaks crashes; or in each second cluster the machine is to reboot again, from before its boot is good
 * or from the soak on. Nothing where none may be asked to reboot.
 */
function whileSoaking({ topology, tuning }: Schedule, soakMs: number, chance: number): readonly Step[] {
  const rebootable = reboots(topology)
  const [machine] = rebootable.slice(chance % Math.max(1, rebootable.length))
  if (machine === undefined) return []
  const within = (ms: number): number => Math.floor(((chance % 97) / 97) * ms)
  const asked: Step = { when: { at: 0 }, do: 'ask-reboot', machine }
  if (chance % (2 * KINDS) !== 0)
    return [asked, { ...asked, when: { on: 'boot.started', machine, plusMs: within(2 * tuning.goodAfterMs) } }]
  return [
    asked,
    {
      when: { on: 'boot.good', machine, plusMs: within(soakMs) },
      ...{ do: 'crash-daemon', machine, daemon: 'lock daemon', forMs: 1 + (chance % 89) },
    },
  ]
}

/** A machine that is to reboot goes by a clock that is not there yet when its window opens or closes, or that has been there before. */
function offItsWindow(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const rebootable = new Set(reboots(topology))
  const windowed = topology.machines.filter(({ id, window }) => window !== undefined && rebootable.has(id))
  const [spec] = windowed.slice(chance % Math.max(1, windowed.length))
  const [edge] = edgesOf(schedule)
  if (spec === undefined || edge === undefined) return []
  const [machine, edgeMs] = [spec.id, Math.ceil(edge)]
  const skewMs = chance % (2 * KINDS) < KINDS ? -edgeMs - 60_000 : Math.max(5_000, edgeMs + tuning.callTimeoutMs)
  return [
    { when: { at: 0 }, do: 'set-clock', machine, skewMs, forMs: edgeMs + tuning.callTimeoutMs },
    { when: { at: 0 }, do: 'ask-reboot', machine },
  ]
}

/** The workers ask a FleetLock server, whose store has no majority when they first do. As it was, where no group has workers alone. */
function servedWithoutStore(schedule: Schedule): Schedule {
  const { topology, tuning } = schedule
  const isServed = ({ group, roles, strategy }: MachineSpec): boolean =>
    group !== '' && !roles.includes('etcd') && strategy === 'etcd-lock'
  const served = topology.machines.filter(isServed)
  const members = membersOf(topology)
  if (served.length === 0 || members.length === 0) return schedule
  const forMs = tuning.bootMs + 4 * tuning.callTimeoutMs
  const down = members.slice(0, majorityOf(members.length))
  return {
    ...schedule,
    topology: {
      machines: topology.machines.map((machine) =>
        isServed(machine) ? { ...machine, strategy: 'fleetlock' } : machine,
      ),
    },
    steps: [
      ...down.map((machine): Step => ({ when: { at: 0 }, do: 'power-cut', machine, forMs })),
      ...served.map(({ id }): Step => ({ when: { at: tuning.callTimeoutMs }, do: 'ask-reboot', machine: id })),
      ...schedule.steps,
    ],
  }
}
