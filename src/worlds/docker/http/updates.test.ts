import { describe, expect, test } from '@jest/globals'
import { StoreDouble } from '../../../store/store-fixture.ts'
import { sleep } from '../../../runtime/operation.ts'
import { liveRunner } from '../../../runtime/live.ts'
import { accept } from '../../../updates/omaha/accept.ts'
import { decodeResponse } from '../../../updates/omaha/decode.ts'
import { encodeRequest } from '../../../updates/omaha/encode.ts'
import { CHECKING, FLATCAR } from '../../../updates/omaha/message-fixture.ts'
import { release } from '../../../updates/rollout/decision-fixture.ts'
import { CATALOGUE_KEY } from '../../../updates/server/keys.ts'
import { openUpdateService } from '../../../updates/server/service.ts'
import { bearer } from './bearer.ts'
import { openUpdates, type UpdatesHttpOptions } from './updates.ts'

async function open(access: Pick<UpdatesHttpOptions, 'adminToken' | 'only'> = {}, name = 'seatrial') {
  const stack = new AsyncDisposableStack()
  const startsAt = Date.now()
  const { kernel } = stack.use(liveRunner(startsAt))
  const store = new StoreDouble()
  const crashes: unknown[] = []
  const server = stack.use(
    await openUpdates({
      kernel,
      store: store.port,
      service: openUpdateService({
        appId: FLATCAR,
        codebase: 'http://127.0.0.1/packages/',
        name,
        startsAt,
      }),
      listen: { host: '127.0.0.1', port: 0 },
      seed: 1,
      onCrash: (error) => void crashes.push(error),
      ...access,
    }),
  )
  const post = (path: string, body: string | Buffer<ArrayBuffer>, headers: Record<string, string> = {}) =>
    fetch(server.url + path, { method: 'POST', body, headers: { connection: 'close', ...headers } })
  const admin = (what: string, body: object) => post(`/admin/${what}`, JSON.stringify(body), JSON_TYPE)
  return { post, admin, store, crashes, [Symbol.asyncDispose]: () => stack.disposeAsync() }
}

const JSON_TYPE = { 'content-type': 'application/json' }
const XML = { 'content-type': 'text/xml' }
const ask = encodeRequest({
  ...CHECKING,
  apps: [{ appId: FLATCAR, version: '1.0.0', track: 'alpha', machineId: 'm0', updateCheck: {}, events: [] }],
})

