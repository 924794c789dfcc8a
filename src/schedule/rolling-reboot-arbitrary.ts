// A rolling reboot under replicas that are slow to come back: the next machine may go only when they answer again. That is judged
// only where all had come up before, and amid other steps they seldom do. So it takes the place of a schedule's steps, and what goes
// wrong in it is aimed at the first replica's way back: at the machine that reboots, or at the one that takes over.

import { reboots } from '../actions/ask-reboot.ts'
import { globalReplica, replica } from '../actions/units-arbitrary.ts'
import { delayOf } from '../faults/slowed.ts'
import { answersWithinMs } from '../machine/fleet.ts'
import { firstFleetOf, hasUpdates, membersOf, type Topology } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { hasHours } from '../machine/window.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'
import { RESTART_MS } from './ways.ts'

/** Of the schedules whose cluster is fit for it. */
const ONE_IN = 10

/** More would only take longer. */
const MOST_MACHINES = 3

/** Longer than any trial. */
const NEVER_MS = 1_000_000_000

/** Undefined: it is not this schedule's turn, or its cluster has no machines for that. */
export function asRollingReboot(schedule: Schedule): Schedule | undefined {
  const { topology, tuning } = schedule
  const chance = scattered(schedule.seed)
  if (below(ONE_IN, chance, 120) !== 0) return undefined
  const machines = rollingIn(topology)
  const next = numbersFrom(chance + 121)
  const replicas = next(3) === 0 ? MOST_MACHINES : MOST_MACHINES - 1
  // of machines that have equally few units, fleet takes the first
  const [first, heir] = [pickingBy(next)(machines.slice(0, replicas)), machines[replicas]]
  if (first === undefined || machines.length < 2) return undefined

  const { bootMs, goodAfterMs, callTimeoutMs } = tuning
  const rebootMs = bootMs + goodAfterMs + callTimeoutMs
  // a boot is good in spite of a replica that is silent for longer
  const slowMs = Math.min(rebootMs + next(rebootMs), Math.floor((0.8 * answersWithinMs(tuning)) / startsIn(tuning)))
  const slowly = next(3) === 0 ? 'to start' : 'to answer'
  // nor may one that is broken hold up all reboots
  const isBroken = (index: number): boolean => index === replicas - 1 && below(8, chance, 185) === 0
  const units =
    below(5, chance, 122) === 0
      ? [globalReplica(slowMs)]
      : Array.from({ length: replicas }, (_, index) =>
          isBroken(index) ? replica(index + 1, 'to answer', NEVER_MS) : replica(index + 1, slowly, slowMs),
        )
  const starts = units.map(({ name: unit, text: file }): Step => ({
    when: { at: 0 },
    do: 'start-unit',
    machine: first,
    unit,
    file,
  }))
  const asks = machines.map((machine): Step => {
    const at = slowMs + (machine === first ? 2 : 3) * callTimeoutMs
    return { when: { at }, do: 'ask-reboot', machine }
  })
  const way = heir === undefined || next(2) === 0 ? backAgain(first) : takingOver(heir)
  const troubles =
    next(4) === 0 ? hardOfHearing(machines, rebootMs + slowMs) : troubleOn(way, slowMs, callTimeoutMs, next)
  return { ...schedule, steps: [...starts, ...asks, ...troubles] }
}

/**
 * How many starts of a replica have to fit into the time for which a boot waits. A long fence kills it in a trouble that the session
 * outlives, and whoever waits may never see that it began anew.
 */
const startsIn = ({ fleet }: Tuning): number => (fleet && 4 * fleet.fenceMs > 1_000 * fleet.ttlSeconds ? 4 : 1)

/** Each machine that is back has to ask whether the replicas are. Some answers get through, or it would not get as far as asking that. */
const hardOfHearing = (machines: readonly string[], forMs: number): readonly Step[] =>
  machines.map((machine) => ({
    when: { on: 'fleet.joined', machine, plusMs: 0 },
    ...{ do: 'lose-answer', machine, calls: 'reads', applied: false, oneIn: 3, forMs },
  }))

/** The machines that take part. None where they may wait for a window, or where the cluster is there for another story. */
function rollingIn(topology: Topology): readonly string[] {
  const isForAnother = hasUpdates(topology) || topology.machines.some((each) => each.spare === true || hasHours(each))
  if (isForAnother || membersOf(topology).length === 0) return []
  const rebootable = reboots(topology)
  return firstFleetOf(topology)
    .filter((id) => rebootable.includes(id))
    .slice(0, MOST_MACHINES)
}

const backAgain = (machine: string) => ({ machine, events: ['boot.started', 'fleet.joined'] }) as const
const takingOver = (machine: string) => ({ machine, events: ['unit.placed', 'unit.claimed', 'unit.up'] }) as const

/** One fault of the machine, or now and then none. Most last about as long as the replica takes. */
function troubleOn(
  { machine, events }: ReturnType<typeof backAgain | typeof takingOver>,
  slowMs: number,
  callTimeoutMs: number,
  next: (most: number) => number,
): readonly Step[] {
  const pick = pickingBy(next)
  const when = { on: pick(events) ?? events[0], machine, plusMs: next(pick([20, 20, callTimeoutMs, slowMs]) ?? 0) }
  const on = { when, machine, forMs: Math.ceil(slowMs / 2) + next(slowMs) }
  const lost = { ...on, do: 'lose-answer', applied: false, ...(next(2) === 0 && { oneIn: 2 }) } as const
  const troubles: readonly (Step | undefined)[] = [
    undefined,
    { ...lost, calls: 'reads' },
    { ...lost, calls: 'writes' },
    { ...on, do: 'cut', direction: 'both' },
    {
      ...on,
      do: 'slow-watches',
      delayMs: delayOf(callTimeoutMs / 2) + next(callTimeoutMs),
    },
    { ...on, do: 'crash-daemon', daemon: 'fleet', forMs: 1 + next(pick([RESTART_MS, slowMs]) ?? 0) },
  ]
  const trouble = pick(troubles)
  return trouble ? [trouble] : []
}
