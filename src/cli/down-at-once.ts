// How many instances of a unit a cluster's own policy lets go down together. The promises go by that policy, so a hunt holds
// however little of an app is left: this is said before it begins.

import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import { readUnit } from '../fleet/read-unit.ts'
import type { Unit } from '../fleet/unit.ts'
import { nameInfo } from '../fleet/unit-file/names.ts'
import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { hasItsMetadata, isItsMachine } from '../invariants/rules/units.ts'
import type { Setting } from '../machine/setting.ts'
import { type MachineSpec, strategyOf } from '../machine/topology.ts'
import { REALISTIC, timesOn } from '../machine/tuning.ts'
import { type Span, spansOf, startOf } from '../machine/window.ts'
import { count } from '../reporting/time-words.ts'
import type { Limits } from '../schedule/own-policy.ts'

type Machines = readonly MachineSpec[]

interface Cluster extends Partial<Omit<Setting, 'topology'>> {
  readonly machines: Machines
  readonly limits: Limits
}

/** What runs several times. */
interface Replicated {
  /** As `all 2 instances of web@.service`. */
  readonly all: string
  /** For each instance, where it may run. */
  readonly places: readonly Machines[]
}

/** A line for each unit of which a release may leave nothing; else one where several locks, or none, add up. */
export function downAtOnce(cluster: Cluster, units: readonly DrawnUnit[]): readonly string[] {
  const machines = cluster.machines.filter(({ fleet, spare }) => fleet !== undefined && spare !== true)
  const known = replicatedAmong(units, machines)
  const anywhere = { all: 'all machines that run units', places: machines.map((spec) => [spec]) }
  const replicated = known.length > 0 ? known : [anywhere]
  const crowds = crowdsOf({ ...cluster, machines: machines.filter(({ strategy }) => strategy !== 'off') })
  const whole = replicated.flatMap(({ all, places }) => {
    const down = crowds.map((crowd) => takingAll(places, crowd, cluster)).find(({ length }) => length > 1)
    return down ? `a release may take down ${all} at once, and replicas-available allows it: ${why(down, cluster)}` : []
  })
  if (whole.length > 0) return whole
  const sums = replicated.flatMap(({ places }) => {
    const its = new Set(places.flat())
    return crowds.flatMap((crowd) =>
      addedUp(
        crowd.filter((spec) => its.has(spec)),
        cluster,
      ),
    )
  })
  return sums
    .toSorted((one, other) => other.atOnce - one.atOnce)
    .slice(0, 1)
    .map(({ says }) => says)
}

const isFree = (spec: MachineSpec): boolean => strategyOf(spec) === 'reboot'

/** The instances of each template, and the copies of each global unit. Of a template alone, the machines that may run it. */
function replicatedAmong(units: readonly DrawnUnit[], machines: Machines): readonly Replicated[] {
  const placed = units.flatMap((unit) => placedOn(machines, unit) ?? [])
  const copies = placed.flatMap(({ name, requirements, places }) => {
    if (requirements.global) return places.map((spec) => ({ of: name, places: [spec] }))
    const info = nameInfo(name)
    return info?.kind === 'instance' && places.length > 0 ? [{ of: info.template, places }] : []
  })
  const counted = Map.groupBy(copies, ({ of }) => of)
  // a sidekick is wherever its unit is
  const alone = placed.filter(
    ({ name, requirements }) =>
      nameInfo(name)?.kind === 'template' && !counted.has(name) && requirements.peers.length === 0,
  )
  return [
    ...[...counted].map(([of, its]) => ({
      all: `all ${its.length} instances of ${of}`,
      places: its.map(({ places }) => places),
    })),
    ...alone.map(({ name, places }) => ({
      all: `all machines that may run ${name}`,
      places: places.map((spec) => [spec]),
    })),
  ].filter(({ places }) => places.length > 1)
}

/** With those of the machines on which it may run. Undefined: its file cannot be read, which its step will say. */
function placedOn(machines: Machines, { name, text }: DrawnUnit): (Unit & { readonly places: Machines }) | undefined {
  try {
    const unit = readUnit(name, text)
    const places = machines.filter(
      ({ id, fleet }) =>
        isItsMachine(unit.requirements, fleet?.id ?? id) &&
        hasItsMetadata(unit.requirements, new Map(Object.entries(fleet?.metadata ?? {}))),
    )
    return { ...unit, places }
  } catch (error) {
    if (error instanceof UnitFileInvalid) return undefined
    throw error
  }
}

const WEEK_MS = 7 * 24 * 3_600_000

/**
 * The machines that their windows let be away at the same time, for each time at which one opens. A reboot that begins as a window
 * closes outlasts it. Windows of different zones may meet only in summer or only in winter, so a week of each is looked at.
 */
