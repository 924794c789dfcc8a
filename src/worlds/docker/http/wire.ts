// The wire between hosts over HTTP: `POST /<service>` with a JSON body. A host without services opens no port. A refused
// connection and an unknown service are `fail`, since the request was not executed; any later error is `unknown`.

import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Port, Reply } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import type { Mailbox } from '../../../runtime/mailbox.ts'
import { fail, ok, type Outcome, unknown } from '../../../runtime/operation.ts'
import type { Incoming, Json, WireRequest } from '../../../runtime/wire.ts'
import { refusalOf } from './browser-guard.ts'
import { createServer, request as httpRequest } from './node-http.ts'

export interface HttpWireOptions {
  /** Delivers what arrives. */
  readonly kernel: Kernel
  /** Where to serve; absent: this host only sends requests. */
  readonly listen?: { readonly host: string; readonly port: number }
  /** Where another host serves, such as `http://127.0.0.1:7070`; undefined when there is no such host. */
  readonly urlOf: (host: string) => string | undefined
  /** By service: called once it is served, with a function that sends requests to it, so that it can be offered in other ways too. */
  readonly onFirstServed?: Readonly<Record<string, (ask: LocalAsk) => void>>
}

/** Sends a request to a service of this host; undefined: no answer within that time, in milliseconds. */
export type LocalAsk = (body: Json, withinMs: number) => Promise<Json | undefined>

/** Far more than any request needs, and little enough to keep in memory. */
const MOST_BYTES = 256 * 1024

/** Errors with which nothing was sent: nothing listens there, or the name cannot be resolved. */
const NOT_SENT: ReadonlySet<unknown> = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
])

type Asked = Extract<WireRequest, { readonly kind: 'request' }>

export class HttpWire implements AsyncDisposable {
  readonly port: Port
  readonly #options: HttpWireOptions
  readonly #services = new Map<string, Mailbox<Incoming>>()
  readonly #waiting = new Map<number, (body: Json) => void>()
  readonly #asking = new AbortController()
  #server: Promise<Server> | undefined
  #tokens = 0

  constructor(options: HttpWireOptions) {
    this.#options = options
    this.port = (request, reply) => this.#serve(request as WireRequest, reply) // called through runtime/wire.ts alone
  }

  /** Closes every connection. Requests in flight get no answer. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#asking.abort()
    const server = await this.#server
    if (!server) return
    const closed = new Promise<void>((resolve) => server.close(() => resolve()))
    server.closeAllConnections()
    await closed
  }

  #serve(request: WireRequest, reply: Reply): void {
    switch (request.kind) {
      case 'serve':
        if (!this.#services.has(request.service)) this.#offer(request.service)
        this.#services.set(request.service, request.mailbox)
        this.#server ??= this.#listen()
        void this.#server.then(() => reply.answer(undefined))
        return
      case 'respond':
        this.#respond(request.token, request.body)
        reply.answer(undefined)
        return
      case 'request':
        void this.#ask(request).then((outcome) => {
          if (!this.#asking.signal.aborted) reply.answer(outcome)
        })
    }
  }

  #listen(): Promise<Server> {
    const { listen } = this.#options
    if (!listen) throw new Error('this host has no address to serve at')
    const server = createServer((request, response) => void this.#handle(request, response))
    return new Promise((resolve, reject) => {
      server.once('error', reject)
      server.listen(listen.port, listen.host, () => resolve(server))
    })
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const refused = refusalOf(request, { names: 'own' }) // published on the loopback of the containers' host
    if (refused) return end(response, refused.status)
    const mailbox = this.#services.get(serviceOf(request.url ?? ''))
    if (request.method !== 'POST' || !mailbox) return end(response, 404)
    const body = await readJson(request)
    if (body === undefined) return end(response, 400)
    const forget = this.#deliver(mailbox, body, (answer) => {
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(answer))
    })
    response.once('close', forget)
  }

  #offer(service: string): void {
    this.#options.onFirstServed?.[service]?.((body, withinMs) => {
      const { promise, resolve } = Promise.withResolvers<Json | undefined>()
      // looked up for each request: a service that was restarted has a new mailbox
      const forget = this.#deliver(this.#services.get(service) as Mailbox<Incoming>, body, resolve)
      const timer = setTimeout(() => resolve(undefined), withinMs)
      return promise.finally(() => {
        clearTimeout(timer)
        forget()
      })
    })
  }

  /** Returns a function that gives up waiting for the answer. */
  #deliver(mailbox: Mailbox<Incoming>, body: Json, answered: (body: Json) => void): () => void {
    const token = ++this.#tokens
    this.#waiting.set(token, answered)
    this.#options.kernel.deliver(mailbox, { body, token })
    return () => this.#waiting.delete(token)
  }

  #respond(token: number, body: Json): void {
    this.#waiting.get(token)?.(body) // unless the client has disconnected
    this.#waiting.delete(token)
  }

  #ask({ host, service, body, withinMs }: Asked): Promise<Outcome<Json>> {
    const url = this.#options.urlOf(host)
    if (url === undefined) return Promise.resolve(fail('unreachable'))
    const { promise, resolve } = Promise.withResolvers<Outcome<Json>>()
    const asked = httpRequest(`${url}/${encodeURIComponent(service)}`, {
      method: 'POST',
      agent: false, // a reused connection may lead to an earlier boot
      signal: this.#asking.signal,
      headers: { 'content-type': 'application/json' },
    })
    const timer = setTimeout(() => {
      resolve(unknown('no answer in time'))
      asked.destroy()
    }, withinMs)
    asked.on('error', (error) => resolve(outcomeOf(error)))
    asked.on('response', (response) => void outcomeIn(response).then(resolve))
    asked.end(JSON.stringify(body))
    return promise.finally(() => clearTimeout(timer))
  }
}

/** What an error of a request means: `fail` where nothing was sent. */
export function outcomeOf(error: Error): Outcome<never> {
  return 'code' in error && NOT_SENT.has(error.code) ? fail('unreachable') : unknown(error.message)
}

async function outcomeIn(response: IncomingMessage): Promise<Outcome<Json>> {
  const body = await readJson(response)
  if (response.statusCode === 404) return fail('unreachable')
  if (response.statusCode === 400) return fail('refused: not JSON, or too long')
  if (response.statusCode !== 200 || body === undefined) return unknown(`no proper answer (${response.statusCode})`)
  return ok(body)
}

/** The service that a URL names; empty, so an unknown one, where it is malformed. */
function serviceOf(url: string): string {
  try {
    return decodeURIComponent(url.slice(1))
  } catch {
    return ''
  }
}

/** Undefined when it is torn, too long or not JSON. */
async function readJson(message: IncomingMessage): Promise<Json | undefined> {
  const chunks: Buffer[] = []
  let bytes = 0
  try {
    for await (const chunk of message as AsyncIterable<Buffer>) {
      bytes += chunk.length
      if (bytes <= MOST_BYTES) chunks.push(chunk) // the rest is read and dropped, so that the answer can be sent
    }
    return bytes > MOST_BYTES ? undefined : (JSON.parse(Buffer.concat(chunks).toString('utf8')) as Json)
  } catch {
    return undefined
  }
}

function end(response: ServerResponse, status: number): void {
  response.writeHead(status).end()
}
