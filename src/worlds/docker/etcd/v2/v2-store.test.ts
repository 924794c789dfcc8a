// The v2 store's port against what members say, word for word (etcd 3.5, server/etcdserver/api/v2http and v2error).

import { createServer, type IncomingMessage, type Server } from 'node:http'
import { createServer as createTcpServer, type AddressInfo, type Server as TcpServer } from 'node:net'
import { afterEach, describe, expect, test } from '@jest/globals'
import { NO_V2_STORE } from '../../../../locksmith/both-stores.ts'
import { semaphoreKey } from '../../../../locksmith/semaphore.ts'
import { fail, ok, unknown } from '../../../../runtime/operation.ts'
import { FAILURES, type StoreRequest } from '../../../../store/contract.ts'
import { askMember } from './ask-member.ts'
import { V2Store, type V2StoreOptions } from './v2-store.ts'

const KEY = semaphoreKey('a/b')
const NODE = '{"action":"get","node":{"key":"/k","value":"{}","modifiedIndex":9,"createdIndex":7}}'
const error = (errorCode: number, message: string, cause = '/k') =>
  JSON.stringify({ errorCode, message, cause, index: 11 })
const PAGE = '404 page not found\n'

type Said = readonly [status: number, body: string] | 'nothing' | 'hangs up'

const open: (Server | TcpServer)[] = []
const asked: { method: string | undefined; url: string | undefined; user: string | undefined; body: string }[] = []

afterEach(async () => {
  asked.length = 0
  for (const server of open.splice(0)) {
    if ('closeAllConnections' in server) server.closeAllConnections()
    await new Promise((resolve) => server.close(resolve))
  }
})

async function listening(server: Server | TcpServer): Promise<string> {
  open.push(server)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
}

const member = (said: Said): Promise<string> =>
  listening(
    createServer((request: IncomingMessage, response) => {
      const { method, url, headers } = request
      void request.toArray().then((chunks) => {
        asked.push({ method, url, user: headers.authorization, body: chunks.join('') })
        if (said === 'hangs up') request.socket.destroy()
        else if (said !== 'nothing') response.writeHead(said[0], { 'X-Etcd-Index': '11' }).end(said[1])
      })
    }),
  )

/** Answers from a store on these members. */
async function ask(
  urls: readonly string[],
  request: StoreRequest,
  more: Partial<V2StoreOptions> = {},
): Promise<unknown> {
  using store = new V2Store({ urls, withinMs: 60_000, access: {}, onFailure: () => {}, ...more })
  return await new Promise((resolve) => store.port({ request, options: {} }, { answer: resolve, open: true }))
}

const READ: StoreRequest = { kind: 'range', key: KEY }
const write = (operand: number): StoreRequest => ({
  kind: 'txn',
  compares: [{ target: 'mod-revision', key: KEY, relation: '=', operand }],
  then: [{ kind: 'put', key: KEY, value: '{"max": 1}' }],
  otherwise: [],
})

test('a read is a quorum read, as the user, of the key as locksmith escapes it', async () => {
  const kv = { key: KEY, value: '{}', createRevision: 7, modRevision: 9, version: 2 }
  const access = { user: { name: 'a', password: 'b' } }
  expect(await ask([await member([200, NODE])], READ, { access })).toEqual(
    ok({ kind: 'range', revision: 11, kvs: [kv], count: 1 }),
  )
  const url = '/v2/keys/coreos.com/updateengine/rebootlock/groups/a%252Fb/semaphore?quorum=true'
  expect(asked).toEqual([{ method: 'GET', url, user: `Basic ${btoa('a:b')}`, body: '' }])
})

test.each([
  [0, 'prevExist=false'],
  [9, 'prevIndex=9'],
])('a write of what was at revision %d says %s', async (revision, condition) => {
  const done = ok({ succeeded: true, revision: 9, answers: [{ kind: 'put', revision: 9 }] })
  expect(await ask([await member([201, NODE])], write(revision))).toEqual(done)
  expect(asked).toMatchObject([{ method: 'PUT', body: 'value=%7B%22max%22%3A+1%7D' }])
  expect(asked[0]?.url).toMatch(new RegExp(`\\?${condition}$`))
})

