import type { EventOf, MachineId } from '../../history/event.ts'
import type { Semaphore } from '../../locksmith/semaphore.ts'
import { machineOf, type MachineSpec, hasFleetLock } from '../../machine/topology.ts'
import { hasHours } from '../../machine/window.ts'
import { calmBefore, isCalm, isCalmButForReboots } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { inForce, inForceDuring } from '../history/configurations.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { traceOf } from '../history/traces.ts'
import { machineTimelines } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { strategyMeant } from '../rules/strategy.ts'
import { both, type Counted, each, type Invariant } from '../invariant.ts'
import { beginsUpdate } from '../updates/begins-update.ts'
import { forItsServer, needWords, type RebootNeed } from '../waits.ts'
import { toldItsTurnSince } from './order.ts'
import { requestsNoted } from './orders-taken.ts'
import { semaphoresDuring } from './semaphores.ts'
import { opensAt } from './windows.ts'

/**
 * `reboots-happen` looks at the end alone. Source: coreos/bugs #697 (an update was
 * installed, and the machine did not reboot).
 */
export const rebootsAtOnce: Invariant = {
  id: 'reboots-at-once',
  promise: 'Undisturbed, a machine that needs a reboot begins it at once, where the lock is free and its window open.',
  nature: 'safety',
  cases: 'need',
  judge: (view) => both(needsMet(view), () => requestsNoted(view)),
}

function needsMet(view: View): Counted {
  const withinMs = patienceMs(view)
  return each(needsOf(view, withinMs), ({ need, group, from, begunAt, isOpening, takesNoLock }) => {
    if (begunAt <= from + withinMs) return undefined
    const opened = isOpening ? `its window had opened at ${clock(from)}, ` : ''
    const lock = takesNoLock
      ? 'it needs no lock'
      : roomFor(need.machine, semaphoresDuring(view, group, from, from + withinMs).at(-1))
    return {
      says: `${need.machine} ${needWords(need)} at ${clock(need.at)}, and had not begun to reboot at ${clock(from + withinMs)}, though ${opened}${lock} and nothing disturbed the cluster.`,
      at: from + withinMs,
      events: [need.id],
    }
  })
}

function roomFor(machine: MachineId, semaphore: Semaphore | undefined): string {
  const holders = semaphore?.holders ?? []
  if (holders.includes(machine)) return 'it held a slot'
  return holders.length === 0 ? 'the lock was free' : 'a slot was free'
}

/** One attempt that loses its race, and one that does not. With FleetLock a request that was given up is waited out first. */
const patienceMs = ({ topology, tuning }: View): number =>
  (hasFleetLock(topology) ? 5 : 3) * tuning.callTimeoutMs + 2 * tuning.lockBackoffMs

interface Chance {
  readonly need: RebootNeed
  readonly group: string
  /** Since when it may reboot. */
  readonly from: number
  /** That is when its window opened. */
  readonly isOpening?: boolean
  readonly takesNoLock?: boolean
  readonly begunAt: number
}

function* needsOf(view: View, withinMs: number): Generator<Chance> {
  /** Until when each machine has a need already: it may be in the middle of a long pause between two tries. */
  const pending = new Map<MachineId, number>()
  for (const need of eventsAmong(view, 'reboot.asked', 'update.installed')) {
    const { machine, at } = need
    const spec = machineOf(view.topology, machine)
    if (!spec) continue
    const begun = endsOf(view, machine).firstFrom(at)
    const begunAt = begun?.at ?? Infinity
    const isPending = at <= (pending.get(machine) ?? -1)
    pending.set(machine, begunAt)
    if (isPending) continue
    const waits = inForceDuring(view, spec, at, at + withinMs).some(({ configured }) => hasHours(configured))
    const from = waits ? opensAt(view, spec, at, Math.min(begunAt, view.endedAt), withinMs) : at
    if (from === undefined || Math.min(begunAt, from + withinMs) > view.endedAt) continue
    const until = from + withinMs
    const now = inForce(view, spec, until)
    const { strategy, group } = now
    if (
      strategyMeant({ ...spec, strategy }) === 'off' ||
      forItsServer(view, now) !== undefined ||
      maySoak(view, now, from) ||
      begun?.kind === 'machine.off'
    )
      continue
    const late = waits ? undefined : afterTrouble(view, spec, need, begunAt, withinMs)
    if (late) yield late
    const takesNoLock = inForceDuring(view, spec, at, until).every(
      ({ configured }) => strategyMeant(configured) === 'reboot',
    )
    if (now.after !== undefined || !(takesNoLock || isFree(view, spec.id, group, from, Math.min(until, begunAt))))
      continue
    if (begunAt > until && mayBackOff(view, now, need, from)) continue
    // its reboot is the first thing that disturbs the cluster
    if (begunAt <= until || isUndisturbed(view, machine, from, until))
      yield { need, group, from, begunAt, isOpening: from > at, takesNoLock }
  }
}

