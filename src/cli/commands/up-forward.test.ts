// Which machine gets a request to the cluster's address, where some are slow, frozen or out of touch.

import { describe, expect, test } from '@jest/globals'
import type { Step } from '../../schedule/schedule.ts'
import { conduct, machine, opened, serving } from './up-control-fixture.ts'

/** Longer than a machine may be silent before the next is asked. */
const SLOW_MS = 1_500
const UNIT = '/fleet/v1/units/a.service'
const START = { headers: { 'content-type': 'application/json' }, body: '{"desiredState":"launched"}' }

describe('a change', () => {
  test.each(['PUT', 'DELETE'])('that takes long is made once, and is one step: %s', async (method) => {
    await using slow = await serving((asked, reply) =>
      setTimeout(() => reply.writeHead(204).end(), asked.method === method ? SLOW_MS : 0),
    )
    await using other = await machine('m1', true)
    await using bench = await opened([slow, other])
    const played: unknown[] = []
    conduct(bench.orders, (step, answered) => played.push([step, answered]))
    const { status } = await fetch(`${bench.server.url}${UNIT}`, { method, ...START })
    expect([status, played]).toMatchObject([204, [[{ machine: 'm0' }, { outcome: 'ok' }]]])
    expect(other.asked).toEqual([])
  })

  test.each(['POST', 'PUT', 'DELETE'])(
    'passes a machine that is off, not one that dies with it: %s',
    async (method) => {
      await using off = await machine('m0', false)
      await using dies = await serving((asked, reply) => (asked.method === method ? reply.destroy() : reply.end()))
      await using other = await machine('m2', true)
      await using bench = await opened([off, dies, other])
      expect((await fetch(`${bench.server.url}/app/cart`, { method })).status).toBe(504)
      expect(other.asked).toEqual([])
    },
  )

  test('of the app that takes long goes to one machine alone, byte for byte', async () => {
    await using echo = await serving((asked, reply) =>
      setTimeout(() => asked.pipe(reply), asked.method === 'POST' ? SLOW_MS : 0),
    )
    await using other = await machine('m1', true)
    await using bench = await opened([echo, other])
    const body = Uint8Array.of(0xff, 0, 0xfe)
    const answered = await fetch(`${bench.server.url}/app`, { method: 'POST', body })
    expect([[...(await answered.bytes())], other.asked]).toEqual([[...body], []])
  })

  test('of units passes a machine that waits for its store', async () => {
    await using cutOff = await serving((asked, reply) => asked.url === '/fleet/v1/discovery' && reply.end())
    await using other = await machine('m1', true)
    await using bench = await opened([cutOff, other])
    const steps: Step[] = []
    conduct(bench.orders, (step) => steps.push(step))
    await fetch(`${bench.server.url}${UNIT}`, { method: 'DELETE' })
    expect(steps).toMatchObject([{ machine: 'm1' }])
  })
})

describe('a read', () => {
  test('is answered by a slow machine that is heard only after the next was asked', async () => {
    const nextIsAsked = Promise.withResolvers<void>()
    await using slow = await serving((_, reply) => nextIsAsked.promise.then(() => reply.end('slow')))
    await using frozen = await serving(() => nextIsAsked.resolve())
    await using bench = await opened([slow, frozen])
    expect(await (await fetch(`${bench.server.url}/app`)).text()).toBe('slow')
  })

  test('is waited for where there is no other machine', async () => {
    await using slow = await serving((_, reply) => setTimeout(() => reply.end('slow'), SLOW_MS))
    await using bench = await opened([slow])
    expect(await (await fetch(`${bench.server.url}/app`)).text()).toBe('slow')
  })

  test.each([
    [503, 200, 'm1'],
    [503, 503, 'm0'],
    [500, 200, 'm0'],
  ])('that m0 answers %d and m1 %d gets the answer of %s', async (first, second, whose) => {
    await using m0 = await machine('m0', true, first)
    await using m1 = await machine('m1', true, second)
    await using bench = await opened([m0, m1])
    expect((await fetch(`${bench.server.url}${UNIT}`)).headers.get('x-machine')).toBe(whose)
  })
})
