// What goes through the address of a cluster that is up is a step of its schedule, or is said not to be.

import { describe, expect, test } from '@jest/globals'
import { TOPOLOGIES } from '../../machine/topologies.ts'
import type { Topology } from '../../machine/topology.ts'
import type { Step } from '../../schedule/schedule.ts'
import { conduct, machine, opened, order } from './up-control-fixture.ts'

/** The steps and the lines that come of one request, which the server behind answers with this status. */
async function outcome(request: string, body?: object, status = 200, type = 'application/json') {
  await using behind = await machine('m0', true, request.includes('/fleet/') ? 200 : status)
  await using bench = await opened([behind], behind)
  const steps: Step[] = []
  conduct(bench.orders, (step) => steps.push(step))
  const [method = '', path] = request.split(' ')
  const init = { method, headers: { 'content-type': type }, ...(body && { body: JSON.stringify(body) }) }
  await (await fetch(`${bench.server.url}${path}`, init)).text()
  return { steps, minded: bench.minded }
}

const PROMOTE = { version: '1.1.0', channel: 'beta' }
const STOP = { policy: { updatesEnabled: false } }

describe('a request to the update server', () => {
  test.each<[string, object | undefined, object]>([
    ['promote', { ...PROMOTE, arch: 'amd64' }, { do: 'promote', ...PROMOTE }],
    ['promote?arch=x86_64', PROMOTE, { do: 'promote', ...PROMOTE }],
    ['promote?channel=beta', { version: '1.1.0' }, { do: 'promote', ...PROMOTE }],
    ['promote', { ...PROMOTE, note: 'x', when: 'now', do: 'it' }, { do: 'promote', ...PROMOTE }],
    ['policy?track=stable', STOP, { do: 'set-policy', track: 'stable', ...STOP }],
    ['withdraw?version=1.1.0', undefined, { do: 'withdraw', version: '1.1.0' }],
    ['floor?reason=new+keys', { version: '1.1.0' }, { do: 'mark-floor', version: '1.1.0', reason: 'new keys' }],
    ['blacklist?version=1.1.0', { channels: [] }, { do: 'blacklist', version: '1.1.0', channels: [] }],
  ])('is read as the server reads it: %s %j', async (what, body, step) => {
    expect(await outcome(`POST /admin/${what}`, body)).toEqual({ steps: [{ ...step, when: { at: 0 } }], minded: [] })
  })

  test.each<[string, object, string?]>([
    ['promote?channel=stable', PROMOTE],
    ['promote', { ...PROMOTE, architecture: 'arm64' }],
    ['promote', { ...PROMOTE, arch: 'vax' }],
    ['promote', PROMOTE, 'text/plain'],
  ])(
    'that the server refuses unread is no step, which a replay would do: %s %j',
    async (what, body, type = 'application/json') => {
      expect(await outcome(`POST /admin/${what}`, body, 400, type)).toEqual({ steps: [], minded: [] })
    },
  )
})

describe('a change that is no step', () => {
  const two = ['a', 'b'].map((key) => ({ op: 'add', path: `/m0/metadata/${key}`, value: { value: '1' } }))

  test.each<[string, object]>([
    ['POST /admin/promote?arch=arm64', PROMOTE],
    ['POST /admin/publish', PROMOTE],
    ['POST /admin/channel', { name: 'lab' }],
    ['POST /admin/policy', { track: 'alhpa', ...STOP }],
    ['POST /v1/update/', {}],
    ['PATCH /fleet/v1/machines', two],
  ])('is said to be missing from a replay: %s', async (request, body) => {
    const minded = [`${request} is not noted as a step: a replay will lack it`]
    expect(await outcome(request, body)).toEqual({ steps: [], minded })
  })

  test('also where it may have been made, and once the cluster goes down', async () => {
    expect((await outcome('POST /admin/channel', { name: 'lab' }, 503)).minded).toHaveLength(1)
    await using behind = await machine('m0', true)
    await using bench = await opened([behind], behind)
    bench.orders.close()
    await fetch(`${bench.server.url}/admin/withdraw?version=1.1.0`, { method: 'POST' })
    await fetch(`${bench.server.url}/fleet/v1/units/a.service`, { method: 'DELETE' })
    expect(bench.minded).toHaveLength(2)
  })

  test.each([
    'POST /admin/catalogue',
    'POST /admin/instances?track=beta',
    'POST /admin/activity',
    'GET /fleet/v1/units',
  ])('%s is no change', async (request) => expect(await outcome(request)).toEqual({ steps: [], minded: [] }))
})

describe('a limit for a group without machines', () => {
  const at = { id: 'conductor/1', source: 'conductor', seq: 1, at: 1 } as const
  const answered = { ...at, kind: 'operator.answered', step: 1, does: 'set-max 0', outcome: 'ok', detail: '' } as const

  test('is set, and said to hold nobody, with the groups that there are', async () => {
    await using bench = await opened([])
    bench.server.observe(answered)
    const reply = await order(bench.server, '{"do":"set-max","group":"default","max":0}')
    const why = 'no machine is in "default", so this set-max holds for none; the groups are: "" (the default group)'
    expect(await reply.json()).toEqual({ step: 1, done: true, says: expect.stringContaining(why) })
    expect(bench.minded).toEqual([why])
  })

  test.each(['', 'own'])('is not that for "%s", where a machine is by the topology or its own file', async (group) => {
    await using bench = await opened([])
    bench.server.observe({
      ...at,
      kind: 'machine.configured',
      machine: 'm0',
      group: 'own',
      channel: null,
      strategy: 'etcd-lock',
      window: null,
    })
    bench.server.observe(answered)
    const reply = await order(bench.server, JSON.stringify({ do: 'set-max', group, max: 0 }))
    expect([await reply.json(), bench.minded]).toMatchObject([{ done: true }, []])
  })
})

describe("where no machine answers for fleet, that is said as fleet's API says errors", () => {
  test('since none runs it', async () => {
    const { machines } = TOPOLOGIES.tripledouble as Topology
    await using bench = await opened([], undefined, {
      machines: machines.map((spec) => ({ ...spec, fleet: undefined })),
    })
    const asked = async (path: string) => (await fetch(`${bench.server.url}${path}`)).text()
    const message = 'no machine of this cluster runs fleet'
    expect(JSON.parse(await asked('/fleet/v1/machines'))).toEqual({ error: { code: 502, message } })
    expect(JSON.parse(await asked('/app'))).toEqual({ error: message })
    expect(await asked('/')).not.toMatch(/\/app|\/fleet/)
  })

  test('since all are off', async () => {
    await using off = await machine('m0', false)
    await using bench = await opened([off])
    expect(await (await fetch(`${bench.server.url}/fleet/v1/machines`)).json()).toEqual({
      error: { code: 502, message: 'none of the machines answers' },
    })
  })
})
