// What is still to happen on one machine, by the registry and by what the machine shows. A part of fleet-state.ts.

import { claimsOf } from '../../fleet/placement/claims-of.ts'
import { desiredOn, type DesiredUnit } from '../../fleet/placement/desired.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { conditionOf } from '../rules/conditions.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import type { Unit } from '../../fleet/unit.ts'
import { hasAllItNeeds, isAmong, orderedInCircles, startedWith, withThoseBehind } from '../rules/ties.ts'
import { areInConflict } from '../rules/units.ts'
import { onCallOn } from './on-call.ts'
import { isAtRest, isStarting, isStartingOrStopping, isUnusable } from './shown-units.ts'
import { isPlain } from './stops.ts'
import type { UnitProcesses } from './unit-processes.ts'
import type { UnitRecords } from './unit-records.ts'

type Shown = EventOf<'unit.state'>

export interface KnownOfUnits {
  readonly snapshot: Snapshot
  /** The units of that machine, by name. */
  readonly shown: ReadonlyMap<string, Shown> | undefined
  readonly processes: UnitProcesses
  readonly records: UnitRecords
  /** Units that systemd stops when another one starts, which is in the cluster or was; and those that others lead. */
  readonly yielding: ReadonlySet<string>
  /** The last file of each unit that a machine has shown, also of those that were destroyed since. */
  readonly files: ReadonlyMap<string, Unit>
}

/** Each as half a sentence. */
export function* pendingOn(known: KnownOfUnits, id: MachineId): Generator<string> {
  const { snapshot, shown, processes } = known
  const { units, unknown } = desiredOn(snapshot, id)
  const called = onCallOn(snapshot, id)
  const timers = [...units.values()].filter(
    ({ unit, targetState }) => unit.name.endsWith('.timer') && targetState === 'launched',
  )
  const timed = new Set(timers.flatMap(({ unit }) => tiesOf(unit).starts))
  const mayRun = (name: string): boolean => units.get(name)?.targetState === 'launched' || called.has(name)
  for (const { unit: name, hash } of processes.on(id)) {
    if (unknown.includes(name) || (mayRun(name) && units.get(name)?.unit.hash === hash)) continue
    yield `a process of ${name}${mayRun(name) ? ', from another file,' : ''} still runs on ${id}${leftBy(known.files.get(name))}`
  }
  const leftRunning = unknown.flatMap((name) => (isUnderWay(shown?.get(name)) && snapshot.jobs.get(name)?.unit) || [])
  const hasRival = (unit: Unit): boolean => leftRunning.some((other) => areInConflict(unit, other))
  const all = Array.from(units.values(), ({ unit }) => unit)
  const restarting = all.filter(({ name }) => shown?.get(name)?.sub === 'auto-restart')
  let heldUp: ReadonlySet<Unit> | undefined
  const isHeldUp = (unit: Unit): boolean =>
    (heldUp ??= withThoseBehind([...restarting, ...orderedInCircles(all)], all)).has(unit)
  for (const wanted of units.values()) {
    const { name } = wanted.unit
    const lacks = !hasAllItNeeds(wanted.unit, (other) =>
      isUnusable(shown?.get(other)) ? undefined : units.get(other)?.unit,
    )
    const why = pendingFor(known, wanted, id, shown?.get(name), {
      isCalled: called.has(name) || timed.has(name),
      lacks,
      isKeptOut: leftRunning.length > 0 && startedWith(wanted.unit, (other) => units.get(other)?.unit).some(hasRival),
      isHeldUp,
      mayWait: tiesOf(wanted.unit).starts.some((other) => isStarting(shown?.get(other))),
    })
    if (why !== undefined) yield why
  }
  for (const name of claimsOf(snapshot, id)) {
    if (!mayRun(name) && !unknown.includes(name)) yield `${id} has not given ${name} back`
  }
  for (const name of shown?.keys() ?? []) {
    if (!units.has(name) && !unknown.includes(name)) yield `${name} is still loaded on ${id}`
  }
}

