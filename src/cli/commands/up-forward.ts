// Forwards requests to the machines of a cluster that is up. The target is never taken from the request, so that nobody can reach
// other servers through it.

import { type IncomingHttpHeaders, type IncomingMessage, request, type ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { TimeLimit, withTimeout } from '../../worlds/docker/engine/time-limits.ts'

const MOST_BYTES = 1024 * 1024

/** How long one machine may be silent before the next is asked as well, and before it is given up. */
const HEDGE_MS = 1_000
const PATIENCE_MS = 30_000

const SAFE_METHODS = new Set(['GET', 'HEAD', 'OPTIONS'])
const UNAVAILABLE = 503

export interface Answer {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly body: Buffer
}

interface Request {
  readonly method: string
  readonly path: string
  readonly headers?: IncomingHttpHeaders
  readonly body?: Buffer
}

/** A request that may change something, and the one server that is to get it. */
export interface Change {
  readonly asked: IncomingMessage
  readonly body: Buffer
  readonly server: string
  /** Undefined: no answer came, and it may have been made. */
  readonly send: () => Promise<Answer | undefined>
}

export interface Route {
  readonly servers: readonly string[]
  /** Is passed on unchanged. */
  readonly path: string
  /** Shows that a server is there: Docker accepts a connection for a machine that is off, and closes it as one does that dies. */
  readonly probe?: Request
  /** Sends a change, and may take note of it. */
  readonly via?: (change: Change) => Promise<Answer | undefined>
}

/**
 * Forwards a request to the first of the servers that answers. A change goes to one alone, even a PUT: a slow server would make it
 * again after the client's next one, and so undo that.
 */
export async function forward(asked: IncomingMessage, reply: ServerResponse, route: Route): Promise<void> {
  const { servers, path, probe = { method: 'OPTIONS', path: '/' }, via = (change) => change.send() } = route
  const body = await bodyOf(asked)
  const whole = { method: asked.method ?? '', path, headers: asked.headers, body }
  const isSafe = SAFE_METHODS.has(whole.method)
  const heard = await hedged(servers, isSafe ? whole : probe)
  if (!heard) return refuse(reply, 502, 'none of the machines answers')
  const { server } = heard
  const answer = isSafe ? heard.answer : await via({ asked, body, server, send: () => send(server, whole) })
  if (!answer) return refuse(reply, 504, 'the machine does not answer, and may have done it')
  reply.writeHead(answer.status, answer.headers).end(answer.body)
}

interface Heard {
  readonly server: string
  readonly answer: Answer
}

/** Asks one after the other, and goes on listening to the slow ones. That one is unavailable counts only for want of a better answer. */
async function hedged(servers: readonly string[], what: Request): Promise<Heard | undefined> {
  const first = Promise.withResolvers<Heard>()
  const asked: Promise<undefined>[] = []
  let unavailable: Heard | undefined
  using open = new DisposableStack()
  for (const server of servers) {
    const { signal } = open.adopt(new AbortController(), (each) => each.abort())
    const over = send(server, what, signal).then((answer): undefined => {
      if (answer?.status === UNAVAILABLE) unavailable ??= { server, answer }
      else if (answer) first.resolve({ server, answer })
    })
    asked.push(over)
    const heard = await withTimeout(HEDGE_MS, Promise.race([first.promise, over])).catch(() => undefined)
    if (heard) return heard
  }
  return unavailable ?? (await Promise.race([first.promise, Promise.all(asked).then(() => unavailable)]))
}

/** @throws RangeError where it is longer than is read */
export async function bodyOf(message: IncomingMessage): Promise<Buffer> {
  if (Number(message.headers['content-length'] ?? 0) > MOST_BYTES) throw new RangeError('too long')
  return buffer(message)
}

/** Undefined: the server does not answer, or closes the connection too early. */
function send(
  server: string,
  { method, path, headers, body }: Request,
  signal?: AbortSignal,
): Promise<Answer | undefined> {
  return new Promise((resolve) => {
    const { hostname, port, host } = new URL(server)
    // a reused connection may lead to an earlier boot
    const to = { hostname, port, path, method, headers: { ...headers, host, connection: 'close' } }
    const sent = request({ ...to, agent: false, signal })
    const silence = new TimeLimit(PATIENCE_MS, () => sent.destroy())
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
