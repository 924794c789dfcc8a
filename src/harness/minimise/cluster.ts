// What minimising does about the cluster: one of a few plain ones, if that will do, or else its own with less in it.

import { reboots } from '../../actions/ask-reboot.ts'
import { oddTimesIn } from '../../machine/odd-times.ts'
import { hasFleet, hasUpdates, type MachineSpec, membersOf, type Topology, updatersOf } from '../../machine/topology.ts'
import { QUICK, QUICK_UPDATES, REALISTIC, REALISTIC_UPDATES, type Tuning } from '../../machine/tuning.ts'
import { fleetTimes } from '../../schedule/fleet-arbitrary.ts'
import { namedBy, notApplicable, renamed } from '../../schedule/kinds.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'
import { slowOrderMs } from '../../schedule/slow-orders-arbitrary.ts'
import type { Search } from './search.ts'
import { withOneWindow } from './windows.ts'

type Place = Pick<MachineSpec, 'roles' | 'group'>

const BOTH: Place = { roles: ['etcd', 'worker'], group: '' }
const WORKER: Place = { roles: ['worker'], group: '' }
const APP: Place = { roles: ['worker'], group: 'app' }

/**
 * Clusters that somebody would build, of so many machines: all have a member, or one has the only one. That may stand at any place,
 * since machines are called by the order in which steps name them. Or workers have a lock of their own.
 */
function plainPlaces(size: number): readonly (readonly Place[])[] {
  const places = Array.from({ length: size }, (_, index) => index)
  return [
    ...(size > 1 && size <= 5 ? [places.map(() => BOTH)] : []),
    ...places.map((member) => places.map((index) => (index === member ? BOTH : WORKER))),
    ...(size > 2 ? [places.map((index) => (index === size - 1 ? BOTH : APP))] : []),
  ]
}

/** A small cluster has no more. */
export const FEW_MACHINES = 3

/** The size of the largest small cluster that is no larger than its own. */
export const noLargerThan = ({ topology }: Schedule): number => Math.min(FEW_MACHINES, topology.machines.length)

/** The smallest plain cluster that will do, of so many machines at most; absent: of as many as the find has. */
export function plainCluster(search: Search, mostMachines?: number): void {
  onPlainClusters(search.best, mostMachines).some((candidate) => search.try(candidate))
}

/** Larger ones are many, and slow to play: dropping machines gets there sooner. */
export const smallCluster = (search: Search): void => plainCluster(search, noLargerThan(search.best))

/**
 * The schedule on each plain cluster that is no larger than this, or else than its own, the smallest first; then, where machines have hours
 * or take their time, with those on its first machine, and on all.
 */
export function onPlainClusters(
  schedule: Schedule,
  mostMachines = schedule.topology.machines.length,
): readonly Schedule[] {
  const sizes = Array.from({ length: mostMachines }, (_, index) => index + 1)
  const plain = sizes.flatMap((size) => plainPlaces(size).map((places) => onCluster(schedule, places)))
  if (schedule.topology.machines.some(({ after }) => after)) plain.push(...plain.flatMap(withLastInOrder))
  const own = schedule.topology.machines.map(timesOf).find((times) => Object.keys(times).length > 0)
  if (own === undefined) return plain
  const { startsAt } = schedule
  return plain.flatMap((candidate) => {
    const { machines } = candidate.topology
    return [
      candidate,
      ...[...new Set([1, machines.length])].map((count) => ({
        ...candidate,
        ...(startsAt === undefined ? {} : { startsAt }),
        topology: { machines: machines.map((machine, index) => (index < count ? { ...machine, ...own } : machine)) },
      })),
    ]
  })
}

/** Of those that update, the last one comes after the others. */
function withLastInOrder(schedule: Schedule): readonly Schedule[] {
  const { machines } = schedule.topology
  const updaters = updatersOf(schedule.topology)
  const [after, last] = [updaters.slice(0, -1), updaters.at(-1) ?? '']
  return after.length === 0 ? [] : [{ ...schedule, topology: withOne(machines, last, (each) => ({ ...each, after })) }]
}

/** What a machine follows, whether and when it may reboot, and how long that takes. */
const timesOf = ({ channel, strategy, window, blackout, bootMs, soakMs }: MachineSpec): Partial<MachineSpec> => ({
  ...(channel !== undefined && channel !== 'alpha' && { channel }),
  ...(strategy === 'off' && { strategy }),
  ...(window && { window }),
  ...(blackout && { blackout }),
  ...(bootMs === undefined ? {} : { bootMs }),
  ...(soakMs === undefined ? {} : { soakMs }),
})