/** Where the unit's own file has systemd leave its process alive, the reader should not look for the reason in the platform. */
export function leftBy(unit: Unit | undefined): string {
  const options = unit?.options ?? []
  const mode = options.findLast(({ name }) => name === 'KillMode')
  if (mode?.value === 'none') return ' (with KillMode=none, only ExecStop= would have ended it)'
  const settings = new Settings(options)
  if (settings.flag('Unit', 'RefuseManualStop'))
    return ' (with RefuseManualStop=yes, systemd does not let fleet stop it)'
  const sendsKill = settings.flag('Service', 'SendSIGKILL')
  return sendsKill === false ? ' (with SendSIGKILL=no, nothing makes it end)' : ''
}

interface Circumstances {
  /** systemd starts it for another unit. */
  readonly isCalled: boolean
  /** A unit that it needs is not there, or cannot be used. */
  readonly lacks: boolean
  /** It, or one that is started with it, conflicts with a unit that cannot be read, and so is left running. */
  readonly isKeptOut: boolean
  /** It, or one that is ordered before it, waits out its `RestartSec=`, which no order cuts short, or is ordered in a circle. */
  readonly isHeldUp: (unit: Unit) => boolean
  /** One that is started with it is still starting. Meanwhile it is shown as it was before, also as failed. */
  readonly mayWait: boolean
}

function pendingFor(
  { snapshot, processes, records, yielding }: KnownOfUnits,
  { unit, targetState }: DesiredUnit,
  id: MachineId,
  state: Shown | undefined,
  { isCalled, lacks, isKeptOut, isHeldUp, mayWait }: Circumstances,
): string | undefined {
  const { name, hash, requirements } = unit
  if (state === undefined) return `${name} is not loaded on ${id}`
  if (state.hash !== hash) return `${name} is not loaded on ${id} from the file that it has now`
  if (isAtRest(state) && isPlain(unit) && processes.runs(id, name))
    return `${name} is said to be ${state.active} on ${id}, and runs`
  if (targetState === 'loaded' && isCalled) return undefined // it comes and goes with others, or whenever its timer says
  if (isCalled && state.active === 'activating' && processes.hasStartedOnce(id, name)) return undefined // so does one that has run
  if (isStartingOrStopping(state)) return `${name} is ${state.active} on ${id}`
  if (targetState === 'loaded') return state.active === 'active' ? `${name} still runs on ${id}` : undefined
  if (isKeptOut && isAtRest(state)) return undefined
  if (!requirements.global && snapshot.claims.get(name) !== id) return `${name} has not started on ${id}`
  // only services have main processes
  if (!name.endsWith('.service'))
    return processes.isFenced(id, name) && !lacks
      ? `${id} has not claimed ${name} again since it gave its units up`
      : undefined
  if (lacks) return undefined // systemd starts it only where the others are
  if (isAtRest(state) && isHeldUp(unit)) return undefined
  if (mayWait && isAtRest(state) && records.of(id, name)?.early === true) return `${name} waits for its start on ${id}`
  if (isAtRest(state) && hasHadItsTurn(records, state) && conditionOf(unit) !== undefined) return undefined
  if (isAtRest(state) && processes.isFenced(id, name))
    return `${name} was killed when ${id} gave its units up, and not started again`
  if (!isUnusable(state) && isAtRest(state) && !wasRefused(records, state)) {
    const givesWay = tiesOf(unit).follows.length > 0 || isAmong(yielding, name)
    // it may have been stopped for another before it had a main process
    if (!processes.hasRun(id, name) && !(givesWay && hasHadItsTurn(records, state)))
      return `${name} was never started on ${id}`
    // or afterwards, and its machine never heard of the order
    if (processes.wasStopped(id, name) && !givesWay) return `${name} was stopped on ${id}, and not started again`
  }
  return isRunning(state) && !processes.runs(id, name) ? `${name} is said to run on ${id}, and does not` : undefined
}

/**
 * systemd refuses to start a service that hit its start limit, and goes on showing it as failed. Only the registry tells
 * that the machine has tried.
 */
function wasRefused(records: UnitRecords, { machine, unit, active }: Shown): boolean {
  return active === 'failed' && records.of(machine, unit)?.launched === true
}

function hasHadItsTurn(records: UnitRecords, { machine, unit }: Shown): boolean {
  const record = records.of(machine, unit)
  return record?.launched === true && record.early !== true
}

const isUnderWay = (state: Shown | undefined): boolean => state !== undefined && !isAtRest(state)

const isRunning = ({ active, sub }: Shown): boolean => active === 'active' && sub === 'running'