/** However long it has tried in vain, no pause is longer than the longest. */
function afterTrouble(
  view: View,
  spec: MachineSpec,
  need: RebootNeed,
  begunAt: number,
  withinMs: number,
): Chance | undefined {
  if (begunAt === Infinity || spec.soakMs !== undefined) return undefined
  const { lockBackoffMaxMs, reconcileMs } = view.tuning
  const calm = calmBefore(view, begunAt, 2 * lockBackoffMaxMs + reconcileMs + withinMs, need.at)
  if (calm === undefined || calm.from <= mayRebootSince(view, spec, need, begunAt)) return undefined
  const [configured, ...others] = inForceDuring(view, spec, need.at, begunAt)
  if (!configured || others.length > 0) return undefined
  const { group } = configured.configured
  return isFree(view, spec.id, group, calm.from, calm.until)
    ? { need, group, from: calm.until - withinMs, begunAt }
    : undefined
}

/** Infinity: nobody can say. An update is a reason for as long as it stays installed, and others may have to run it first. */
function mayRebootSince(view: View, spec: MachineSpec, need: RebootNeed, begunAt: number): number {
  if (need.kind === 'reboot.asked' && spec.after === undefined) return need.at
  const last = traceOf(view, spec.id).findLast(
    (event) => event.at <= begunAt && (event.kind === 'update.installed' || beginsUpdate(event)),
  )
  if (last?.kind !== 'update.installed') return Infinity
  return Math.max(last.at, toldItsTurnSince(view, spec, last.version, begunAt))
}

/**
 * Slots are there for machines to reboot together, and one without an etcd member takes nothing from the others. But each race that is
 * lost against it makes a pause longer, and of those inside somebody else's server no history tells.
 */
function isUndisturbed(view: View, machine: MachineId, from: number, until: number): boolean {
  if (isCalm(view, from, until)) return true
  if (eventsOf(view, 'fleetlock.on-trial').length > 0) return false
  const workers = view.topology.machines.flatMap(({ id, roles }) =>
    id === machine || roles.includes('etcd') ? [] : [id],
  )
  const since = from - view.tuning.lockBackoffMaxMs - view.tuning.callTimeoutMs
  return (
    isCalmButForReboots(view, workers, from, until) &&
    !view.attempts.some(
      ({ begun: { by, at }, ended }) => by === machine && since <= at && at <= until && ended?.outcome !== 'ok',
    )
  )
}

/**
 * An idle machine makes sure that it has no slot. After reads or writes that failed it may be in a long pause between two tries at that.
 * What a FleetLock server was asked and did not hear, no history shows. One that was refused before its window closed may sleep until after
 * that opens again.
 */
function mayBackOff(view: View, { id, strategy }: MachineSpec, need: RebootNeed, at: number): boolean {
  const since = at - view.tuning.lockBackoffMaxMs - view.tuning.callTimeoutMs
  const isRefused = ({ by, at: then }: EventOf<'lock.busy'>) =>
    by === id && Math.max(since, need.at) <= then && then < at
  if (eventsOf(view, 'lock.busy').some(isRefused)) return true
  if (strategy === 'fleetlock') return !isUndisturbed(view, id, since, at)
  const isRecent = (event: EventOf<'lock.unread' | 'lock.attempt'>) =>
    event.by === id && since <= event.at && event.at <= at
  return (
    eventsOf(view, 'lock.unread').some(isRecent) ||
    view.attempts.some(
      ({ begun, ended }) => isRecent(begun) && (ended?.outcome === 'unknown' || ended?.outcome === 'fail'),
    )
  )
}

/** It soaks only with the slot that it had while it booted; a daemon that starts anew begins again. An unlock does not wake it. */
function maySoak(view: View, { id, group, soakMs }: MachineSpec, at: number): boolean {
  if (soakMs === undefined) return false
  const booted = eventsOf(view, 'boot.started').findLast((event) => event.machine === id && event.at <= at)?.at ?? 0
  return (
    hasFleetLock(view.topology) ||
    semaphoresDuring(view, group, booted, at).some((each) => each === undefined || each.holders.includes(id))
  )
}

/** What ends a need: the reboot itself, or the machine's end. */
const endsOf = machineTimelines('reboot.started', 'machine.off')

/** Whether the machine could have its slot all the time, or had it. One that has a slot already is still at giving that back. */
function isFree(view: View, machine: MachineId, group: string, from: number, until: number): boolean {
  const all = semaphoresDuring(view, group, from, until)
  const has = (semaphore: Semaphore | undefined): boolean => semaphore?.holders.includes(machine) === true
  return !has(all[0]) && all.every((each) => has(each) || (each !== undefined && each.free > 0))
}