/**
 * The same steps there, but for those that this cluster has nothing for. Machines that the steps name come first, and stand in for
 * those that it has no room for.
 */
function onCluster(schedule: Schedule, places: readonly Place[]): Schedule {
  const { startsAt: _, ...others } = schedule
  const { topology } = schedule
  const ids = [...new Set([...schedule.steps.flatMap(namedBy), ...topology.machines.map(({ id }) => id)])]
  const bare = places.map((place, index): MachineSpec => ({
    ...{ id: ids[index] ?? `m${index}`, ...place, strategy: 'etcd-lock' },
    ...(hasFleet(topology) && { fleet: { metadata: {} } }),
  }))
  const rebootable = reboots({ machines: bare })
  const machines = bare.map((machine): MachineSpec => {
    if (!hasUpdates(topology)) return machine
    // where each reboot would take the store's quorum, on any platform, machines update and stay up
    if (rebootable.length === 0) return { ...machine, strategy: 'off', channel: 'alpha' }
    return rebootable.includes(machine.id) ? { ...machine, channel: 'alpha' } : machine
  })
  const folded = new Map(ids.map((id, index) => [id, ids[index % places.length] ?? id]))
  const groups = new Set(places.map(({ group }) => group))
  const steps = schedule.steps
    .map((step) => renamed(step, folded))
    .map((step) =>
      'group' in step && step.group !== undefined && !groups.has(step.group) ? { ...step, group: '' } : step,
    )
  return fitting({ ...others, steps, topology: { machines } })
}

/** Without the steps that the cluster has nothing for. */
const fitting = (schedule: Schedule): Schedule => {
  const { steps, topology } = schedule
  const there = new Set(topology.machines.map(({ id }) => id))
  return {
    ...schedule,
    steps: steps.filter(
      (step) => namedBy(step).every((id) => there.has(id)) && notApplicable(step, topology) === undefined,
    ),
  }
}

/**
 * A machine, with the steps that name it; the last first. Not the last member: without a store nothing comes up, and that would
 * be all that is left of the find.
 */
export function dropMachines(search: Search): void {
  for (const { id } of search.best.topology.machines.toReversed()) {
    const { topology } = search.best
    if (topology.machines.length === 1) return
    const fewer = { machines: topology.machines.filter((machine) => machine.id !== id).map(notAfter(id)) }
    if (membersOf(fewer).length === 0 && membersOf(topology).length > 0) continue
    search.try(fitting({ ...search.best, topology: fewer }))
  }
}

/** The machine, where this one does not come before it. */
const notAfter =
  (id: string) =>
  ({ after, ...machine }: MachineSpec): MachineSpec => {
    const others = after?.filter((first) => first !== id) ?? []
    return others.length === 0 ? machine : { ...machine, after: others }
  }

/** Machines that no step names stand in another order. */
export function otherPlaces(search: Search): void {
  const { steps, topology } = search.best
  const named = new Set(steps.flatMap(namedBy))
  const { machines } = topology
  machines.some((machine, index) => {
    const next = machines[index + 1]
    if (next === undefined || named.has(machine.id) || named.has(next.id)) return false
    return search.try({ ...search.best, topology: { machines: machines.toSpliced(index, 2, next, machine) } })
  })
}

/** Each machine as it would be if nobody had said anything special of it. */
export function plainMachines(search: Search): void {
  for (const { id } of search.best.topology.machines) {
    const less: readonly ((machine: MachineSpec) => MachineSpec)[] = [
      (machine) => ({ ...machine, strategy: 'etcd-lock' }),
      (machine) => ({ ...machine, group: '' }),
      (machine) => ({ ...machine, roles: BOTH.roles }),
      ({ after: _, ...machine }) => machine,
      ({ channel: _, after: __, ...machine }) => machine,
      ({ fleet: _, ...machine }) => machine,
      ({ window: _, ...machine }) => machine,
      withOneWindow,
      ({ blackout: _, ...machine }) => machine,
      ({ timeZone: _, ...machine }) => machine,
      ({ bootMs: _, ...machine }) => machine,
      ({ soakMs: _, ...machine }) => machine,
      ({ spare: _, ...machine }) => machine,
    ]
    for (const plainer of less) {
      const { machines } = search.best.topology
      search.try(fitting({ ...search.best, topology: withOne(machines, id, plainer) }))
    }
  }
}

