// Which machines still wait when a history ends, for what, and until when. A wait that more time might have ended leaves the
// run undecided at best. A wait for a lock whose holder is gone never ends, since the lock has no TTL.

import type { EventOf, MachineId } from '../history/event.ts'
import { durationToStart } from '../locksmith/window.ts'
import { hasFleetLock, type MachineSpec, majorityOf, membersOf } from '../machine/topology.ts'
import { unlockCommand } from '../machine/unlock-command.ts'
import { localTime, startOf } from '../machine/window.ts'
import { bootedWell } from './history/booted-well.ts'
import { inForce } from './history/configurations.ts'
import { goneIn } from './history/gone.ts'
import { eventsAmong, eventsOf } from './history/kinds.ts'
import { memoised } from './history/memo.ts'
import { clock } from './history/clock.ts'
import { hasQuorum } from './history/quorum.ts'
import { toldBy } from './history/told-by.ts'
import { traceOf } from './history/traces.ts'
import type { Wait } from './verdict.ts'
import type { View } from './history/view.ts'
import { strategyMeant } from './rules/strategy.ts'
import { awaitedRelease, stillBehind } from './locks/order.ts'
import { hoursWords, windowIn } from './locks/windows.ts'

/** What one machine waits for. Machines that wait for the same are told together. */
interface Reason {
  /** After `m0 waits` or `m0 and m1 wait`. */
  readonly what: string
  readonly forGood: boolean
  readonly remedy?: string
}

/** Those that are down, then those that were asked to reboot and have not. */
export const waitsOf = memoised((view): readonly Wait[] => {
  const reasons = new Map<string, { readonly reason: Reason; readonly machines: MachineId[] }>()
  for (const machine of view.topology.machines) {
    const reason = reasonOf(view, inForce(view, machine))
    if (reason === undefined) continue
    const known = reasons.get(reason.what)
    if (known) known.machines.push(machine.id)
    else reasons.set(reason.what, { reason, machines: [machine.id] })
  }
  return [...reasons.values()].map(({ reason: { what, forGood, remedy }, machines }) => ({
    machines,
    says: `${machines.join(', ')} ${machines.length === 1 ? 'waits' : 'wait'} ${what}`,
    forGood,
    ...(remedy === undefined ? {} : { remedy }),
  }))
})

/** The waits that more time might have ended, as half a sentence; undefined: there are none. */
export function stillOpen(waits: readonly Wait[] = []): string | undefined {
  const open = waits.filter(({ forGood }) => !forGood)
  const words = open.map(({ says, remedy }) => (remedy === undefined ? says : `${says} (“${remedy}” frees it)`))
  return words.length === 0 ? undefined : words.join('; ')
}

/** The wait that this machine is part of; undefined: it waits for nothing. */
export const waitOf = (view: View, machine: MachineId): Wait | undefined =>
  waitsOf(view).find(({ machines }) => machines.includes(machine))

function reasonOf(view: View, spec: MachineSpec): Reason | undefined {
  if (goneIn(view).has(spec.id)) return undefined
  if (bootedWell(view, spec.id) === undefined) return toComeUp(view, spec)
  if (strategyMeant(spec) === 'off' || pendingReboot(view, spec.id) === undefined) return undefined
  return (
    forItsWindow(view, spec) ??
    forThoseBefore(view, spec) ??
    forItsSoak(view, spec) ??
    forItsServer(view, spec) ??
    forItsLock(view, spec)
  )
}

/** It is down, or its boot has yet to prove itself. */
function toComeUp(view: View, spec: MachineSpec): Reason {
  const { id } = spec
  const last = traceOf(view, id).findLast(({ kind }) => kind === 'boot.good')
  const since = last === undefined ? 'since the run began' : `after its last good boot at ${clock(last.at)}`
  if (needsLostStore(view, spec))
    return { what: 'for a majority of the store, whose other members are gone', forGood: true }
  const twin = twinOf(view, id)
  if (twin !== undefined) return { what: `for its id in fleet, which ${twin} has too`, forGood: false }
  return { what: `to come up, ${since}`, forGood: false }
}

/** The machine that had its id when it last tried to join, and is well. */
function twinOf(view: View, machine: MachineId): MachineId | undefined {
  const last = eventsAmong(view, 'fleet.started', 'fleet.joined', 'fleet.duplicate').findLast(
    (event) => toldBy(event) === machine,
  )
  return last?.kind === 'fleet.duplicate' && bootedWell(view, last.other) !== undefined ? last.other : undefined
}

function forItsWindow(view: View, spec: MachineSpec): Reason | undefined {
  const window = windowIn(view, spec)
  if (window === undefined) return undefined
  const now = startOf(view.startsAt) + view.endedAt
  const opensInMs = durationToStart(window, now)
  if (opensInMs <= 0) return undefined
  const [opens, ended] = [now + opensInMs, now].map((at) => localTime(at, window.zone))
  const what = `for the reboot window (${hoursWords(spec)}), which opens at ${opens}; the run ended at ${ended}`
  return { what, forGood: false }
}

