// How a rollout goes on a cluster: many times as it should, and once for each group with a machine that never comes back.

import type { MachineId } from '../history/event.ts'
import { violatedBy } from '../harness/judge.ts'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { groupsOf, machineOf, majorityOf, membersOf, type Topology } from '../machine/topology.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { type Arrival, arrivalsIn, publishedAt, type Rollout, stoppedIn } from './arrivals.ts'
import { type GroupFigures, figuresOf, spanOf } from './figures.ts'
import { lastDayOf, type Planned, rolloutOf, type RolloutOptions } from './rollout.ts'

export interface Plan {
  /** How many machines of a group may reboot at once; undefined: as the cluster's limits say. */
  readonly max: number | undefined
  readonly rollouts: number
  /** When the last machine of all had the release, and so how long the curves are. */
  readonly spanMs: number
  /** Some rollouts were given up, the shortest after so long: what did not happen in them may take longer. Absent: none was. */
  readonly cutMs?: number
  readonly groups: readonly GroupFigures[]
  /** In how many rollouts each promise broke. */
  readonly broken: Readonly<Record<string, number>>
  /** In how many the update server stopped each track. Absent: in none. */
  readonly stopped?: Readonly<Record<string, number>>
  readonly losses: readonly Loss[]
  readonly freezes: readonly Freeze[]
}

/** What becomes of a release that is published as dates begin on which machines do not reboot. */
export interface Freeze {
  /** `2026-12-20..2027-01-03` */
  readonly dates: string
  /** From the publication until all have it that otherwise would; Infinity: never. */
  readonly allMs: number
}

/** The first machine of a group that reboots never comes back. */
export interface Loss {
  readonly group: string
  readonly machine: MachineId
  /** Of the others in its group. */
  readonly others: number
  readonly stuck: number
  /** Machines of other groups that come after it, and wait for it. */
  readonly waiting: number
  /** The store has no majority without it: no group goes on, and nothing that is typed is heard. */
  readonly losesStore: boolean
  /** The track that the update server stops, as the machine's update runs out of time. Absent: none. */
  readonly stops?: string
  /** What to type, so that they go on. */
  readonly remedy: string
}

/** A rollout that a plan wants to know of. */
export interface Asked extends RolloutOptions {
  readonly number: number
}

/** How one goes. Each is the same wherever it is simulated. */
export function simulated(world: InstantWorld, setting: Planned, { number, ...options }: Asked): Rollout {
  const { schedule, recording, judgement } = runTrialNow(world, rolloutOf(setting, number, options), reference)
  const { verdict, waits = [] } = judgement
  const isCut = verdict === 'undecided' || verdict === 'harness-fault' || waits.some(({ forGood }) => !forGood)
  return {
    arrivals: arrivalsIn(schedule, recording.events),
    broken: violatedBy(judgement),
    stuck: waits.flatMap(({ machines, forGood }) => (forGood ? machines : [])),
    stopped: stoppedIn(recording.events),
    cutMs: isCut ? recording.endedAt - publishedAt(recording.events) : undefined,
  }
}

/** Yields rollouts, none of which needs another, and is resumed with how they went, in the same order. */
export function* plan(
  setting: Planned,
  rollouts: number,
  max?: number,
): Generator<readonly Asked[], Plan, readonly Rollout[]> {
  const { topology, limits } = setting
  const ordinary = yield Array.from({ length: rollouts }, (_, number) => ({ number, max }))
  const arrivals = ordinary.map((rollout) => rollout.arrivals)
  const [first = []] = arrivals

  const gone = groupsOf(topology).flatMap((group) => {
    const lost = firstOf(group, first)
    return lost === undefined ? [] : [{ group, lost }]
  })
  const blackouts = [...new Set(topology.machines.flatMap(({ blackout = [] }) => blackout))]
  const others = yield [
    ...gone.map(({ lost }) => ({ number: 0, max, lost })),
    ...blackouts.map((blackout) => ({ number: 0, max, blackout })),
  ]
  const arrivedIn = (index: number): readonly Arrival[] => others[index]?.arrivals ?? []
  const losses = gone.map(({ group, lost }, index) =>
    lossOf(topology, others[index], group, lost, max ?? limits?.[group]),
  )
  const reached = new Set(first.flatMap(({ machine, afterMs }) => (afterMs === undefined ? [] : [machine])))
  const freezes = blackouts.map((dates, index) => {
    const times = arrivedIn(gone.length + index).flatMap(({ machine, afterMs = Infinity }) =>
      reached.has(machine) ? [afterMs] : [],
    )
    return { dates, allMs: lastDayOf(dates, topology).skippedMs + (times.length === 0 ? Infinity : Math.max(...times)) }
  })

  const withoutLoss = [...ordinary, ...others.slice(gone.length)]
  const broken = counted(withoutLoss.flatMap((rollout) => rollout.broken))
  const stops = ordinary.flatMap((rollout) => rollout.stopped)
  const stopped = stops.length > 0 && { stopped: counted(stops) }
  const spanMs = spanOf(arrivals)
  const cuts = withoutLoss.flatMap(({ cutMs }) => cutMs ?? [])
  const cut = cuts.length > 0 && { cutMs: Math.min(...cuts) }
  return { max, rollouts, spanMs, ...cut, groups: figuresOf(arrivals, spanMs), broken, ...stopped, losses, freezes }
}

const counted = (names: readonly string[]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(names, (name) => name)].map(([name, all]) => [name, all.length]))

const firstOf = (group: string, arrivals: readonly Arrival[]): MachineId | undefined =>
  arrivals
    .filter((arrival) => arrival.group === group && arrival.rebootsMs !== undefined)
    .toSorted((one, other) => (one.rebootsMs ?? 0) - (other.rebootsMs ?? 0))[0]?.machine

function lossOf(topology: Topology, rollout: Rollout | undefined, group: string, machine: MachineId, max = 1): Loss {
  const arrivals = (rollout?.arrivals ?? []).filter((arrival) => arrival.machine !== machine)
  const others = arrivals.filter((arrival) => arrival.group === group)
  // where there is a second slot, one that has not come yet may only wait for its window
  const isStuck = (other: MachineId): boolean => max <= 1 || rollout?.stuck.includes(other) === true
  const stuck = others.filter((other) => other.afterMs === undefined && isStuck(other.machine)).length
  const later = new Set(topology.machines.flatMap(({ id, after = [] }) => (after.includes(machine) ? [id] : [])))
  const waiting = arrivals.filter((arrival) => later.has(arrival.machine) && arrival.afterMs === undefined).length
  const remedy = `locksmithctl unlock ${machine}${group === '' ? '' : ` --group ${group}`}`
  const members = membersOf(topology)
  const losesStore = members.filter((id) => id !== machine).length < majorityOf(members.length)
  const stops = rollout?.stopped.find((track) => track === machineOf(topology, machine)?.channel)
  return { group, machine, others: others.length, stuck, waiting, losesStore, ...(stops && { stops }), remedy }
}