const LOST = ok({ succeeded: false, revision: 11, answers: [] })
const TIMED_OUT = error(300, 'Raft Internal Error', 'etcdserver: request timed out')

test.each<[string, Said, unknown, unknown]>([
  ['100', [404, error(100, 'Key not found')], ok({ kind: 'range', revision: 11, kvs: [], count: 0 }), LOST],
  ['101', [412, error(101, 'Compare failed', '[9 != 10]')], fail(FAILURES.invalid), LOST],
  ['105', [412, error(105, 'Key already exists')], fail(FAILURES.invalid), LOST],
  ['102', [403, error(102, 'Not a file')], fail('Not a file (/k)'), fail('Not a file (/k)')],
  ['110', [401, error(110, 'x', 'Insufficient credentials')], fail(FAILURES.forbidden), fail(FAILURES.forbidden)],
  ...[unknown('Raft Internal Error (etcdserver: request timed out)')].map(
    (late) => ['300', [500, TIMED_OUT], late, late] as [string, Said, unknown, unknown],
  ),
  ['a folder', [200, '{"node":{"dir":true}}'], fail('Not a file'), fail('Not a file')],
  ['no such page', [404, PAGE], fail(NO_V2_STORE), fail(NO_V2_STORE)],
  ['a proxy that fails', [502, '<html>'], unknown('no proper answer (502)'), unknown('no proper answer (502)')],
  ['hanging up', 'hangs up', fail(NO_V2_STORE), unknown('socket hang up')],
])('what %s means to a read, and to a write', async (_, said, read, written) => {
  const urls = [await member(said)]
  expect(await ask(urls, READ)).toEqual(read)
  expect(await ask(urls, write(9))).toEqual(written)
})

test('a port for gRPC alone serves no v2 store; a port where nobody listens says nothing of it', async () => {
  const grpc = await listening(
    createTcpServer((socket) => void socket.resume().end(Buffer.from([0, 0, 6, 4, 0, 0, 0, 0, 0]))),
  )
  expect(await ask([grpc], READ)).toEqual(fail(NO_V2_STORE))
  const failures: string[] = []
  const onFailure = (_: string, why: string): void => void failures.push(why)
  expect(await ask(['http://127.0.0.1:1'], write(0), { onFailure })).toEqual(fail(FAILURES.unreachable))
  expect(failures).toEqual([expect.stringContaining('ECONNREFUSED')])
})

test('a hang-up before there is TLS says nothing of the store', async () => {
  const plain = await listening(createTcpServer((socket) => void socket.resume().end()))
  expect(await ask([plain.replace('http', 'https')], READ)).toEqual(fail(FAILURES.unreachable))
})

test.each(['GET', 'PUT'] as const)('a %s that was sent and not answered in time may have happened', async (method) => {
  const time = new AbortController()
  const url = await listening(createServer(() => time.abort()))
  const answer = await askMember(url, { method, key: KEY, query: {} }, {}, time.signal)
  expect(answer).toEqual({ kind: 'silent', why: 'no answer in time', outcome: unknown('no answer in time') })
})

describe('of several members', () => {
  const NO_PAGE: Said = [404, PAGE]
  const NO_QUORUM: Said = [500, TIMED_OUT]
  const FOUND: Said = [200, NODE]
  const LONG = 60_000
  test.each<[string, Said[], number, unknown]>([
    ['one that serves the store counts, not those without it', [NO_PAGE, FOUND], LONG, { kind: 'ok' }],
    ['one that is silent or cut off delays nothing', ['nothing', NO_QUORUM, FOUND], LONG, { kind: 'ok' }],
    ['one that is cut off has the store', [NO_PAGE, NO_QUORUM], LONG, { kind: 'unknown' }],
    ['one that is silent is not waited for', [NO_PAGE, 'nothing'], 1, fail(NO_V2_STORE)],
  ])('%s', async (_, said, othersWithinMs, outcome) => {
    const urls = await Promise.all(said.map(member))
    expect(await ask(urls, READ, { othersWithinMs })).toMatchObject(outcome as object)
  })
})