function forThoseBefore(view: View, spec: MachineSpec): Reason | undefined {
  const next = awaitedRelease(view, spec.id)
  const missing = next === undefined ? [] : stillBehind(view, spec, next)
  if (missing.length === 0) return undefined
  const forGood = missing.some((first) => goneIn(view).has(first))
  return { what: `for ${missing.join(', ')} to run ${next} first`, forGood }
}

/** It still has the slot of its last reboot, and reboots again only once it has given that back. */
function forItsSoak(view: View, { id, group, soakMs = 0 }: MachineSpec): Reason | undefined {
  const endsAt = (bootedWell(view, id) ?? -Infinity) + soakMs
  const holds = view.versions.get(group)?.at(-1)?.semaphore?.holders.includes(id) === true
  return holds && endsAt > view.endedAt
    ? { what: `for its soak time to end at ${clock(endsAt)}`, forGood: false }
    : undefined
}

/** What the protocol lets a group be called. */
const FLEETLOCK_GROUP = /^[a-zA-Z0-9.-]+$/

/** It was told later to ask a FleetLock server, which a cluster has only for machines that are delivered so. */
export function forItsServer({ topology }: View, { strategy, group }: MachineSpec): Reason | undefined {
  if (strategy !== 'fleetlock') return undefined
  if (!hasFleetLock(topology)) {
    return {
      what: 'for a FleetLock server: there is one only where a machine begins with that strategy',
      forGood: false,
    }
  }
  if (FLEETLOCK_GROUP.test(group)) return undefined
  const which = group === '' ? 'without a name' : `by the name of "${group}"`
  return { what: `for the FleetLock server, which takes no group ${which}`, forGood: false }
}

function forItsLock(view: View, { id, group, ...spec }: MachineSpec): Reason | undefined {
  if (strategyMeant(spec) === 'reboot') return undefined
  if (!hasQuorum(view)) return { what: 'for the store, which has no majority', forGood: isStoreLost(view) }
  const last = view.versions.get(group)?.at(-1)
  const semaphore = last?.semaphore
  if (last === undefined || semaphore === undefined || semaphore.holders.includes(id)) return undefined
  if (semaphore.free > 0) return forItsTurn(view, last.event.at)
  const { holders } = semaphore
  if (holders.length === 0) return { what: 'for the lock, whose max is 0', forGood: true }
  const forGood = holders.every((holder) => goneIn(view).has(holder))
  const gone = forGood ? `, which ${holders.length === 1 ? 'is' : 'are'} gone` : ''
  const remedy = holders.map((holder) => unlockCommand(group, holder)).join('; ')
  const what = `for the lock of ${holders.join(', ')}${gone}`
  return last?.theirs ? { what, forGood } : { what, forGood, remedy }
}

/** Who is refused asks again after a while. */
function forItsTurn({ tuning, endedAt }: View, freeSince: number): Reason | undefined {
  const isSoon = endedAt - freeSince < tuning.lockBackoffMaxMs + tuning.callTimeoutMs
  return isSoon
    ? { what: `for its turn at the lock, which came free at ${clock(freeSince)}`, forGood: false }
    : undefined
}

/** Why a machine needs a reboot: it was asked, or has an update that it does not run yet. */
export type RebootNeed = EventOf<'reboot.asked'> | EventOf<'update.installed'>

/** The need of a reboot that the machine has not met yet. */
export function pendingReboot(view: View, machine: MachineId): RebootNeed | undefined {
  let need: RebootNeed | undefined
  for (const event of traceOf(view, machine)) {
    if (event.kind === 'reboot.asked') need = event
    else if (event.kind === 'update.installed') need ??= event
    else if (event.kind === 'reboot.started' || event.kind === 'boot.started' || event.kind === 'machine.off') {
      need = undefined
    } else if (event.kind === 'slot.writing' && need?.kind === 'update.installed') need = undefined // another takes its place
  }
  return need
}

export const needWords = (need: RebootNeed): string =>
  need.kind === 'reboot.asked' ? 'was asked to reboot' : `had installed ${need.version}`

const storeIn = memoised((view) => {
  const members = membersOf(view.topology)
  const left = members.filter((member) => !goneIn(view).has(member) && !hasYetToJoin(view, member))
  return { isLost: left.length < majorityOf(members.length) }
})

/** So many members are gone that the store never has a majority again. */
const isStoreLost = (view: View): boolean => storeIn(view).isLost

/**
 * A member that has lost its disk, alone or with its machine, is none until a majority of the others takes it in. Nothing else keeps
 * it down on a machine that runs, once all faults are mended.
 */
function hasYetToJoin(view: View, member: MachineId): boolean {
  const said = eventsOf(view, 'store.member').findLast(({ machine }) => machine === member)
  if (said?.health !== 'down' || said.at > (view.phases.get('settle')?.at ?? -Infinity)) return false
  // a release that does not start says nothing after its slot, and starts no member either
  const last = eventsAmong(view, 'machine.off', 'boot.started', 'boot.slot', 'machine.configured').findLast(
    ({ machine }) => machine === member,
  )
  return last?.kind === 'boot.started' || last?.kind === 'machine.configured'
}

/** A boot is good once the machine's member serves, and its fleet has joined. Neither can be where most members are gone for good. */
export const needsLostStore = (view: View, { roles, fleet }: MachineSpec): boolean =>
  (roles.includes('etcd') || fleet !== undefined) && isStoreLost(view)
