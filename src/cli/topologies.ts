// Which cluster is meant: one that seatrial knows by name, or that of a schedule file, which has times of its own.

import type { SetPolicy } from '../actions/set-policy.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import { startWithoutWait } from '../harness/head-start.ts'
import type { Setting } from '../machine/setting.ts'
import { TOPOLOGIES } from '../machine/topologies.ts'
import { hasFleet, strategyOf, type Topology } from '../machine/topology.ts'
import { REALISTIC } from '../machine/tuning.ts'
import { hasHours, spansOf, startOf } from '../machine/window.ts'
import { printableLine } from '../reporting/printable.ts'
import { count } from '../reporting/time-words.ts'
import type { Pace } from '../schedule/arbitrary.ts'
import { isAtBeginning, type Limits, limitsIn, policiesIn, setsOneOf } from '../schedule/own-policy.ts'
import { pacedFor } from '../schedule/own-times.ts'
import type { Step } from '../schedule/schedule.ts'
import { slipsOfSteps } from '../schedule/slips.ts'
import { unitsBrought, unitsNamedIn } from '../schedule/with-units.ts'
import { misspeltApps, passedOverIn } from './doubts.ts'
import { downAtOnce } from './down-at-once.ts'
import { UsageError } from './exit.ts'
import { readSetting, withItsFiles } from './files.ts'
import { windowsOfNoLength } from './no-length.ts'
import { statOf } from './read-text.ts'
import { refuse } from './slips.ts'

/** What to write where units have no machine. */
export const WITH_FLEET = 'expected a group with "units: {}", or in a schedule a machine with "fleet"'

/** A cluster as a hunt takes it. */
export interface OwnCluster extends Omit<Partial<Setting>, 'topology'> {
  readonly topology: Topology
  readonly limits?: Limits | undefined
  /** The units that its file brings. */
  readonly unitFiles?: readonly DrawnUnit[] | undefined
  /** Those of them that its steps do not start, or do not expect to run. */
  readonly needNotRun?: readonly string[] | undefined
  /** Those that are left to a timer, a path or another unit. */
  readonly triggered?: readonly string[] | undefined
}

export interface TakenApart {
  /** The machines, with what a file says beside them: its times, its calendar, its apps, its units. */
  readonly cluster: OwnCluster
  /** Those of the update server, from the beginning. A hunt draws its own. */
  readonly policies: readonly SetPolicy[]
  /** The steps that set neither these nor the cluster's limits. */
  readonly others: readonly Step[]
}

/**
 * @param text a name, or the path of a schedule
 * @throws UsageError
 */
export async function takenApart(text: string): Promise<TakenApart> {
  if (Object.hasOwn(TOPOLOGIES, text)) return withoutSteps({ topology: TOPOLOGIES[text] as Topology })
  if (/^[\w-]+$/.test(text) && statOf(text)?.isFile() !== true) {
    const known = Object.keys(TOPOLOGIES).join(', ')
    throw new UsageError(`there is no topology "${text}", expected one of ${known}, or the path of a schedule`)
  }
  const schedule = await readSetting(text)
  const { topology, tuning, apps, steps } = schedule
  const startsAt = startWithoutWait(schedule)
  const brings = steps.some((step) => 'file' in step)
  const units = brings && hasFleet(topology) ? unitsBrought(withItsFiles(text, schedule)) : {}
  const limits = limitsIn(steps)
  const cluster = { topology, tuning, startsAt, apps, ...(Object.keys(limits).length > 0 && { limits }), ...units }
  const isTaken = (step: Step): boolean => (step.do === 'set-policy' && isAtBeginning(step)) || setsOneOf(limits, step)
  refuse(text, slipsOfSteps(schedule, isTaken))
  return { cluster, policies: policiesIn(steps), others: steps.filter((step) => !isTaken(step)) }
}

export const withoutSteps = (cluster: OwnCluster): TakenApart => ({ cluster, policies: [], others: [] })

/** Steps of these kinds say how a cluster is set up, so that a person may take them for a part of it. */
const SETTINGS: ReadonlySet<Step['do']> = new Set(['configure', 'set-max', 'set-metadata', 'set-policy'] as const)

/** Those among the steps, as `2 × configure, 1 × set-max`. Undefined: there are none. */
export function settingsAmong(steps: readonly Pick<Step, 'do'>[]): string | undefined {
  const kinds = [...Map.groupBy(steps, (step) => step.do)].filter(([kind]) => SETTINGS.has(kind))
  return kinds.length === 0 ? undefined : kinds.map(([kind, its]) => `${its.length} × ${kind}`).join(', ')
}

/** What a file has to run on its machines, as `2 units and the apps`. Undefined: nothing. */
export function workloadOf({ apps = {} }: OwnCluster, steps: readonly Step[]): string | undefined {
  const units = unitsNamedIn({ steps })
  const parts = [
    ...(units.size === 0 ? [] : [count(units.size, 'unit')]),
    ...(Object.keys(apps).length === 0 ? [] : ['the apps']),
  ]
  return parts.length === 0 ? undefined : parts.join(' and ')
}

