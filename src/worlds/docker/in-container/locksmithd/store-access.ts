// Where a lock daemon reaches the members of etcd: a port of the machine for each, from which its requests go on unchanged, over
// the link that the machine has to that member. On the way they are witnessed, and lost where a fault says so.

import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { MachineId } from '../../../../history/event.ts'
import { type Losses, losingPorts } from '../../../../machine/lost-answers.ts'
import type { Port } from '../../../../runtime/host.ts'
import { fail, ok, type Outcome, unknown } from '../../../../runtime/operation.ts'
import { STORE_PORT, type StoreEnvelope } from '../../../../store/contract.ts'
import { codeOf } from '../../engine/errors.ts'
import type { KeyRequest, Witness } from './witness.ts'
import { createServer, request as ask } from '../../http/node-http.ts'

const KEYS = '/v2/keys/'
const HERE = '127.0.0.1'
/** How long a member may take over a request for whose answer nobody waits. */
const UNAWAITED_MS = 5_000

export interface StoreAccessOptions {
  readonly machine: MachineId
  /** The machine's own ports for the members, in the order in which the daemon is to try them. */
  readonly ports: readonly number[]
  readonly witness: Witness
  readonly losses: Losses
}

interface Answer {
  readonly status: number
  readonly headers: IncomingMessage['headers']
  readonly body: Buffer
}

/** A request as the fault `lose-answer` reads it, with what it stands for. */
interface Passed extends StoreEnvelope {
  readonly pass: () => Promise<Outcome<Answer>>
}

export class StoreAccess implements Disposable {
  readonly #options: StoreAccessOptions
  readonly #servers: readonly Server[]
  readonly #port: Port

  constructor(options: StoreAccessOptions) {
    this.#options = options
    const pass: Port = (raw, reply) => void (raw as Passed).pass().then((outcome) => reply.answer(outcome)) // called below alone
    this.#port = losingPorts(options.machine, { [STORE_PORT]: pass }, options.losses)[STORE_PORT] as Port
    this.#servers = options.ports.map((port) => createServer((asked, answer) => void this.#take(port, asked, answer)))
  }

  /** Opens the ports. Returns their URLs. */
  async open(): Promise<readonly string[]> {
    const opened = this.#servers.map(async (server) => {
      await new Promise<void>((resolve) => server.listen(0, HERE, resolve))
      return `http://${HERE}:${(server.address() as AddressInfo).port}`
    })
    return Promise.all(opened)
  }

  [Symbol.dispose](): void {
    for (const server of this.#servers) {
      server.close()
      server.closeAllConnections()
    }
  }

  async #take(port: number, asked: IncomingMessage, answer: ServerResponse): Promise<void> {
    const body = Buffer.concat(await asked.toArray().catch(() => []))
    const request = requestOf(asked, body)
    const hear = this.#options.witness.asks(request)
    const gone = new AbortController() // the daemon has ended, or does not wait any longer
    answer.on('close', () => gone.abort())
    // a request that a fault has held up arrives, whatever has become of who made it
    const patience = (): AbortSignal => (gone.signal.aborted ? AbortSignal.timeout(UNAWAITED_MS) : gone.signal)
    const outcome = await this.#lose(request, () => forward(port, asked, body, patience()))
    hear(outcome.kind === 'ok' ? ok(outcome.value.body.toString()) : outcome)
    if (outcome.kind !== 'ok') return void answer.destroy()
    answer.writeHead(outcome.value.status, outcome.value.headers).end(outcome.value.body)
  }

  #lose({ method, key, value }: KeyRequest, pass: Passed['pass']): Promise<Outcome<Answer>> {
    const request = method === 'GET' ? ({ kind: 'range', key } as const) : ({ kind: 'put', key, value } as const)
    return new Promise((resolve) => {
      this.#port({ request, options: {}, pass } satisfies Passed, {
        answer: (outcome) => resolve(outcome as Outcome<Answer>),
        open: true,
      })
    })
  }
}

function requestOf({ method = 'GET', url = '' }: IncomingMessage, body: Buffer): KeyRequest {
  const { pathname, searchParams: query } = new URL(url, 'http://member')
  const key = pathname.startsWith(KEYS) ? decodeURIComponent(pathname.slice(KEYS.length)) : pathname
  return { method, key, query, value: new URLSearchParams(body.toString()).get('value') ?? '' }
}

/** Passes a request on. Never rejects; it waits for as long as who asked does. */
function forward(
  port: number,
  { method = 'GET', url = '/', headers }: IncomingMessage,
  body: Buffer,
  signal: AbortSignal,
): Promise<Outcome<Answer>> {
  const { promise, resolve } = Promise.withResolvers<Outcome<Answer>>()
  const failed = (error: unknown): void => {
    const why = error instanceof Error ? error.message : String(error)
    resolve(codeOf(error) === 'ECONNREFUSED' ? fail(why) : unknown(why))
  }
  const { connection: _, ...sent } = headers
  ask({ host: HERE, port, method, path: url, headers: sent, agent: false, signal })
    .on('error', failed)
    .on('response', (response) => {
      const {
        statusCode: status = 502,
        headers: { connection: _, ...received },
      } = response
      response
        .toArray()
        .then((chunks) => resolve(ok({ status, headers: received, body: Buffer.concat(chunks) })), failed)
    })
    .end(body)
  return promise
}
