// One request to the v2 API of one member, and what its answer means. Facts: etcd 3.5, server/etcdserver/api/v2http and
// v2error.

import type { ClientRequest, IncomingMessage, RequestOptions } from 'node:http'
import { request as https } from 'node:https'
import { fail, type Outcome, unknown } from '../../../../runtime/operation.ts'
import { FAILURES } from '../../../../store/contract.ts'
import { request as http } from '../../http/node-http.ts'
import type { EtcdAccess } from '../access.ts'
import { SILENT } from '../outcome.ts'

export interface KeyRequest {
  readonly method: 'GET' | 'PUT'
  readonly key: string
  readonly query: Readonly<Record<string, string>>
  readonly value?: string
}

export interface KeyNode {
  readonly value: string
  readonly createdIndex: number
  readonly modifiedIndex: number
}

/** How a member took a request, as of `index`. */
export type KeyAnswer =
  | { readonly kind: 'node'; readonly index: number; readonly node: KeyNode }
  /** `absent`: there is no such key. `conflict`: it is not as the request would have it. */
  | { readonly kind: 'absent' | 'conflict'; readonly index: number }
  /** The v2 store says why not. */
  | { readonly kind: 'refused'; readonly outcome: Outcome<never> }
  /** The member answers, but not as a v2 store does. `why`: nor in HTTP. */
  | { readonly kind: 'no store'; readonly why?: string }
  /** `fail`: nothing was sent. */
  | { readonly kind: 'silent'; readonly outcome: Outcome<never>; readonly why: string }

/** A semaphore's document has a few hundred bytes, and 40 more for each holder. */
const MOST_BYTES = 1024 * 1024

const NOT_FOUND = 100
const CONFLICTS: readonly unknown[] = [101, 105] // compare failed; the key exists
const NOT_ALLOWED = 110
/** From here on the member says that it may have happened: what Raft does is not known. */
const RAFT_INTERNAL = 300

/** Asks once. Never rejects. */
export function askMember(
  url: string,
  { method, key, query, value }: KeyRequest,
  { tls, user }: EtcdAccess,
  signal: AbortSignal,
): Promise<KeyAnswer> {
  const path = `/v2/keys/${key.split('/').map(encodeURIComponent).join('/')}?${new URLSearchParams(query)}`
  const options: RequestOptions = {
    method,
    agent: false,
    signal,
    ...(user ? { auth: `${user.name}:${user.password}` } : {}),
    ...(value === undefined ? {} : { headers: { 'content-type': 'application/x-www-form-urlencoded' } }),
  }
  const trust = { ca: tls?.authorities, cert: tls?.client?.certificate, key: tls?.client?.key }
  const secure = url.startsWith('https')
  const asked = secure ? https(url + path, { ...options, ...trust }) : http(url + path, options)
  const sent = isSent(asked, secure)
  const { promise, resolve } = Promise.withResolvers<KeyAnswer>()
  asked.on('error', (error) => resolve(failure(error, method, sent(), signal)))
  asked.on('response', (response) => {
    textOf(response).then(
      (text) => resolve(meaning(response, text)),
      (error: Error) => resolve(failure(error, method, true, signal)),
    )
  })
  asked.end(value === undefined ? undefined : new URLSearchParams({ value }).toString())
  return promise
}

/** Says whether anything of the request can have reached the member: not before there is a connection that both trust. */
function isSent(asked: ClientRequest, secure: boolean): () => boolean {
  let connected = false
  asked.on('socket', (socket) => socket.once(secure ? 'secureConnect' : 'connect', () => (connected = true)))
  return () => connected
}

/** What came over no HTTP, but over a port that etcd keeps for gRPC: frames, a hang-up, or no common protocol. */
const NOT_HTTP = /^(HPE_.*|ECONNRESET|ERR_SSL_TLSV1_ALERT_NO_APPLICATION_PROTOCOL)$/

function failure(error: Error, method: KeyRequest['method'], sent: boolean, signal: AbortSignal): KeyAnswer {
  const why = signal.aborted ? SILENT : error.message
  const code = 'code' in error ? String(error.code) : ''
  const hungUpUnasked = code === 'ECONNRESET' && !sent // as whoever speaks no TLS does
  if (method === 'GET' && NOT_HTTP.test(code) && !hungUpUnasked) return { kind: 'no store', why }
  return { kind: 'silent', why, outcome: sent ? unknown(why) : fail(FAILURES.unreachable) }
}

function meaning({ statusCode = 0, headers }: IncomingMessage, text: string): KeyAnswer {
  const { errorCode, message, cause, node } = fieldsOf(text)
  const index = Number(headers['x-etcd-index'])
  if (typeof errorCode === 'number') {
    if (errorCode === NOT_FOUND) return { kind: 'absent', index }
    if (CONFLICTS.includes(errorCode)) return { kind: 'conflict', index }
    if (errorCode === NOT_ALLOWED) return { kind: 'refused', outcome: fail(FAILURES.forbidden) }
    const reason = `${String(message)} (${String(cause)})`
    return { kind: 'refused', outcome: errorCode >= RAFT_INTERNAL ? unknown(reason) : fail(reason) }
  }
  if (isNode(node)) return { kind: 'node', index, node }
  if (node !== undefined) return { kind: 'refused', outcome: fail('Not a file') }
  const isRefusal = statusCode >= 400 && statusCode < 500 && statusCode !== 401 && statusCode !== 403
  if (isRefusal) return { kind: 'no store' }
  const why = `no proper answer (${statusCode})`
  return { kind: 'silent', why, outcome: unknown(why) }
}

/** None where the text is not a JSON object. */
function fieldsOf(text: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(text) as object | null) }
  } catch {
    return {}
  }
}

const isNode = (node: unknown): node is KeyNode =>
  typeof node === 'object' &&
  node !== null &&
  'value' in node &&
  typeof node.value === 'string' &&
  'modifiedIndex' in node &&
  typeof node.modifiedIndex === 'number' &&
  'createdIndex' in node &&
  typeof node.createdIndex === 'number'

async function textOf(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length
    if (bytes > MOST_BYTES) throw new Error('the answer is too long')
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString('utf8')
}
