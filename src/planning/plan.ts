// How a rollout goes on a cluster: many times as it should, and once for each group with a machine that never comes back.

import type { MachineId } from '../history/event.ts'
import { violatedBy } from '../harness/judge.ts'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { groupsOf, hasUpdates, machineOf, majorityOf, membersOf, type Topology } from '../machine/topology.ts'
import { unlockCommand } from '../machine/unlock-command.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { type Arrival, arrivalsIn, publishedAt, type Rollout, stoppedIn } from './arrivals.ts'
import { inFull } from './blackouts.ts'
import { type GroupFigures, figuresOf, spanOf } from './figures.ts'
import { type Planned, publishedIn, rolloutOf, type RolloutOptions, takingPart } from './rollout.ts'

export interface Plan {
  /** How many machines of a group may reboot at once; undefined: as the cluster's limits say. */
  readonly max: number | undefined
  readonly rollouts: number
  /** No machine takes updates: the figures are those of an operator who asks all to reboot. Absent: they are of a release. */
  readonly withoutUpdates?: true
  /** When the last machine of all had the release, and so how long the curves are. */
  readonly spanMs: number
  /** Some rollouts were given up, the shortest after so long: what did not happen in them may take longer. Absent: none was. */
  readonly cutMs?: number
  readonly groups: readonly GroupFigures[]
  /** In how many rollouts each promise broke, with those of the losses and freezes that name it. */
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
  /** The promises that broke. Absent: none. */
  readonly broken?: readonly string[]
}

/** The first machine of a group that reboots never comes back. */
export interface Loss {
  readonly group: string
  readonly machine: MachineId
  /** Of the others in its group. */
  readonly others: number
  readonly stuck: number
  /** Machines of other groups that come after it, or after others that wait for it. */
  readonly waiting: number
  /** The store has no majority without it: no group goes on, and nothing that is typed is heard. */
  readonly losesStore: boolean
  /** The track that the update server stops, as the machine's update runs out of time. Absent: none. */
  readonly stops?: string
  /** The promises that broke as the others went on, and that the same rollout keeps without the loss. Absent: none. */
  readonly broken?: readonly string[]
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
  // that something does not happen is the loss's doing; what others do meanwhile is the policy's
  const judged = judgement.invariants.filter(({ nature }) => options.lost === undefined || nature === 'safety')
  return {
    arrivals: arrivalsIn(schedule, recording.events),
    broken: violatedBy({ ...judgement, invariants: judged }),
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
  const losses = gone.map(({ group, lost }, index): Loss => ({
    ...lossOf(topology, others[index], group, lost, max ?? limits?.[group]),
    ...naming(others[index]?.broken.filter((id) => !ordinary[0]?.broken.includes(id))),
  }))
  const reached = new Set(first.flatMap(({ machine, afterMs }) => (afterMs === undefined ? [] : [machine])))
  const freezes = blackouts.map((dates, index): Freeze => {
    const rollout = others[gone.length + index]
    const times = (rollout?.arrivals ?? []).flatMap(({ machine, afterMs = Infinity }) =>
      reached.has(machine) ? [afterMs] : [],
    )
    const allMs = times.length === 0 ? Infinity : inFull(publishedIn(dates, setting), Math.max(...times))
    return { dates, allMs, ...naming(rollout?.broken) }
  })

  const withoutLoss = [...ordinary, ...others.slice(gone.length)]
  const broken = counted([...withoutLoss, ...losses].flatMap((each) => each.broken ?? []))
  const stops = ordinary.flatMap((rollout) => rollout.stopped)
  const stopped = stops.length > 0 && { stopped: counted(stops) }
  const spanMs = spanOf(arrivals)
  const cuts = withoutLoss.flatMap(({ cutMs }) => cutMs ?? [])
  const cut = cuts.length > 0 && { cutMs: Math.min(...cuts) }
  const asked = !hasUpdates(topology) && { withoutUpdates: true as const }
  const groups = figuresOf(arrivals, spanMs)
  return { max, rollouts, ...asked, spanMs, ...cut, groups, broken, ...stopped, losses, freezes }
}

const naming = (broken: readonly string[] = []): Pick<Loss, 'broken'> => (broken.length > 0 ? { broken } : {})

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
  const due = new Set(takingPart(topology).map(({ id }) => id))
  const behind = arrivals.filter((arrival) => arrival.afterMs === undefined && due.has(arrival.machine))
  const stuck = behind.flatMap((other) => (other.group === group && isStuck(other.machine) ? [other.machine] : []))
  const later = comingAfter(topology, [machine, ...stuck])
  const waiting = behind.filter((arrival) => later.has(arrival.machine)).length
  const remedy = unlockCommand(group, machine)
  const members = membersOf(topology)
  const losesStore = members.filter((id) => id !== machine).length < majorityOf(members.length)
  const stops = rollout?.stopped.find((track) => track === machineOf(topology, machine)?.channel)
  return {
    group,
    machine,
    others: others.length,
    stuck: stuck.length,
    waiting,
    losesStore,
    ...(stops && { stops }),
    remedy,
  }
}

/** The other machines that come after one of these, however many lie between. */
function comingAfter({ machines }: Topology, first: readonly MachineId[]): ReadonlySet<MachineId> {
  const all = new Set(first)
  // what is added to a set on the way has its turn too
  for (const earlier of all)
    for (const { id, after } of machines) if (!all.has(id) && after?.includes(earlier)) all.add(id)
  for (const id of first) all.delete(id)
  return all
}