/** What a hunt makes of a cluster's file, as one line. */
export function takenFrom(
  { topology, tuning, startsAt, apps, limits = {}, unitFiles = [] }: OwnCluster,
  pace: Pace | undefined,
  every?: number,
): string {
  const kept = [
    count(topology.machines.length, 'machine'),
    ...(topology.machines.some(hasHours) ? ['their windows'] : []),
    ...Object.entries(limits).map(([group, max]) => `set-max ${max}${group === '' ? '' : ` for ${group}`}`),
    ...(startsAt === undefined ? [] : [`the calendar (${startsAt})`]),
    ...(apps === undefined ? [] : ['the apps']),
    ...(unitFiles.length === 0 ? [] : [count(unitFiles.length, 'unit')]),
  ]
  if (every !== undefined)
    return `${kept.join(', ')} and ${tuning ? 'all times as they are' : 'quick times'}; nothing is drawn`
  const drawn =
    startsAt === undefined && topology.machines.some(hasHours)
      ? 'steps are drawn, and the day of the year'
      : 'steps are drawn'
  if (tuning === undefined) return `${kept.join(', ')}; times and ${drawn}`
  if (pace === undefined) return `${kept.join(', ')} and all times as they are; ${drawn}`
  const boots = pacedFor(tuning, REALISTIC).bootMs === tuning.bootMs && pace !== 'quick'
  const but = boots ? `, but for a boot, which takes ${tuning.bootMs / 1000} s` : ''
  return `${kept.join(', ')} as they are; the times are those of --pace ${pace}${but}; ${drawn}`
}

/** The machines that may not reboot in any run, since the file says when each begins. */
export function shutOut({ topology, tuning = REALISTIC, startsAt }: OwnCluster): Topology['machines'] {
  if (startsAt === undefined) return []
  const run = { from: startOf(startsAt), to: startOf(startsAt) + tuning.stormMs + tuning.settleMs }
  return topology.machines.filter((spec) => hasHours(spec) && spansOf(spec, run).every(({ from }) => from >= run.to))
}

/** That a hunt says nothing of those. None: there are none. */
export function neverOpen(own: OwnCluster): readonly string[] {
  const [shut, { startsAt }] = [shutOut(own), own]
  if (shut.length === 0) return []
  const who = shut.length === 1 ? shut[0]?.id : `${shut[0]?.id} and ${shut.length - 1} more`
  return [`${who} may not reboot in a run that begins at ${startsAt}: without startsAt, runs begin near the windows`]
}

/** What a run of hours cannot show, where it takes windows to keep members of etcd apart. None: one lock does. */
export function beyondARun({ topology }: OwnCluster): readonly string[] {
  const members = topology.machines.filter(({ roles, strategy }) => roles.includes('etcd') && strategy !== 'off')
  const locks = new Set(members.map((spec) => (strategyOf(spec) === 'reboot' ? spec : spec.group)))
  if (locks.size < 2 || !members.some(hasHours)) return []
  return [
    "a member of etcd that is not back when another one's window opens, maybe days later: seatrial plan tries that",
  ]
}

/** What a cluster's file says, or leaves unsaid, and likely does not mean: a line each. */
export function remarksOn(own: OwnCluster): readonly string[] {
  const { topology, limits = {}, apps, unitFiles = [], needNotRun = [] } = own
  const { machines } = topology
  const { free = [], locked = [] } = Object.groupBy(
    machines.filter(({ strategy }) => strategy !== 'off'),
    (spec) => (strategyOf(spec) === 'reboot' ? 'free' : 'locked'),
  )
  const inVain = [...Map.groupBy(free, ({ group }) => group)].flatMap(([group, its]) => {
    const what = [
      ...((limits[group] ?? 0) > 0 ? ['max'] : []),
      ...(its.some(({ soakMs }) => soakMs !== undefined) ? ['soak'] : []),
    ]
    return what.map((field) => `${its[0]?.id} reboots without a lock, whatever ${field} says`)
  })
  const empty = Object.keys(limits)
    .filter((group) => machines.every((spec) => spec.group !== group))
    .map((group) => `no machine is in ${group || 'the default reboot group'}: its set-max changes nothing`)
  const soaking = new Map(locked.flatMap(({ id, group, soakMs = 0 }) => (soakMs > 0 ? [[id, group] as const] : [])))
  const early = new Set(
    locked.flatMap(({ group, after = [] }) => {
      const first = after.map((id) => soaking.get(id)).find((other) => other !== undefined && other !== group)
      return first === undefined ? [] : `${group} comes after ${first}, and does not wait for its last machine to soak`
    }),
  )
  const toRun = unitFiles.filter(({ name }) => !needNotRun.includes(name))
  const together = downAtOnce({ ...own, machines, limits }, toRun).map((says) => printableLine(says))
  const doubts = [...passedOverIn(unitFiles), ...misspeltApps(apps, unitFiles)].map((doubt) => printableLine(doubt))
  return [...windowsOfNoLength(machines), ...inVain, ...empty, ...early, ...together, ...doubts]
}