describe('the update server over HTTP', () => {
  test('publishes, and hands the release to a machine that asks in XML', async () => {
    await using bench = await open()
    const published = await bench.admin('publish', { channel: 'alpha', ...release('2.0.0') })
    expect([published.status, await published.json()]).toEqual([200, '2.0.0 is on alpha.'])
    const answered = await bench.post('/v1/update/', ask, XML)
    expect(answered.headers.get('content-type')).toBe('text/xml; charset=utf-8')
    expect(accept(decodeResponse(await answered.text()), FLATCAR)).toMatchObject({ kind: 'update', version: '2.0.0' })
    const listed = await bench.admin('instances', { track: 'alpha' })
    expect(await listed.json()).toMatchObject([{ machine: 'm0', status: 'UpdateGranted' }])
  })

  test('takes the fields of a query as those of the body', async () => {
    await using bench = await open()
    const said = async (what: string, body: object) => (await bench.admin(what, body)).json()
    expect(
      await said('publish?arch=arm64&size=' + release('2.0.0').size, { channel: 'alpha', ...release('2.0.0') }),
    ).toBe('2.0.0 is on alpha.')
    expect(await said('catalogue', {})).toMatchObject({ packages: [] })
    expect(await said('catalogue', { arch: 'arm64' })).toMatchObject({ packages: [{ version: '2.0.0' }] })
    const withdrawn = await bench.post('/admin/withdraw?arch=arm64&version=2.0.0&ticket=7', '', JSON_TYPE)
    expect(await withdrawn.json()).toBe('2.0.0 is withdrawn. Fields without effect: ticket.')
  })

  test('does not act on the query alone where the body cannot be read', async () => {
    await using bench = await open()
    const refused = await bench.post('/admin/channel?name=x', Buffer.from('\ufeff{"arch":"arm64"}', 'utf16le'))
    expect([refused.status, bench.store.requests]).toEqual([400, []])
  })

  test('tells an operator all that there is to say', async () => {
    await using bench = await open()
    for (const version of ['2.0.0', '3.0.0']) await bench.admin('publish', { channel: 'alpha', ...release(version) })
    const again = await bench.admin('publish', { channel: 'alpha', ...release('2.0.0') })
    expect([again.status, await again.json()]).toEqual([200, '2.0.0 was published before; alpha stays at 3.0.0.'])
  })

  test.each([
    ['a character that XML cannot carry', 'see \u001b[1mticket', 'see \uFFFD[1mticket'],
    ['more than fits', '&'.repeat(300_000), '&'.repeat(10_000)],
  ])('offers a floor whose stored reason has %s', async (_, floor, floorReason) => {
    await using bench = await open()
    await bench.admin('publish', { channel: 'alpha', ...release('2.0.0') })
    const stored = JSON.parse(bench.store.mvcc.get(CATALOGUE_KEY)!.value) as object
    const value = JSON.stringify({ ...stored, packages: [release('2.0.0', { floor })] })
    bench.store.mvcc.apply({ kind: 'put', key: CATALOGUE_KEY, value })
    const answered = await bench.post('/v1/update/', ask, XML)
    expect(answered.status).toBe(200)
    expect(decodeResponse(await answered.text()).apps[0]?.updateCheck?.manifests).toMatchObject([{ floorReason }])
  })

  test.each([
    ['cannot be written', '\u001b', 1],
    ['is too large', '&'.repeat(300_000), 0],
  ])('an answer that %s is no fault of the machine', async (_, name, crashes) => {
    await using bench = await open({}, name)
    expect((await bench.post('/v1/update/', ask, XML)).status).toBe(500)
    expect(bench.crashes).toHaveLength(crashes)
  })

  test.each<[string, number, string, string, Record<string, string>]>([
    ['another path', 404, '/v2/update', ask, XML],
    ['a content type that is not XML', 400, '/v1/update', ask, { 'content-type': 'text/plain' }],
    ['no XML', 400, '/v1/update', 'hello', XML],
    ['another protocol', 400, '/v1/update', '<request protocol="2.0"/>', XML],
    [
      'an entity bomb',
      400,
      '/v1/update',
      '<!DOCTYPE r [<!ENTITY a "aaaa">]><request protocol="3.0">&a;</request>',
      XML,
    ],
    ['ten megabytes', 413, '/v1/update', 'x'.repeat(10 * 1024 * 1024), XML],
    ['an unknown channel', 404, '/admin/publish', JSON.stringify({ channel: 'x', ...release('2.0.0') }), JSON_TYPE],
    ['a promotion out of order', 404, '/admin/promote', '{"version":"2.0.0","channel":"beta"}', JSON_TYPE],
    ['a body that is not JSON', 400, '/admin/publish', '{', JSON_TYPE],
    ['a number that is none', 400, '/admin/publish', '{"channel":"alpha","version":"2.0.0","size":"big"}', JSON_TYPE],
    ['an order in a text', 415, '/admin/channel', '{"name":"x"}', { 'content-type': 'text/plain' }],
    ['a page of another site', 403, '/admin/channel', '{"name":"x"}', { ...JSON_TYPE, origin: 'http://example.com' }],
    ['a page that asks as a machine', 403, '/v1/update', ask, { ...XML, origin: 'http://example.com' }],
    ['a query against the body', 400, '/admin/channel?arch=arm64', '{"name":"x","arch":"amd64"}', JSON_TYPE],
    ['a query against itself', 400, '/admin/channel?arch=arm64&arch=x86', '{"name":"x"}', JSON_TYPE],
    ['a slip in a query', 400, '/admin/channel?architecture=arm64', '{"name":"x"}', JSON_TYPE],
    ['a query without a value', 400, '/admin/channel?arch', '{"name":"x"}', JSON_TYPE],
    ['a query beside a list', 400, '/admin/channel?name=x', '[]', JSON_TYPE],
    ['an admin call that is none', 404, '/admin/explode', '{}', JSON_TYPE],
  ])('%s is refused with %i, nothing is stored, and the server lives', async (_, status, path, body, headers) => {
    await using bench = await open()
    const before = bench.store.mvcc.revision
    const refused = await bench.post(path, body, headers)
    expect(refused.status).toBe(status)
    expect((await refused.text()).split('\n').filter((line) => line !== '')).toHaveLength(1)
    expect(bench.store.mvcc.revision).toBe(before)
    expect((await bench.admin('catalogue', {})).status).toBe(200)
    expect(bench.crashes).toEqual([])
  })

  test.each([
    ['the token', bearer('s3cret'), 200],
    ['the token under a scheme in other letters', 'bearer s3cret', 200],
    ['nothing', '', 401],
    ['another token', bearer('s3cres'), 401],
    ['the beginning of the token', bearer('s3cre'), 401],
    ['the token and more', bearer('s3cret s3cret'), 401],
    ['the token alone', 's3cret', 401],
    ['a password', `Basic ${btoa('admin:s3cret')}`, 401],
  ])('an operator who sends %s gets %3$i where there is a token, and machines need none', async (_, sent, status) => {
    await using bench = await open({ adminToken: 's3cret' })
    const answered = await bench.post('/admin/channel', '{"name":"mine"}', { ...JSON_TYPE, authorization: sent })
    expect([answered.status, answered.headers.get('www-authenticate')]).toEqual([
      status,
      status === 401 ? 'Bearer' : null,
    ])
    expect(bench.store.requests.length > 0).toBe(status === 200)
    expect((await bench.post('/v1/update/', ask, XML)).status).toBe(200)
  })

  test.each([
    ['machines', 200, 404],
    ['operators', 404, 200],
  ] as const)('an address for %s is for nobody else', async (only, machines, operators) => {
    await using bench = await open({ only })
    expect((await bench.post('/v1/update/', ask, XML)).status).toBe(machines)
    expect((await bench.admin('catalogue', {})).status).toBe(operators)
  })

  test('a machine that hangs up does not take the answer of another with it', async () => {
    const stack = new AsyncDisposableStack()
    await using _ = stack
    const { kernel } = stack.use(liveRunner(Date.now()))
    const asked = Promise.withResolvers<void>()
    const ended = Promise.withResolvers<void>()
    const server = stack.use(
      await openUpdates({
        kernel,
        store: () => {},
        service: {
          *omaha() {
            asked.resolve()
            yield* sleep(100)
            ended.resolve()
            return { protocol: '3.0', server: 'x', daystart: { elapsedSeconds: 0 }, apps: [] }
          },
          admin: () => {
            throw new Error('nobody asks')
          },
        },
        listen: { host: '127.0.0.1', port: 0 },
        seed: 1,
        onCrash: () => {},
      }),
    )
    const impatient = new AbortController()
    const hello = { method: 'POST', body: ask, headers: XML, signal: impatient.signal }
    const answer = fetch(`${server.url}/v1/update/`, hello)
    await asked.promise
    impatient.abort()
    await expect(answer).rejects.toThrow()
    await ended.promise
  })
})
