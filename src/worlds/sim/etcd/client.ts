// A client's end of the store: the port that programs call. It picks the member, counts the time, and keeps what it
// knows of its watches.

import type { Port, Reply } from '../../../runtime/host.ts'
import { fail, ok, unknown } from '../../../runtime/operation.ts'
import type { VirtualTimers } from '../../../runtime/virtual.ts'
import { asUtf8 } from '../../../store/bytes.ts'
import { FAILURES, type NextLook, type StoreEnvelope } from '../../../store/contract.ts'
import { type ClientEnd, StoreCall } from './call.ts'
import { DeadlinesByDelay } from './deadlines.ts'
import type { DelegatedLeases } from './delegated-leases.ts'
import type { Member } from './member.ts'
import type { Server } from './server.ts'
import type { WatchLooks } from './watch-looks.ts'
import type { Watches } from './watches.ts'

export interface ClientParts {
  readonly end: ClientEnd
  /** How long each call waits; one for all clients. */
  readonly timeouts: DeadlinesByDelay<StoreCall>
  readonly defaultWithinMs: number
  readonly server: Server
  readonly watches: Watches
  readonly delegated: DelegatedLeases
  readonly looks: (request: NextLook) => () => number
  readonly watchLooks: WatchLooks
  readonly find: (member: string) => Member | undefined
}

export const timeoutsOfCalls = (timers: VirtualTimers): DeadlinesByDelay<StoreCall> =>
  new DeadlinesByDelay(
    timers,
    (call) => call.settled,
    (call) => call.settle(unknown('no answer in time')),
  )

export function clientPort({
  end,
  timeouts,
  defaultWithinMs,
  server,
  watches,
  delegated,
  looks,
  watchLooks,
  find,
}: ClientParts): Port {
  return (envelope: unknown, reply: Reply): void => {
    const { request, options } = envelope as StoreEnvelope
    if (request.kind === 'cancel-watch') {
      watches.cancel(request.watch)
      reply.answer(ok(undefined))
      return
    }
    if (request.kind === 'lease-delegate') {
      delegated.take(request, end.node, reply)
      return
    }
    if (request.kind === 'next-look') {
      if ('watch' in request) watchLooks.take(request, reply)
      else reply.answer(ok(looks(request)))
      return
    }
    const asked = request.kind === 'progress' ? watches.get(request.watch)?.member : undefined
    if (request.kind === 'progress' && !asked) {
      reply.answer(fail(FAILURES.invalid))
      return
    }
    const name = options.member ?? end.endpoints.current()
    const member = asked ?? (name === undefined ? undefined : find(name))
    if (!member) {
      reply.answer(fail(FAILURES.unreachable))
      return
    }
    const call = new StoreCall(asUtf8(request), end, reply, member)
    timeouts.add(call, options.withinMs ?? defaultWithinMs)
    server.send(call)
  }
}
