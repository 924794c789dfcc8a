// What locksmithd asks of the v2 store, in its own order, and what a history then says of it. The member answers as etcd 3.5 does.

import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, test } from '@jest/globals'
import type { Fact } from '../../../../history/event.ts'
import { acquired, encode, FRESH, type Semaphore, semaphoreKey } from '../../../../locksmith/semaphore.ts'
import type { LostAnswers } from '../../../../machine/lost-answers.ts'
import { StoreAccess } from './store-access.ts'
import { Witness } from './witness.ts'

const KEY = `/v2/keys/${semaphoreKey('')}`

/** A member whose semaphore is this; every write succeeds but the first, which finds that there is one. */
async function member(semaphore: Semaphore) {
  let [index, value] = [7, encode(semaphore)]
  const written = Promise.withResolvers<string>()
  const server = createServer((request, response) => {
    void request.toArray().then((chunks) => {
      if (request.url?.includes('prevExist')) return response.writeHead(412).end('{"errorCode":105,"message":"exists"}')
      if (request.method === 'PUT') {
        ;[index, value] = [index + 1, new URLSearchParams(chunks.join('')).get('value') ?? '']
        written.resolve(value)
      }
      return response.end(JSON.stringify({ node: { value, modifiedIndex: index } }))
    })
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return { port, written: written.promise, [Symbol.dispose]: () => void server.close() }
}

async function told(semaphore: Semaphore, lost: LostAnswers | undefined, ...asked: readonly RequestInit[]) {
  using etcd = await member(semaphore)
  const facts: Fact[] = []
  const record = (fact: Fact): void => void facts.push(fact)
  const witness = new Witness('m0', record)
  let count = 0
  const losses = {
    inForce: () => lost && { how: lost, lost: count },
    count: () => {
      count++
    },
    ...{ record, random: () => 0, later: (_: number, then: () => void) => then() },
  }
  using access = new StoreAccess({ machine: 'm0', ports: [etcd.port], witness, losses })
  const [url] = await access.open()
  for (const { method = 'GET', body = '' } of asked) {
    const query = method === 'GET' ? '' : body === '' ? '?prevExist=false' : '?prevIndex=7'
    await fetch(url + KEY + query, { method, ...(body !== '' && { body }) }).catch(() => undefined)
  }
  return { facts: facts.map((fact) => ({ ...fact })), holding: witness.holding }
}

const CREATE = { method: 'PUT' }
const LOOK = {}
const write = (semaphore: Semaphore) => ({
  method: 'PUT',
  body: String(new URLSearchParams({ value: encode(semaphore) })),
})
const take = (holder: string): Semaphore => {
  const change = acquired(FRESH, holder)
  return change.kind === 'changed' ? change.semaphore : FRESH
}

test('a slot is taken: the attempt, its end, and the revision in which the machine holds', async () => {
  const { facts, holding } = await told(FRESH, undefined, CREATE, LOOK, LOOK, write(take('m0')))
  const by = { group: '', by: 'm0' }
  expect(facts).toEqual([
    { kind: 'lock.attempt', attempt: 1, ...by, base: 0, operation: 'create' },
    { kind: 'lock.attempt-ended', attempt: 1, outcome: 'fail', reason: 'there is one already' },
    { kind: 'lock.attempt', attempt: 2, ...by, base: 7, operation: 'acquire', holder: 'm0' },
    { kind: 'lock.attempt-ended', attempt: 2, outcome: 'ok', revision: 8 },
    { kind: 'lock.granted', group: '', holder: 'm0', revision: 8 },
  ])
  expect(holding).toBe(8)
})

test('a slot is given back: the machine holds none any more', async () => {
  const { facts, holding } = await told(take('m0'), undefined, LOOK, write(FRESH))
  expect(facts).toContainEqual({ kind: 'lock.released', group: '', holder: 'm0', revision: 8 })
  expect(holding).toBeNull()
})

test('only who waits for the lock is said to: its first look was for a slot of its own', async () => {
  const { facts } = await told(take('m1'), undefined, CREATE, LOOK, LOOK)
  expect(facts.slice(2)).toEqual([{ kind: 'lock.busy', group: '', by: 'm0', holders: ['m1'], revision: 7 }])
})

test('a write that the fault has held up arrives after its daemon was told that nobody knows', async () => {
  using etcd = await member(FRESH)
  const waits: (() => void)[] = []
  const how = { calls: 'writes', applied: false, heldMs: 2, callTimeoutMs: 1 } as const
  const losses = {
    inForce: () => ({ how, lost: 0 }),
    ...{ count: () => {}, record: () => {}, random: () => 0 },
    later: (ms: number, then: () => void) => (ms === how.heldMs ? void waits.push(then) : then()),
  }
  using access = new StoreAccess({ machine: 'm0', ports: [etcd.port], witness: new Witness('m0', () => {}), losses })
  const [url] = await access.open()
  await expect(fetch(`${url}${KEY}?prevIndex=7`, write(take('m0')))).rejects.toThrow()
  for (const then of waits) then()
  expect(await etcd.written).toBe(encode(take('m0')))
})

test('the fault lose-answer takes the answer of a write that was done', async () => {
  const lost = { calls: 'writes', applied: true, count: 1 } as const
  const { facts, holding } = await told(FRESH, lost, LOOK, write(take('m0')), LOOK)
  expect(facts.slice(1)).toEqual([
    { kind: 'answer.lost', machine: 'm0', call: `put of ${semaphoreKey('')}`, applied: true },
    { kind: 'lock.attempt-ended', attempt: 1, outcome: 'unknown', reason: 'the connection was reset' },
  ])
  expect(holding).toBe(8) // the next look has told it
})