function crowdsOf({ machines, tuning = REALISTIC, startsAt, apps = {} }: Cluster): readonly Machines[] {
  const answersMs = Math.max(0, ...Object.values(apps).map(({ answersAfterMs }) => answersAfterMs ?? 0))
  const weeks = [0, 26].map((nth): Span => {
    const from = startOf(startsAt) + nth * WEEK_MS
    return { from, to: from + WEEK_MS }
  })
  const always = machines.filter(({ window }) => window === undefined)
  const alike = Map.groupBy(
    machines.filter(({ window }) => window !== undefined),
    ({ window, timeZone }) => JSON.stringify([window, timeZone]),
  )
  const away = [...alike.values()].map((its) => {
    const hours = { window: its[0]?.window, timeZone: its[0]?.timeZone }
    const awayMs = Math.max(...its.map((spec) => timesOn(tuning, spec).bootMs)) + tuning.goodAfterMs + answersMs
    const spans = weeks.flatMap((week) => spansOf(hours, week))
    return { its, spans: spans.map(({ from, to }) => ({ from, to: to + awayMs })) }
  })
  const opens = new Set(away.flatMap(({ spans }) => spans.map(({ from }) => from)))
  const crowds = [...opens].map((at) =>
    away.flatMap(({ its, spans }) => (spans.some(({ from, to }) => from <= at && at < to) ? its : [])),
  )
  const different = new Map(crowds.map((crowd) => [crowd.map(({ id }) => id).join(), crowd]))
  return opens.size === 0 ? [always] : [...different.values()].map((crowd) => [...always, ...crowd])
}

/** Machines of the crowd that one release may reboot together, and that may have all the instances. None: none were found. */
function takingAll(places: readonly Machines[], crowd: Machines, { machines, limits }: Cluster): Machines {
  const updating = new Set(crowd.filter(({ channel }) => channel !== undefined))
  const down = new Set<MachineSpec>()
  const slots = new Map<string, number>()
  const hasRoom = (spec: MachineSpec): boolean =>
    isFree(spec) || (slots.get(spec.group) ?? 0) < (limits[spec.group] ?? 1)
  const earlier = earlierThan(machines)
  const isInOrder = (spec: MachineSpec): boolean =>
    [...down].some((other) => earlier(spec).has(other.id) || earlier(other).has(spec.id))
  // fleet gives an instance the machine with the fewest units, so they share one only where there is no other
  for (const its of places.toSorted((one, other) => one.length - other.length)) {
    const left = its.filter((spec) => !down.has(spec))
    if (left.length === 0) continue
    const next = left.find((spec) => updating.has(spec) && hasRoom(spec) && !isInOrder(spec))
    if (next === undefined) return []
    down.add(next)
    if (!isFree(next)) slots.set(next.group, (slots.get(next.group) ?? 0) + 1)
  }
  return [...down]
}

/** The ids of those that a machine comes after, and of those that they come after. */
function earlierThan(machines: Machines): (spec: MachineSpec) => ReadonlySet<string> {
  const afters = new Map(machines.map(({ id, after }) => [id, after]))
  const known = new Map<MachineSpec['after'], ReadonlySet<string>>()
  return ({ after }) => {
    const found = known.get(after)
    if (found) return found
    const ids = new Set(after)
    const lists = new Set([after])
    for (const id of ids) {
      const more = afters.get(id)
      if (!lists.has(more)) for (const each of more ?? []) ids.add(each)
      lists.add(more)
    }
    known.set(after, ids)
    return ids
  }
}

/** What lets these machines reboot together. */
function why(down: Machines, { limits }: Cluster): string {
  const { free = [], locked = [] } = Object.groupBy(down, (spec) => (isFree(spec) ? 'free' : 'locked'))
  const groups = [...Map.groupBy(locked, ({ group }) => group)]
  const name = (group: string): string => group || 'the default reboot group'
  const ids = free.map(({ id }) => id)
  return [
    ...(ids.length === 0 ? [] : [`${some(ids)} ${ids.length === 1 ? 'reboots' : 'reboot'} without a lock`]),
    ...(groups.length > 1 ? [`${some(groups.map(([group]) => name(group)))} have a lock each`] : []),
    ...groups.flatMap(([group, its]) => (its.length > 1 ? `max is ${limits[group]} in ${name(group)}` : [])),
  ].join(', and ')
}

const some = (names: readonly string[]): string =>
  names.length <= 2 ? names.join(' and ') : `${names[0]} and ${names.length - 1} more`

/** Nothing where one lock is over them all: its max says how many, and somebody chose it. */
function addedUp(crowd: Machines, { limits }: Cluster): readonly { atOnce: number; says: string }[] {
  const free = crowd.filter((spec) => isFree(spec) && spec.channel !== undefined).length
  const groups = [
    ...Map.groupBy(
      crowd.filter((spec) => !isFree(spec)),
      ({ group }) => group,
    ),
  ]
  if (free + groups.length < 2) return []
  const atOnce = groups.reduce((sum, [group, its]) => sum + Math.min(limits[group] ?? 1, its.length), free)
  const where = [
    ...(groups.length === 0
      ? []
      : [`in ${count(groups.length, 'group')} with a lock${groups.length > 1 ? ' each' : ''}`]),
    ...(free === 0 ? [] : [`on ${count(free, 'machine')} without a lock`]),
  ].join(' and ')
  return [
    { atOnce, says: `units run ${where}, so ${atOnce} instances of one may be down at once, and no promise breaks` },
  ]
}
