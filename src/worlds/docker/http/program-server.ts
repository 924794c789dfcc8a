// An HTTP server that answers each request with a program: it runs on the live runner, and its store port leads to a real etcd.
// When the client disconnects, the program is cancelled, unless other requests may depend on it (`runsToEnd`).
//
// Plain HTTP, for the loopback or behind a proxy that terminates TLS.

import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Host, Port } from '../../../runtime/host.ts'
import type { Kernel } from '../../../runtime/kernel.ts'
import type { Ending, Program, Recordable } from '../../../runtime/operation.ts'
import { RandomStream } from '../../../runtime/random.ts'
import { STORE_PORT } from '../../../store/contract.ts'
import { refusalOf } from './browser-guard.ts'
import { createServer } from './node-http.ts'

/** What every server of this kind is told. */
export interface HttpOptions {
  /** Runs the programs; on the live runner. */
  readonly kernel: Kernel
  /** Must answer every call, in bounded time. */
  readonly store: Port
  /** Whatever else the programs call. */
  readonly ports?: Host['ports']
  /** Port 0: any that is free. */
  readonly listen: { readonly host: string; readonly port: number }
  /** The seed of the programs' random numbers. */
  readonly seed: number
  /** Called with each fact that a program records. */
  readonly record?: (event: Recordable) => void
  /** Called when a program or the store's port threw, which is a bug. The request fails, the server goes on. */
  readonly onCrash: (error: unknown) => void
}

export interface HttpRequest {
  readonly method: string
  /** Without the query. */
  readonly path: string
  readonly query: URLSearchParams
  readonly headers: IncomingMessage['headers']
  /** Undefined: it exceeded `mostBytes`. Empty also where it is not UTF-8. */
  readonly body: string | undefined
  /** False: the body is not UTF-8. */
  readonly isText: boolean
}

export interface HttpReply {
  readonly status: number
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string
}

interface ServerBehaviour {
  readonly name: string
  /** Paths for operators on this host. All others are for machines, which may use any host name for the server. */
  readonly operators?: RegExp
  /** Handles requests that are not for a program, and returns whether it did. */
  readonly serveOther?: ((request: IncomingMessage, response: ServerResponse) => boolean) | undefined
  readonly mostBytes: number
  readonly answer: (request: HttpRequest) => Program<HttpReply>
  /** The program is not cancelled when its client disconnects, since other requests may depend on it. */
  readonly runsToEnd?: boolean
  /** What is answered when the program threw. */
  readonly failed: HttpReply
}

/** How long a client may take to send a request, and its headers, in milliseconds. */
const REQUEST_WITHIN_MS = 30_000
const HEADERS_WITHIN_MS = 10_000

const TEXT = { 'content-type': 'text/plain; charset=utf-8' }

export class ProgramServer implements AsyncDisposable {
  readonly #kernel: Kernel
  readonly #behaviour: ServerBehaviour
  readonly #host: Host
  readonly #onCrash: (error: unknown) => void
  readonly #server: Server
  #closing = false

  private constructor({ kernel, store, ports, seed, record, onCrash }: HttpOptions, behaviour: ServerBehaviour) {
    this.#kernel = kernel
    this.#behaviour = behaviour
    this.#host = {
      name: behaviour.name,
      random: new RandomStream(seed, behaviour.name),
      ports: { ...ports, [STORE_PORT]: store },
      record: record ?? (() => {}),
      crashed: (_program, error) => onCrash(error),
      frozen: false,
    }
    this.#onCrash = onCrash
    const limits = { requestTimeout: REQUEST_WITHIN_MS, headersTimeout: HEADERS_WITHIN_MS }
    this.#server = createServer(limits, (request, response) => void this.#handle(request, response))
  }

  /** Resolves when it listens; rejects with Node's error when it cannot. */
  static async open(options: HttpOptions, behaviour: ServerBehaviour): Promise<ProgramServer> {
    const opened = new ProgramServer(options, behaviour)
    const { host, port } = options.listen
    await new Promise<void>((resolve, reject) => {
      // never removed: a later error, such as a connection that could not be accepted, must not end the process
      opened.#server.on('error', reject).listen(port, host, resolve)
    })
    return opened
  }

  /** Its base address, such as `http://127.0.0.1:3333`. */
  get url(): string {
    const { address, family, port } = this.#server.address() as AddressInfo
    return `http://${family === 'IPv6' ? `[${address}]` : address}:${port}`
  }

  /** Closes every connection and cancels the programs that run. Their writes may or may not have happened. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing = true
    const closed = new Promise<void>((resolve) => this.#server.close(() => resolve()))
    this.#server.closeAllConnections()
    await closed
  }

  async #handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { operators, serveOther, answer, mostBytes, runsToEnd = false, failed } = this.#behaviour
    response.on('error', () => {}) // the client went while it was answered
    const { method = '', url = '', headers } = request
    const path = url.replace(/[?#].*$/s, '')
    const refused = refusalOf(request, { names: operators?.test(path) === true ? 'own-here' : 'any' })
    if (refused) return void response.writeHead(refused.status, TEXT).end(`${refused.why}\n`)
    if (serveOther?.(request, response)) return
    const read = await bodyOf(request, mostBytes)
    if (read === 'torn' || response.destroyed || this.#closing) return
    const query = new URLSearchParams(url.slice(path.length).replace(/#.*$/s, ''))
    const asked = { method, path, query, headers, ...read }
    try {
      const task = this.#kernel.start('answer', this.#host, answer(asked), (ending) => send(response, ending, failed))
      response.once('close', () => {
        if (!runsToEnd || this.#closing) this.#kernel.drop(task)
      })
    } catch (error) {
      this.#onCrash(error) // thrown by the store's port, not by the program
      send(response, { kind: 'threw', error }, failed)
    }
  }
}

function send(response: ServerResponse, ending: Ending<HttpReply>, failed: HttpReply): void {
  if (ending.kind === 'dropped' || response.destroyed) return // nobody waits for it
  const { status, headers = {}, body = '' } = ending.kind === 'returned' ? ending.value : failed
  const length = { 'content-length': Buffer.byteLength(body) }
  response.writeHead(status, { ...headers, ...length }).end(body)
}

/** Reads the body, to its end. */
async function bodyOf(
  request: IncomingMessage,
  mostBytes: number,
): Promise<'torn' | Pick<HttpRequest, 'body' | 'isText'>> {
  const chunks: Buffer[] = []
  let bytes = 0
  try {
    for await (const chunk of request as AsyncIterable<Buffer>) {
      bytes += chunk.length
      if (bytes <= mostBytes) chunks.push(chunk) // the rest is read and dropped, so that the answer can be sent
    }
  } catch {
    return 'torn'
  }
  if (bytes > mostBytes) return { body: undefined, isText: true }
  try {
    return { body: new TextDecoder('utf-8', { fatal: true }).decode(Buffer.concat(chunks)), isText: true }
  } catch {
    return { body: '', isText: false }
  }
}
