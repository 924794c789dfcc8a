// What a machine's programs ask of the store, of servers and of the disk, in the words of a history.

import { WIRE_PORT, type WireRequest } from '../runtime/wire.ts'
import { STORE_PORT, type StoreEnvelope, type StoreRequest } from '../store/contract.ts'
import { isReadOnly } from '../store/txn.ts'
import { DISK_PORT, type DiskRequest, UPDATES_PORT, type UpdatesRequest } from '../updates/engine/ports.ts'
import type { Calls } from './control.ts'
import { FLEETLOCK_PORT, type FleetLockPost } from './fleetlock.ts'
import { PROBE } from './store-room.ts'

/** A call as a history tells it. */
export interface Asked {
  readonly calls: Calls
  readonly words: string
  /** The harness tries whether it is lost: see `try-call.ts`. Such a call does not count. */
  readonly isProbe?: boolean
  /** How long its caller waits, in milliseconds. Absent: as for any call. */
  readonly withinMs?: number | undefined
  /** The HTTP status with which it is turned away, where its caller is told one. */
  readonly refusedWith?: number
}

/** What a proxy in front of a server says when that takes no more connections. */
const BAD_GATEWAY = 502

/** What is asked at each port, which is called through functions of its own alone; undefined: nothing that can be lost. */
export const ASKED: Readonly<Record<string, (raw: unknown) => Asked | undefined>> = {
  [STORE_PORT]: (raw) => {
    const { request, options } = raw as StoreEnvelope
    const asked = askedOfStore(request)
    return asked && { ...asked, withinMs: options.withinMs }
  },
  [WIRE_PORT]: (raw) => {
    const request = raw as WireRequest
    if (request.kind !== 'request') return undefined
    const { service, host, body, withinMs } = request
    return { calls: 'requests', words: `${service} on ${host}`, isProbe: body === 'ping', withinMs }
  },
  [FLEETLOCK_PORT]: (raw) => ({ calls: 'requests', words: `POST ${(raw as FleetLockPost).path}` }),
  [DISK_PORT]: (raw) => {
    const request = raw as DiskRequest
    if (request.kind !== 'write-file') return undefined
    return { calls: 'disk', words: `write of the file ${request.file}`, isProbe: request.file === 'probe' }
  },
  [UPDATES_PORT]: (raw) => {
    const request = raw as UpdatesRequest
    const { withinMs } = request
    if (request.kind !== 'omaha') return { calls: 'requests', words: request.what, withinMs }
    return { calls: 'requests', words: 'a message to the update server', withinMs, refusedWith: BAD_GATEWAY }
  },
}

function askedOfStore(request: StoreRequest): Asked | undefined {
  switch (request.kind) {
    case 'watch':
    case 'cancel-watch':
    case 'progress':
    case 'lease-delegate':
    case 'next-look':
      return undefined
    case 'range':
      return { calls: 'reads', words: `range of ${request.key}`, isProbe: request.key === PROBE }
    case 'lease-time-to-live':
      return { calls: 'reads', words: request.kind }
    case 'put':
    case 'delete':
      return { calls: 'writes', words: `${request.kind} of ${request.key}` }
    case 'txn': {
      const key = request.then[0]?.key ?? request.compares[0]?.key ?? ''
      return { calls: isReadOnly(request) ? 'reads' : 'writes', words: `txn of ${key}`, isProbe: key === PROBE }
    }
    case 'compact':
    case 'lease-grant':
    case 'lease-revoke':
    case 'lease-keep-alive':
      return { calls: 'writes', words: request.kind }
  }
}
