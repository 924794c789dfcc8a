// What is plainly wrong in a cluster that has come to rest: a unit is not where it is to be, or is where it may not stay. The
// reference's own placement is asked for all that is less plain; but a mistake in there could have it say that no unit is to run.

import { tiesOf } from '../../fleet/manager/read/ties.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { failedOn, fencedOf, offOf, placeOf, statesAt, statesOn, upsOn } from './by-subject.ts'
import { fleetAtEnd } from './fleet-at-end.ts'
import type { FleetState } from './fleet-state.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { cameToRest, type Settling } from '../history/settling.ts'
import type { View } from '../history/view.ts'
import { canBeTold, isToHavePlace, surelyHasPlaceFor } from './places.ts'
import { hasItsMetadata, isReplacedBy } from '../rules/units.ts'
import { heardSince, registryDuring, sharesId, unitOf } from './registry-history.ts'
import { isStarting } from './shown-units.ts'
import { isStartedByAny } from './stops.ts'
import { wantedOn } from './wanted-on.ts'

/** As half a sentence; undefined: nothing, or the cluster has not come to rest. */
export function plainlyWrong(view: View, { settle, judged }: Settling): string | undefined {
  const registry = cameToRest(view, settle) ? registryDuring(view, judged.at, judged.at).at(-1) : undefined
  if (registry === undefined || !canBeTold(registry)) return undefined
  return (
    misplaced(view, registry, fleetAtEnd(view)) ??
    heldBack(view, registry, judged.at) ??
    notAsAsked(view, registry, judged.at)
  )
}

type Shown = Pick<FleetState, 'shows'>

/** Of a fleet that is at rest with this registry. */
export function misplaced(view: View, registry: Snapshot, shown: Shown): string | undefined {
  if (!canBeTold(registry)) return undefined
  return leftBehind(registry) ?? stranded(view, registry, shown) ?? replaced(registry) ?? missing(view, registry, shown)
}

/** An engine takes a unit from a machine that is gone, and from any once it is unloaded. */
function leftBehind({ jobs, machines }: Snapshot): string | undefined {
  for (const { name, unit, target, targetState } of jobs.values()) {
    if (target === undefined || unit === undefined || targetState === undefined) continue
    if (!machines.has(target)) return `${name} is scheduled to ${target}, which is gone`
    if (targetState === 'inactive') return `${name} is unloaded, and still scheduled to ${target}`
  }
  return undefined
}

/** What a unit requires has to hold for as long as it stays, and not only when it comes. */
function stranded(view: View, registry: Snapshot, shown: Shown): string | undefined {
  for (const job of registry.jobs.values()) {
    if (!isToHavePlace(job)) continue
    const { name, unit } = job
    for (const id of placesOf(job, registry).filter((each) => shown.shows(each, name) && !sharesId(view, each))) {
      const metadata = registry.machines.get(id)?.metadata
      if (metadata && !hasItsMetadata(unit.requirements, metadata))
        return `${name} is on ${id}, whose metadata is not what it requires`
      const peer = unit.requirements.peers.find((other) => !shown.shows(id, other))
      if (peer !== undefined) return `${name} is on ${id}, and its peer ${peer} is not`
    }
  }
  return undefined
}

/**
 * A service that has failed may stay so. But one that its own machine kept from starting is shown as failed too, and has not had its
 * turn: it was never seen to begin, no process of it came up, and nothing tells of a failure.
 * @param at when the fleet had come to rest with this registry
 */
export function heldBack(view: View, registry: Snapshot, at: number): string | undefined {
  for (const job of registry.jobs.values()) {
    const { name: unit, targetState } = job
    if (targetState === 'inactive' || targetState === undefined || !unit.endsWith('.service')) continue
    for (const machine of placesOf(job, registry)) {
      const place = placeOf({ unit, machine })
      const [before, last] = [...statesOn(view, place).between(0, at)].slice(-2)
      if (before?.active !== 'inactive' || last?.active !== 'failed' || sharesId(view, machine)) continue
      if (targetState === 'loaded' && (!wasOnCall(view, last, at) || waitsItsTurn(view, registry, last, at))) continue
      const since = before.at - view.tuning.callTimeoutMs
      if ([upsOn, failedOn].some((told) => told(view, place).hasBetween(since, at + CLOCK_SLACK_MS))) continue
      if (offOf(view, machine).hasBetween(last.at, at)) continue
      return `${unit} is shown as failed on ${machine}, where it was never let run`
    }
  }
  return undefined
}

/** One that has it started is itself still starting. Meanwhile it is shown as it was before. */
const waitsItsTurn = (view: View, { jobs }: Snapshot, { unit, machine }: EventOf<'unit.state'>, at: number): boolean =>
  [...jobs.values()].some(
    ({ name, unit: other }) =>
      other !== undefined &&
      tiesOf(other).starts.includes(unit) &&
      isStarting(statesOn(view, placeOf({ unit: name, machine })).lastUntil(at)),
  )

