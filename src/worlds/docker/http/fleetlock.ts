// The FleetLock server over real HTTP. Beside the protocol it has `GET /metrics` for Prometheus, and `GET /-/healthy`, which says
// that it is there; both are where poseidon/fleetlock has them.

import {
  encodeError,
  type FleetLockReply,
  MOST_BODY_BYTES,
  operationAt,
  PROTOCOL_HEADER,
  refusal,
} from '../../../locksmith/fleetlock/protocol.ts'
import { metrics, METRICS_TYPE } from '../../../locksmith/fleetlock/metrics.ts'
import { answer, type FleetLockConfig } from '../../../locksmith/fleetlock/server.ts'
import { inItsOrder } from '../../../locksmith/fleetlock/steady-first.ts'
import type { Program } from '../../../runtime/operation.ts'
import { type HttpOptions, type HttpReply, type HttpRequest, ProgramServer } from './program-server.ts'

export interface FleetLockHttpOptions extends HttpOptions {
  readonly config: FleetLockConfig
  /** Answers a request; absent: the reference. */
  readonly answer?: typeof answer
}

/** Resolves when it listens; rejects with Node's error when it cannot. */
export function openFleetLock(options: FleetLockHttpOptions): Promise<ProgramServer> {
  const { config, answer: subject = answer } = options
  const answering = inItsOrder(subject, (asked) => subject(asked, config))
  const requests = { 'pre-reboot': 0, 'steady-state': 0 }
  return ProgramServer.open(options, {
    name: 'fleetlock',
    mostBytes: MOST_BODY_BYTES,
    *answer({ method, path, headers, body }: HttpRequest): Program<HttpReply> {
      if (method === 'GET' || method === 'HEAD') {
        if (path === '/-/healthy') return { status: 200, headers: { 'content-type': 'text/plain' }, body: 'ok' }
        if (path === '/metrics') {
          return { status: 200, headers: { 'content-type': METRICS_TYPE }, body: yield* metrics(config, requests) }
        }
      }
      const operation = operationAt(path)
      if (operation !== undefined) requests[operation]++
      const header = headers[PROTOCOL_HEADER]
      const asked = { method, path, header: typeof header === 'string' ? header : undefined, body }
      return replyOf(yield* answering(asked))
    },
    failed: replyOf(refusal('failed_lock', 'internal error')),
  })
}

function replyOf({ status, body }: FleetLockReply): HttpReply {
  if (body === undefined) return { status }
  const allow = status === 405 ? { allow: 'POST' } : {}
  return { status, headers: { ...allow, 'content-type': 'application/json' }, body: encodeError(body) }
}
