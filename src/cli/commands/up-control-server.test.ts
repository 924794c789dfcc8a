import { once } from 'node:events'
import { type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http'
import { describe, expect, test } from '@jest/globals'
import { UsageError } from '../exit.ts'
import { fieldOf } from './play.ts'
import { conduct, machine, opened, order } from './up-control-fixture.ts'
import { ControlServer } from './up-control-server.ts'
import { UpPorts } from './up-ports.ts'

/** Sends a path exactly as it is, which fetch would normalise. Returns the status. */
async function typed(
  server: ControlServer,
  path: string,
  headers: OutgoingHttpHeaders = {},
): Promise<number | undefined> {
  const { hostname, port } = new URL(server.url)
  const [answered] = (await once(request({ hostname, port, path, headers, agent: false }).end(), 'response')) as [
    IncomingMessage,
  ]
  answered.resume()
  return answered.statusCode
}

describe('the address of a cluster that is up', () => {
  test('hands a request on to the first machine that answers, as it stands', async () => {
    await using gone = await machine('m0', false)
    await using there = await machine('m1', true)
    await using bench = await opened([gone, there])
    const answered = await fetch(`${bench.server.url}/fleet/v1/units?nextPageToken=x`)
    expect([answered.status, answered.headers.get('x-machine')]).toEqual([203, 'm1'])
    expect(await answered.text()).toBe('GET /fleet/v1/units?nextPageToken=x')
    const head = await fetch(`${bench.server.url}/app`, { method: 'HEAD' })
    expect(head.headers.get('x-machine')).toBe('m1')
  })

  test('has a change of units played as a step, and hands its answer on as it stands', async () => {
    await using gone = await machine('m0', false)
    await using there = await machine('m1', true)
    await using bench = await opened([gone, there])
    const change = () => fetch(`${bench.server.url}/fleet/v1/units/a.service`, { method: 'DELETE' })
    expect((await change()).status).toBe(203) // nobody conducts: it goes its way, and is no step
    const played: unknown[] = []
    conduct(bench.orders, (step, answered) => played.push([step, answered]))
    const answered = await change()
    expect([answered.status, answered.headers.get('x-machine')]).toEqual([203, 'm1'])
    expect(await answered.text()).toBe('DELETE /fleet/v1/units/a.service')
    expect((await fetch(`${bench.server.url}/fleet/v1/units`)).status).toBe(203)
    const step = { when: { at: 0 }, do: 'destroy-unit', machine: 'm1', unit: 'a.service' }
    expect(played).toEqual([[step, { outcome: 'ok', detail: '203: DELETE /fleet/v1/units/a.service' }]])
  })

  test('has a change of what is offered played as a step too', async () => {
    await using updates = await machine('updates', true)
    await using bench = await opened([], updates)
    const played: unknown[] = []
    conduct(bench.orders, (step, answered) => played.push([step, answered]))
    const headers = { 'content-type': 'application/json' }
    for (const [what, body] of [
      ['withdraw', '{'],
      ['catalogue', '{}'],
      ['withdraw', '{"version":"1.1.0"}'],
    ] as const) {
      expect((await fetch(`${bench.server.url}/admin/${what}`, { method: 'POST', headers, body })).status).toBe(203)
    }
    expect(played).toMatchObject([[{ do: 'withdraw', version: '1.1.0' }, { outcome: 'ok' }]])
  })

  test('refuses an order with a misspelt name', async () => {
    await using bench = await opened([])
    const answered = await order(bench.server, '{"do":"set-policy","track":"alhpa","policy":{"safeMode":true}}')
    expect([answered.status, await answered.text()]).toEqual([400, expect.stringMatching(/did you mean .{1,2}alpha/)])
  })

  test('says so when none does, and where there is nothing', async () => {
    await using gone = await machine('m0', false)
    await using bench = await opened([gone])
    expect((await fetch(`${bench.server.url}/app`)).status).toBe(502)
    expect((await fetch(`${bench.server.url}/admin/group`)).status).toBe(404)
    expect((await fetch(`${bench.server.url}/`)).status).toBe(404)
  })

  test('takes an order, and answers once it is known what came of it', async () => {
    await using bench = await opened([])
    const { server } = bench
    const ordered = order(server, '{"do":"hang","machine":"m1","forMs":100}')
    const does = 'hang m1 for 100 ms'
    const at = { id: 'conductor/1', source: 'conductor', seq: 1, at: 1 } as const
    server.observe({
      ...at,
      kind: 'step.witnessed',
      step: 1,
      does,
      what: 'begin',
      verdict: 'seen',
      evidence: 'it is silent',
    })
    expect(await (await ordered).json()).toEqual({ step: 1, done: true, says: expect.stringContaining('it is silent') })
    const skipped = order(server, '{"do":"hang","machine":"m1","forMs":100}')
    server.observe({ ...at, kind: 'step.skipped', step: 2, does, why: 'step 1 has hold of m1' })
    expect(await (await skipped).json()).toMatchObject({ step: 2, done: false })
    const refused = order(server, '{"do":"unlock","machine":"m1"}')
    server.observe({ ...at, kind: 'operator.answered', step: 3, does, outcome: 'fail', detail: 'not a holder' })
    expect(await (await refused).json()).toMatchObject({ step: 3, done: false })
  })

  test('says that an order without an answer is not done where its machine is off', async () => {
    await using bench = await opened([])
    const at = { id: 'conductor/1', source: 'conductor', seq: 1, at: 1 } as const
    const asked = async (step: number) => {
      bench.server.observe({ ...at, kind: 'operator.answered', step, does: 'ask', outcome: 'unknown', detail: 'reset' })
      return (await order(bench.server, '{"do":"ask-reboot","machine":"m1"}')).json()
    }
    bench.server.observe({ ...at, kind: 'machine.off', machine: 'm1', why: 'power-cut' })
    expect(await asked(1)).toEqual({ step: 1, done: false, says: expect.stringMatching(/; m1 is off$/) })
    bench.server.observe({ ...at, kind: 'machine.on', machine: 'm1' })
    expect(await asked(2)).toMatchObject({ done: true })
  })

  test('takes no order any more once the cluster goes down, and says so', async () => {
    await using bench = await opened([])
    bench.orders.close()
    const answered = await order(bench.server, '{"do":"hang","machine":"m1","forMs":100}')
    expect([answered.status, await answered.json()]).toEqual([409, { error: expect.stringContaining('going down') }])
  })

  test.each([
    ['a body that is not JSON', '{', 400, /JSON/],
    ['a step that there is not', '{"do":"explode"}', 400, /unknown step "explode", expected one of /],
    ['a machine that there is not', '{"do":"ask-reboot","machine":"m9"}', 400, /unknown machine "m9"/],
    ['a field that is missing', '{"do":"publish","version":"1.1.0"}', 400, /channel/],
    ['an instant', '{"do":"ask-reboot","machine":"m0","when":{"at":1}}', 400, /when/],
    ['a list', '[]', 400, /not an object/],
    ['too much', `{"do":"${'x'.repeat(1024 * 1024)}"}`, 400, /too long/],
  ])('refuses %s', async (_, body, status, why) => {
    await using bench = await opened([])
    const answered = await order(bench.server, body)
    expect([answered.status, await answered.json()]).toEqual([status, { error: expect.stringMatching(why) }])
  })

  test('refuses what a page in a browser could send', async () => {
    await using there = await machine('m0', true)
    await using bench = await opened([there])
    expect((await order(bench.server, '{"do":"ask-reboot","machine":"m0"}', 'text/plain')).status).toBe(415)
    expect((await fetch(`${bench.server.url}/steps`)).status).toBe(405)
    const { host } = new URL(bench.server.url)
    expect(await typed(bench.server, '/fleet/v1/units', { origin: 'http://example.com' })).toBe(403)
    expect(await typed(bench.server, '/fleet/v1/units', { host: 'rebound.example.com' })).toBe(421)
    expect(await typed(bench.server, '/fleet/v1/units', { origin: `http://${host}` })).toBe(203) // an app's own page
  })

  test('hands nothing on to anybody but its machines, whomever the request names', async () => {
    await using there = await machine('m0', true)
    await using elsewhere = await machine('elsewhere', true)
    await using bench = await opened([there])
    const { host } = new URL(elsewhere.url)
    for (const path of ['/fleet/v1/units', '/app', '/app//x', '/steps']) {
      expect(await typed(bench.server, `http://${host}${path}`)).toBe(421)
      expect(await typed(bench.server, `//${host}${path}`)).toBe(404)
    }
    expect(await typed(bench.server, `/app//${host}/x`)).toBe(203)
    expect(there.asked).toEqual([`//${host}/x`])
    expect(elsewhere.asked).toEqual([])
  })

  test('that is taken is wrong usage', async () => {
    await using bench = await opened([])
    const { port } = new URL(bench.server.url)
    const again = ControlServer.open({
      listen: { host: '127.0.0.1', port: Number(port) },
      topology: { machines: [] },
      orders: bench.orders,
      mind: () => {},
      ports: new UpPorts(() => ({ machines: [] })),
    })
    await expect(again).rejects.toThrow(UsageError)
  })
})

describe('a field of an order', () => {
  test.each([
    ['version=1.1.0', ['version', '1.1.0']],
    ['forMs=3000', ['forMs', 3000]],
    ['window=null', ['window', null]],
    ['policy={"maxUpdatesPerPeriod":1}', ['policy', { maxUpdatesPerPeriod: 1 }]],
    ['file=a=b', ['file', 'a=b']],
    ['unit=', ['unit', '']],
  ])('%s', (field, read) => expect(fieldOf(field)).toEqual(read))

  test.each(['machine', '=m0', 'policy={', 'file=@/there/is/none'])('%s is refused', (field) =>
    expect(() => fieldOf(field)).toThrow(UsageError),
  )
})
