// FleetLock on a machine and beside it: the daemon that asks a lock server instead of the store, and the service that
// answers. Both work on locksmith's own semaphore, so machines of either kind may share a group.

import { after, bootGood, isOpenNow, type Notice, rebootWanted, soak, untilOpen, whenDue } from '../locksmith/daemon.ts'
import {
  askerOf,
  encodeError,
  type FleetLockReply,
  type FleetLockRequest,
  PROTOCOL_HEADER,
} from '../locksmith/fleetlock/protocol.ts'
import type { FleetLockConfig } from '../locksmith/fleetlock/server.ts'
import { type Answering, inItsOrder } from '../locksmith/fleetlock/steady-first.ts'
import {
  acquireUntilGranted,
  type FleetLockClient,
  type Post,
  reportSteadyUntilConfirmed,
} from '../locksmith/fleetlock/strategy.ts'
import { ZINCATI_GROUP } from '../locksmith/lock-beside.ts'
import { leaveOtherGroups } from '../locksmith/other-groups.ts'
import type { LockFact } from '../history/event.ts'
import { Mailbox } from '../runtime/mailbox.ts'
import { Call, type Outcome, type Program, receive, record, sleep, spawn, wallClock } from '../runtime/operation.ts'
import { type Incoming, type Json, respond, serve } from '../runtime/wire.ts'
import { OwnLockWrites } from './own-lock-writes.ts'
import type { MachineContext, Platform } from './platform.ts'
import { reboot } from './reboot.ts'
import { FLEETLOCK_HOST, groupsOf, type Topology } from './topology.ts'
import { inFlightMs, serverTimeoutMs, type Tuning } from './tuning.ts'
import { windowOf } from './window.ts'

export { isGroupName } from '../locksmith/fleetlock/protocol.ts'

/** The name of the port through which a machine reaches its FleetLock server. */
export const FLEETLOCK_PORT = 'fleetlock'

/** One POST to the server. */
export interface FleetLockPost {
  readonly path: string
  readonly body: string
  readonly headers: Readonly<Record<string, string>>
}

/** What came back of it. */
export type FleetLockPosted = Outcome<{ readonly status: number; readonly body: string }>

const post: Post = function* (path, body, headers) {
  return yield* new Call<FleetLockPosted>(FLEETLOCK_PORT, { path, body, headers } satisfies FleetLockPost)
}

/** Those that the topology names, and that of a zincati which is told none: `seatrial fleetlock` always serves it too. */
export const servedGroups = (topology: Topology): readonly string[] =>
  [...new Set([...groupsOf(topology), ZINCATI_GROUP])].filter((name) => name !== '')

/** What the server is told: one slot for each group. */
export const fleetLockConfig = (topology: Topology, tuning: Tuning): FleetLockConfig => ({
  tryForMs: tuning.callTimeoutMs / 2,
  groups: servedGroups(topology).map((name) => ({ name, slots: 1 })),
})

/** The strategy `fleetlock`: steady once the boot is good, and a slot from the server before a reboot. */
export function* fleetLockDaemon(context: MachineContext, notices: Mailbox<Notice>): Program<void> {
  const { spec, tuning, os, hasStore, underway } = context
  const client = clientOf(context)
  const inherited = underway !== undefined && (yield* underway.any())
  const wanted = yield* bootGood(notices)
  const [{ reconcileMs }, { group, soakMs }] = [tuning, spec]
  if (os && hasStore)
    yield* spawn('other groups', leaveOtherGroups({ ...client, machine: spec.id, reconcileMs, soakMs }))
  if (soakMs !== undefined) yield* soak({ group, soakMs, soak: context.soak }) // whether it has a slot only the server knows
  const reports = new SteadyReports(context, client)
  yield* reports.make()
  if (!wanted) yield* rebootWanted(notices, reports.next, reports.make)
  if (inherited) yield* underway.over()
  yield* acquireInWindow(context, client, reports)
  yield* reboot(context, null)
}

/** What an idle machine tells the server again and again: a delayed request of an earlier boot may have taken a slot. */
class SteadyReports {
  readonly #context: MachineContext
  readonly #client: FleetLockClient
  #madeAt = 0

  constructor(context: MachineContext, client: FleetLockClient) {
    this.#context = context
    this.#client = client
  }

  readonly make = (): Program<void> => this.#make()

  /** When it is time for the next one. */
  readonly next = (): Program<() => number> => this.#next();

  *#make(): Program<void> {
    this.#madeAt = yield* reportSteadyUntilConfirmed(this.#client)
  }

  *#next(): Program<() => number> {
    const { nextReport, tuning } = this.#context
    return nextReport ? nextReport(this.#madeAt) : yield* after(tuning.reconcileMs)
  }
}

function* acquireInWindow(context: MachineContext, client: FleetLockClient, reports: SteadyReports): Program<void> {
  const { spec, tuning, startsAt } = context
  const window = windowOf(spec)
  const when = { ...(window ? { window } : {}), startsAt, reconcileMs: tuning.reconcileMs }
  for (;;) {
    yield* untilOpen(when, whenDue(reports.next, reports.make))
    const opening = { isOpen: () => isOpenNow(when), closed: () => untilClosed(when) }
    const grantedAt = yield* acquireUntilGranted(client, opening)
    if (grantedAt !== undefined && (yield* isOpenNow(when))) return
    yield* record<LockFact>({ kind: 'lock.window-closed', machine: spec.id, held: grantedAt !== undefined })
    yield* reports.make()
  }
}

/** Of the window that is open now: the clock may have been set into another one than that in which the machine began to ask. */
function* untilClosed(when: Parameters<typeof untilOpen>[0]): Program<void> {
  if (!(yield* isOpenNow(when))) return
  const closesAt = yield* untilOpen(when)
  yield* sleep(closesAt - (yield* wallClock()))
}

function clientOf({ spec, tuning, underway }: MachineContext): FleetLockClient {
  const { callTimeoutMs } = tuning
  return {
    id: spec.id,
    group: spec.group,
    post: underway ? underway.tracked(post, inFlightMs(tuning)) : post,
    backoffMs: tuning.lockBackoffMs,
    backoffMaxMs: tuning.lockBackoffMaxMs,
    freshMs: callTimeoutMs,
    serverTimeoutMs: serverTimeoutMs(tuning),
  }
}

/** Serves FleetLock over the wire, for as long as its host runs: a request is a POST as JSON, and so is its answer. */
export function* fleetLockService(answer: Platform['answerFleetLock'], config: FleetLockConfig): Program<void> {
  const requests = new Mailbox<Incoming>()
  const writes = new OwnLockWrites()
  const answering = inItsOrder(answer, (request) => writes.in(answer(request, config), askerOf(request)))
  yield* serve(FLEETLOCK_HOST, requests)
  for (;;) {
    const received = yield* receive(requests)
    if (received.kind === 'message') yield* spawn('answer', answered(received.message, answering))
  }
}

function* answered(incoming: Incoming, answer: Answering): Program<void> {
  const { path, body, headers } = incoming.body as unknown as FleetLockPost // the only sender is `post`
  const request: FleetLockRequest = { method: 'POST', path, header: headers[PROTOCOL_HEADER], body }
  const reply: FleetLockReply = yield* answer(request)
  const said: Json = { status: reply.status, body: reply.body === undefined ? '' : encodeError(reply.body) }
  yield* respond(incoming, said)
}