export const withOne = (
  machines: readonly MachineSpec[],
  id: string,
  change: (machine: MachineSpec) => MachineSpec,
): Topology => ({ machines: machines.map((machine) => (machine.id === id ? change(machine) : machine)) })

/** Each machine that updates itself follows another channel. */
export const following = ({ machines }: Topology, instead: (channel: string) => string): Topology => ({
  machines: machines.map((each) => (each.channel === undefined ? each : { ...each, channel: instead(each.channel) })),
})

/** Short times, and those that nobody needs left out. Steps come as they did, or as much sooner as calls, leases or boots are. */
export function plainTuning(search: Search): void {
  const { best } = search
  const quick = quickFor(best.topology)
  const measures = [() => 1, ...PACES]
  // one that needs production's times seldom needs the longer storm that was drawn with them
  const tunings = [
    quick,
    ...withExtrasOf(best.tuning, quick),
    realisticFor(best.topology),
    ...withoutAnExtra(best.tuning),
  ]
  tunings.some((tuning) =>
    measures.some((of) =>
      search.try({ ...best, tuning, steps: best.steps.map((step) => scaled(step, of(tuning) / of(best.tuning))) }),
    ),
  )
}

/** Each time that was drawn longer or shorter is that of the pace again, if the find can do without. */
export function usualTimes(search: Search): void {
  for (const { time, usual } of oddTimesIn(search.best.tuning)) {
    search.try({ ...search.best, tuning: time.set(search.best.tuning, usual) })
  }
}

/** What no pace has: small pages and slow orders. A find may need one of them and not its times, or the other way round. */
const extrasIn = ({ fleet }: Tuning) => (['pageKeys', 'orderMs'] as const).filter((name) => fleet?.[name] !== undefined)

function withExtrasOf(own: Tuning, { fleet, ...others }: Tuning): readonly Tuning[] {
  const { pageKeys, orderMs } = own.fleet ?? {}
  if (fleet === undefined || extrasIn(own).length === 0) return []
  const extras = { ...(pageKeys && { pageKeys }), ...(orderMs && { orderMs: slowOrderMs(others) }) }
  return [{ ...others, fleet: { ...fleet, ...extras } }]
}

function withoutAnExtra(tuning: Tuning): readonly Tuning[] {
  const { fleet: own } = tuning
  if (own === undefined) return []
  return extrasIn(tuning).map((name) => {
    const fleet = { ...own }
    delete fleet[name]
    return { ...tuning, fleet }
  })
}

const PACES: readonly ((tuning: Tuning) => number)[] = [
  ({ callTimeoutMs }) => callTimeoutMs,
  ({ fleet, updates }) => fleet?.ttlSeconds ?? updates?.initialMs ?? 1,
  ({ bootMs, goodAfterMs }) => bootMs + goodAfterMs,
]

export const quickFor = (topology: Topology): Tuning => timesFor(topology, QUICK, QUICK_UPDATES)
export const realisticFor = (topology: Topology): Tuning => timesFor(topology, REALISTIC, REALISTIC_UPDATES)

/** The times of one pace, with all that the cluster needs. */
function timesFor(topology: Topology, plain: Tuning, updating: Tuning): Tuning {
  const times = hasUpdates(topology) ? updating : plain
  return hasFleet(topology) ? fleetTimes(times) : times
}

/** Up to here a time is about latencies, which are the same at any pace. */
const LATENCIES_MS = 50

function scaled(step: Step, by: number): Step {
  const time = (ms: number): number => Math.max(Math.min(ms, LATENCIES_MS), Math.round(ms * by))
  const when = 'at' in step.when ? { at: time(step.when.at) } : { ...step.when, plusMs: time(step.when.plusMs) }
  if (step.do === 'slow-watches') return { ...step, when, forMs: time(step.forMs), delayMs: time(step.delayMs) }
  if (step.do === 'lose-answer' && step.heldMs)
    return { ...step, when, forMs: time(step.forMs), heldMs: time(step.heldMs) }
  return 'forMs' in step && step.forMs !== undefined ? { ...step, when, forMs: time(step.forMs) } : { ...step, when }
}
