// fleet's API over real HTTP. It only forwards each request to the machine's fleet daemon, and writes its answer.
//
// Plain HTTP, for the loopback or behind a proxy that terminates TLS.

import { once } from 'node:events'
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import { networkInterfaces } from 'node:os'
import { BODY_LIMIT } from '../../../fleet/api/body.ts'
import type { ApiReply, ApiRequest } from '../../../fleet/api/message.ts'
import { FLEET_VERSION } from '../../../fleet/config.ts'
import type { Json } from '../../../runtime/wire.ts'
import { codeOf } from '../engine/errors.ts'
import { refusalOf } from '../http/browser-guard.ts'
import type { LocalAsk } from '../http/wire.ts'
import { createServer } from '../http/node-http.ts'

export interface FleetHttpOptions {
  readonly ask: LocalAsk
  readonly listen: { readonly host: string; readonly port: number }
  /** How long the daemon may take to answer, in milliseconds. */
  readonly withinMs?: number
}

/** Longer than all calls to the store that a request may need. */
const ANSWER_WITHIN_MS = 10_000

/** How long a client may take to send a request, and its headers, in milliseconds. */
const REQUEST_WITHIN_MS = 30_000
const HEADERS_WITHIN_MS = 10_000

/** The answer while the daemon is down. A refused connection would look as if the machine was down. */
const DOWN: ApiReply = { status: 503, body: { error: { code: 503, message: 'the fleet daemon does not answer' } } }

/** Serves from now on. */
export function openFleetHttp({ ask, listen, withinMs = ANSWER_WITHIN_MS }: FleetHttpOptions): Server {
  const limits = { requestTimeout: REQUEST_WITHIN_MS, headersTimeout: HEADERS_WITHIN_MS }
  return createServer(limits, (request, response) => {
    response.on('error', () => {}) // the client went while it was answered
    const refused = refusalOf(request, { names: 'own' }) // published on the loopback of the containers' host
    if (refused) {
      const { status, why } = refused
      return send(response, { status, body: { error: { code: status, message: why } } })
    }
    void bodyOf(request).then(async (body) => {
      if (body === undefined || response.destroyed) return
      const asked: ApiRequest = {
        method: request.method ?? '',
        target: request.url ?? '',
        contentTypes: request.headersDistinct['content-type'] ?? [],
        body,
      }
      const reply = (await ask(asked as unknown as Json, withinMs)) as ApiReply | undefined // fleetd answers with one
      send(response, reply ?? DOWN)
    })
  }).listen(listen.port, listen.host)
}

/**
 * Serves on all addresses of the machine. fleet's port is among those that the kernel hands out by chance, and the Docker engine takes
 * one of them for its name server, on an address of its own. Where that is this one, each of the others is served by itself.
 */
export async function openFleetHttpOnAll(
  ask: LocalAsk,
  port: number,
  addresses = ownAddresses,
): Promise<readonly Server[]> {
  const on = async (host: string): Promise<Server> => {
    const server = openFleetHttp({ ask, listen: { host, port } })
    await once(server, 'listening')
    return server
  }
  try {
    return [await on('0.0.0.0')]
  } catch (error) {
    if (codeOf(error) !== 'EADDRINUSE') throw error
    return Promise.all(addresses().map(on))
  }
}

const ownAddresses = (): readonly string[] =>
  Object.values(networkInterfaces())
    .flatMap((each) => each ?? [])
    .flatMap(({ family, address }) => (family === 'IPv4' ? address : []))

function send(response: ServerResponse, { status, body }: ApiReply): void {
  const text = body === undefined ? '' : JSON.stringify(body)
  response.writeHead(status, {
    server: `fleetd/${FLEET_VERSION}`,
    ...(body !== undefined && { 'content-type': 'application/json' }),
    'content-length': Buffer.byteLength(text),
  })
  response.end(text)
}

/** Undefined: the connection broke. A body that is too long is cut to one byte above the limit, so that the daemon refuses it. */
async function bodyOf(request: IncomingMessage): Promise<string | undefined> {
  const chunks: Buffer[] = []
  let bytes = 0
  try {
    for await (const chunk of request as AsyncIterable<Buffer>) {
      // the rest is read and dropped, so that the answer can be sent
      if (bytes <= BODY_LIMIT) chunks.push(chunk.subarray(0, BODY_LIMIT + 1 - bytes))
      bytes += chunk.length
    }
  } catch {
    return undefined
  }
  return Buffer.concat(chunks).toString('utf8')
}
