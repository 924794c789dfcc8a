// Forwards requests to the machines of a cluster that is up. The target is never taken from the request, so that nobody can reach
// other servers through it.

import { type IncomingHttpHeaders, type IncomingMessage, request, type ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { abortedAfter, TimeLimit } from '../../worlds/docker/engine/time-limits.ts'

const MOST_BYTES = 1024 * 1024

/** How long one machine may be silent before the next is asked. */
const SILENT_MS = 1_000

/** What must not be done twice goes to a machine that was heard just before, is waited for, and is not asked of the next. */
const DONE_ONCE = new Set(['POST', 'PATCH'])
const BUSY_MS = 5_000
const PATIENCE_MS = 30_000
export const NOBODY_KNOWS: Answer = { status: 504, headers: {}, body: Buffer.alloc(0) }

export interface Answer {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly body: Buffer
}

/** Where a request goes: the server, and the path there, which is passed on unchanged. */
export interface Target {
  readonly server: URL
  readonly path: string
}

/** Forwards a request. Undefined: the server does not answer, or closes the connection too early. */
export type SendRequest = (target: Target, asked: IncomingMessage, body: Buffer) => Promise<Answer | undefined>

/** Forwards a request to the first of these servers that answers. */
export async function forward(
  asked: IncomingMessage,
  reply: ServerResponse,
  to: readonly string[],
  path: string,
  via: SendRequest = sendRequest,
): Promise<void> {
  const body = await bodyOf(asked)
  for (const url of to) {
    const answer = await via({ server: new URL(url), path }, asked, body)
    if (answer === NOBODY_KNOWS)
      return refuse(reply, answer.status, 'the machine does not answer, and may have done it')
    if (answer) return void reply.writeHead(answer.status, answer.headers).end(answer.body)
  }
  refuse(reply, 502, 'none of the machines answers')
}

/** @throws RangeError where it is longer than is read */
export async function bodyOf(message: IncomingMessage): Promise<Buffer> {
  if (Number(message.headers['content-length'] ?? 0) > MOST_BYTES) throw new RangeError('too long')
  return buffer(message)
}

/** Whether the machine's fleet API answers, by its cheapest request. */
export async function fleetAnswers(server: URL): Promise<boolean> {
  const headers = { connection: 'close' } // a reused connection may lead to an earlier boot
  return abortedAfter(SILENT_MS, async (signal) => {
    const answer = await fetch(new URL('/fleet/v1/discovery', server), { headers, signal })
    await answer.text() // else the connection stays open
    return answer.ok
  }).catch(() => false)
}

export async function sendRequest(target: Target, asked: IncomingMessage, body: Buffer): Promise<Answer | undefined> {
  if (!DONE_ONCE.has(asked.method ?? '')) return send(target, asked, body, SILENT_MS)
  // Docker accepts a connection for a machine that is off, and closes it just as one does that dies at its work
  const isThere = await send({ ...target, path: '/' }, { method: 'OPTIONS', headers: {} }, Buffer.alloc(0), BUSY_MS)
  return isThere && ((await send(target, asked, body, PATIENCE_MS)) ?? NOBODY_KNOWS)
}

function send(
  { server, path }: Target,
  asked: Pick<IncomingMessage, 'method' | 'headers'>,
  body: Buffer,
  silentMs: number,
): Promise<Answer | undefined> {
  return new Promise((resolve) => {
    const { hostname, port, host } = server
    const headers = { ...asked.headers, host, connection: 'close' }
    const to = { hostname, port, path, method: asked.method, headers }
    const sent = request({ ...to, agent: false })
    const silence = new TimeLimit(silentMs, () => sent.destroy())
    sent.on('socket', (socket) => socket.on('data', () => silence.refresh()))
    sent.on('close', () => silence.cancel())
    sent.on('error', () => resolve(undefined))
    sent.on('response', (response) => {
      const { statusCode: status = 502, headers } = response
      buffer(response).then(
        (all) => resolve({ status, headers, body: all }),
        () => resolve(undefined),
      )
    })
    sent.end(body)
  })
}

export const sendJson = (reply: ServerResponse, status: number, value: object): void =>
  void reply.writeHead(status, { 'content-type': 'application/json' }).end(`${JSON.stringify(value)}\n`)

/** Who asks for fleet's API is told in the form of that API's errors, which is all that its clients read. */
export function refuse(reply: ServerResponse, status: number, error: string): void {
  if (reply.headersSent) reply.destroy()
  else
    sendJson(reply, status, { error: reply.req.url?.startsWith('/fleet/') ? { code: status, message: error } : error })
}