/** A unit where it is placed, with the last two states that its machine has shown of that file. */
interface AtRest {
  readonly job: Job & { readonly unit: Unit }
  readonly machine: MachineId
  readonly before: EventOf<'unit.state'> | undefined
  readonly last: EventOf<'unit.state'>
}

function notAsAsked(view: View, registry: Snapshot, at: number): string | undefined {
  for (const job of registry.jobs.values()) {
    if (!isToHavePlace(job)) continue
    for (const machine of placesOf(job, registry).filter((id) => !sharesId(view, id))) {
      const [before, last] = [...statesOn(view, placeOf({ unit: job.name, machine })).between(0, at)].slice(-2)
      if (last?.hash !== job.unit.hash || offOf(view, machine).hasBetween(last.at, at)) continue
      const atRest = { job, machine, before, last }
      const wrong = runsUnasked(view, atRest) ?? leftFenced(view, registry, atRest, at)
      if (wrong !== undefined) return wrong
    }
  }
  return undefined
}

const runsUnasked = (view: View, { job, machine, last }: AtRest): string | undefined =>
  job.targetState === 'loaded' && last.active === 'active' && !isStartedByAny(view, job.name)
    ? `${job.name} runs on ${machine}, and is only to be loaded`
    : undefined

/** What the fence stopped without a process, as a timer, stays so. */
function leftFenced(
  view: View,
  registry: Snapshot,
  { job, machine, before, last }: AtRest,
  at: number,
): string | undefined {
  const { name, unit, targetState } = job
  if (targetState !== 'launched' || name.endsWith('.service')) return undefined
  if (before?.active !== 'active' || last.active !== 'inactive') return undefined
  const isServed = tiesOf(unit).starts.every((other) => registry.jobs.get(other)?.target === machine)
  const wasFenced = fencedOf(view, machine).hasBetween(last.at - CLOCK_SLACK_MS, last.at + CLOCK_SLACK_MS)
  // systemd refuses to start a socket whose service runs
  const wasRefused = failedOn(view, placeOf({ unit: name, machine })).hasBetween(last.at, at)
  return isServed && wasFenced && !wasRefused && unit.options.every(({ section }) => section !== 'Unit')
    ? `${name} was stopped when ${machine} gave its units up, and not started again`
    : undefined
}

/**
 * One that is to run there needed it, from before it failed until then. A unit that its machine stops, by what the registry said a
 * moment ago, has its `OnSuccess=` started all the same: that is rightly held back.
 */
function wasOnCall(view: View, failed: EventOf<'unit.state'>, at: number): boolean {
  const from = wasCalledByAnEnd(view, failed) ? heardSince(view, failed.at) : failed.at
  return registryDuring(view, from, at).every(
    (then) => wantedOn(then, { ...failed, hash: failed.hash ?? '' }) === 'on call',
  )
}

/** Just then a unit came to rest on its machine that names it. */
const wasCalledByAnEnd = (view: View, { unit, machine, at }: EventOf<'unit.state'>): boolean =>
  [...statesAt(view, machine).between(at - CLOCK_SLACK_MS, at + CLOCK_SLACK_MS)].some((other) => {
    const file = other.active === 'inactive' ? unitOf(view, other.unit, other.hash) : undefined
    return file !== undefined && tiesOf(file).starts.includes(unit) && !tiesOf(file).needs.includes(unit)
  })

const placesOf = ({ unit, target }: Job, { machines }: Snapshot): readonly MachineId[] =>
  unit?.requirements.global ? [...machines.keys()] : target === undefined ? [] : [target]

function missing(view: View, registry: Snapshot, shown: Shown): string | undefined {
  for (const job of registry.jobs.values()) {
    if (!isToHavePlace(job)) continue
    const { name, unit } = job
    const there = placesOf(job, registry).find(
      (id) => !shown.shows(id, name) && !sharesId(view, id) && surelyHasPlaceFor(registry, unit, id),
    )
    if (there !== undefined) return `${name} is to be on ${there}, and is not there`
  }
  return undefined
}

/** Where nothing has to move with a unit, it leaves a machine once another one comes there that replaces it. */
function replaced({ jobs }: Snapshot): string | undefined {
  const wanted = [...jobs.values()].filter(isToHavePlace)
  const followed = new Set(wanted.flatMap(({ unit }) => unit.requirements.peers))
  const scheduled = wanted.filter(({ unit, target }) => target !== undefined && !unit.requirements.global)
  const replacers = scheduled.filter(({ unit }) => unit.requirements.replaces.length > 0)
  for (const { name, unit, target } of scheduled) {
    if (unit.requirements.replaces.length > 0 || followed.has(name)) continue
    const by = replacers.find((other) => other.target === target && isReplacedBy(unit, other.unit))
    if (by !== undefined) return `${name} is on ${target}, where ${by.name} replaces it`
  }
  return undefined
}
