import type { EventOf, MachineId } from '../../history/event.ts'
import { FLEETLOCK_HOST, machineOf } from '../../machine/topology.ts'
import { hasHours } from '../../machine/window.ts'
import { onlyLooks } from '../history/applied.ts'
import { clock } from '../history/clock.ts'
import { inForce } from '../history/configurations.ts'
import { toldBy } from '../history/told-by.ts'
import { eventsAmong } from '../history/kinds.ts'
import { lateCalls } from '../history/late-calls.ts'
import type { Version, View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { repeatedBy } from './refusals.ts'
import { opensAt } from './windows.ts'

type Busy = EventOf<'lock.busy'>

/** Source: GameAnalytics/current #6 (waits that double without a limit: after 15 tries the next is an hour away). */
export const asksAgain: Invariant = {
  id: 'asks-again',
  promise: 'A machine that found the lock held asks again once it is free, after its longest wait at the latest.',
  nature: 'safety',
  cases: 'refusal',
  judge: (view) =>
    each(waitsIn(view), ({ busy, until }) => {
      const missed = chanceMissed(view, busy, until)
      if (!missed || mayGiveUp(view, busy, missed.lateAt)) return undefined
      return {
        says: `${busy.by} found the lock held at ${clock(busy.at)}, and had not asked again at ${clock(missed.lateAt)}, though it was free.`,
        at: missed.lateAt,
        events: [busy.id, missed.free.event.id],
      }
    }),
}

/**
 * The first longest wait after which the lock was free. It counts from the refusal, or from when the lock was freed later: a daemon
 * may watch the lock, or tell of its first refusal alone. One that is seen to poll has had its wait by then.
 */
function chanceMissed(view: View, busy: Busy, until: number) {
  const { at, group } = busy
  const { lockBackoffMs, lockBackoffMaxMs, callTimeoutMs } = view.tuning
  const waitMs = Math.max(lockBackoffMs, lockBackoffMaxMs) // a first wait may be set longer
  const polls = repeatedBy(view, busy) !== undefined
  for (let from = at; ; from = freedAfter(view, group, from)) {
    const dueAt = polls ? Math.max(at + waitMs, from) : from + waitMs
    const lateAt = dueAt + 2 * callTimeoutMs
    if (lateAt >= until) return undefined
    const free = freeAt(view, group, dueAt)
    if (free && freeAt(view, group, lateAt)) return { free, lateAt }
  }
}

/** Its window may have closed meanwhile. A daemon need not say so, and a client of a server says it late. */
function mayGiveUp(view: View, busy: Busy, until: number): boolean {
  const spec = machineOf(view.topology, busy.by)
  if (spec === undefined || !hasHours(inForce(view, spec, busy.at))) return false
  return opensAt(view, spec, busy.at, busy.at, until - busy.at) === undefined
}

const hasRoom = ({ semaphore }: Version): boolean => (semaphore?.free ?? 0) > 0

/** The version that stood at that time; undefined: it had no free slot. */
function freeAt({ versions }: View, group: string, at: number): Version | undefined {
  const version = versions.get(group)?.findLast(({ event }) => event.at <= at)
  return version && hasRoom(version) ? version : undefined
}

const freedAfter = ({ versions }: View, group: string, at: number): number =>
  versions.get(group)?.find((version) => version.event.at > at && hasRoom(version))?.event.at ?? Infinity

/** Each refusal, and until when nothing more was heard of its lock daemon. What may have stopped the daemon ends the wait too. */
function* waitsIn(view: View): Generator<{ readonly busy: Busy; readonly until: number }> {
  const waiting = new Map<MachineId, Busy>()
  /** Until then a server may be at a request that was held up, and whose sender has other plans. */
  let staleUntil = -Infinity
  /** The same of each machine that went off: its requests outlive it. */
  const outlivedUntil = new Map<MachineId, number>()
  const staleMs = 4 * view.tuning.callTimeoutMs
  for (const event of eventsAmong(view, 'lock.busy', 'store.leader', ...LOCK_NEWS, ...MACHINE_NEWS, ...STEPS)) {
    if (onlyLooks(view, event)) continue
    const ended = endedBy(event, waiting)
    for (const machine of ended) {
      const busy = waiting.get(machine)
      if (busy) yield { busy, until: event.at }
      waiting.delete(machine)
    }
    if (HOLDS_UP.has(event.kind)) staleUntil = event.at + staleMs
    if (event.kind === 'machine.off') outlivedUntil.set(event.machine, event.at + staleMs)
    if (event.kind !== 'lock.busy') continue
    const isFreshOfServer =
      isOfServer(event) &&
      event.at > Math.max(staleUntil, outlivedUntil.get(event.by) ?? -Infinity) &&
      lateCalls(view, event.by, event.at - staleMs, event.at).length === 0
    const isOfDaemon = event.source.startsWith(`${event.by}.`) || isFreshOfServer
    // who comes after others does not ask while those come first
    if (isOfDaemon && machineOf(view.topology, event.by)?.after === undefined) waiting.set(event.by, event)
  }
  for (const busy of waiting.values()) yield { busy, until: view.endedAt }
}

/** A FleetLock server tells of whoever asks it. */
const isOfServer = ({ source }: News): boolean => source.startsWith(`${FLEETLOCK_HOST}.`)

/** The machines whose waits may have been cut short, or may begin anew, with this event. */
function endedBy(event: News, waiting: ReadonlyMap<MachineId, Busy>): readonly MachineId[] {
  if (event.source === 'conductor') return [...waiting.keys()]
  // a server that has no answer from its store does not always say who had asked it
  if (event.kind === 'store.leader' || (event.kind === 'lock.unread' && isOfServer(event)))
    return [...waiting].flatMap(([machine, busy]) => (isOfServer(busy) ? [machine] : []))
  return [machineIn(event)]
}

/** After these a request may still be on its way whose daemon has given it up, or was started anew. */
const HOLDS_UP: ReadonlySet<string> = new Set([
  'step.witnessed',
  'step.mended',
  'lock.window-closed',
  'machine.configured',
])

const LOCK_NEWS = ['lock.unread', 'lock.attempt', 'lock.window-closed', 'lock.granted'] as const
const MACHINE_NEWS = [
  ...(['machine.configured', 'program.crashed', 'reboot.started'] as const),
  'answer.lost' as const, // of a request that never arrives no server tells
  ...(['machine.off', 'machine.frozen', 'machine.thawed'] as const),
]
const STEPS = ['step.applied', 'step.witnessed', 'step.mended', 'operator.answered'] as const

interface News {
  readonly kind: string
  readonly source: string
  readonly machine?: MachineId
  readonly by?: MachineId
}

/** Whose news it is: what a machine says itself is told by one of its boots. */
const machineIn = (event: News): MachineId => event.machine ?? event.by ?? toldBy(event)
