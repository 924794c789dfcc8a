import { describe, expect, test } from '@jest/globals'
import { fail, unknown } from '../../runtime/operation.ts'
import type { Json } from '../../runtime/wire.ts'
import { FAILURES } from '../../store/contract.ts'
import { release } from '../rollout/decision-fixture.ts'
import { UpdateBench } from './fixture.ts'
import { activityKey, activityPrefix, CATALOGUE_KEY, instanceKey } from './keys.ts'
import { ACTIVITIES_MAX } from './writes.ts'

const published = (version: string, more: { readonly [field: string]: Json } = {}): Json => ({
  channel: 'alpha',
  ...(release(version) as unknown as { readonly [field: string]: Json }),
  ...more,
})

describe('an operator', () => {
  test('moves a release through the channels and sees it', () => {
    const bench = new UpdateBench()
    expect(bench.admin('publish', published('2.0.0'))).toEqual({ status: 200, body: '2.0.0 is on alpha.' })
    expect(bench.admin('publish', published('2.0.0'))).toEqual({ status: 200, body: 'It was so already.' })
    expect(bench.admin('promote', { version: '2.0.0', channel: 'beta' }).status).toBe(200)
    expect(bench.admin('floor', { version: '2.0.0', reason: 'new keys' }).status).toBe(200)
    expect(bench.admin('channel', { name: 'lab' }).status).toBe(200)
    expect(bench.admin('blacklist', { version: '2.0.0', channels: ['lab'] }).status).toBe(200)
    const policy = { periodMs: 1, maxUpdatesPerPeriod: 1, updateTimeoutMs: 1 }
    expect(bench.admin('group', { track: 'lab', channel: 'lab', policy }).status).toBe(200)
    expect(bench.admin('policy', { track: 'lab', policy: { officeHours: true } }).status).toBe(400)
    expect(bench.admin('withdraw', { version: '2.0.0' }).status).toBe(200)
    expect(bench.admin('catalogue', {}).body).toMatchObject({ packages: [{ version: '2.0.0', withdrawn: true }] })
    bench.ask('m0')
    expect(bench.admin('instances', { track: 'alpha' }).body).toMatchObject([{ machine: 'm0', status: 'Undefined' }])
  })

  test('is told of fields that mean nothing', () =>
    expect(new UpdateBench().admin('publish', published('2.0.0', { notes: 'x', dryRun: true }))).toEqual({
      status: 200,
      body: '2.0.0 is on alpha. Fields without effect: notes, dryRun.',
    }))

  test.each<[string, Json, number, string]>([
    ['publish', published('3.0.0', { channel: 'none' }), 404, 'no channel none'],
    ['publish', published('2.0.0', { size: 7 }), 409, 'other bytes'],
    ['promote', { version: '2.0.0', channel: 'stable' }, 409, 'before stable'],
    ['promote', { version: '2.0.0' }, 400, "'channel'"],
    ['publish', published('3.0.0', { size: '7' }), 400, "'size'"],
    ['publish', [], 400, 'object'],
    ['publish', published('3.0.0', { architecture: 'arm64' }), 400, "did you mean 'arch'"],
    ['withdraw', { version: '2.0.0', Arch: 'arm64' }, 400, "did you mean 'arch'"],
    ['publish', published('3.0.0', { URL: 'http://a/' }), 400, "did you mean 'url'"],
    ['publish', published('3.0.0', { pakages: [] }), 400, "did you mean 'packages'"],
    ['publish', published('3.0.0', { packages: [{ name: 'a', size: 1, SHA256: '' }] }), 400, "did you mean 'sha256'"],
    ['publish', published('3.0.0', { url: 'http://a/', urls: ['http://b/'] }), 400, 'one of them'],
    ['instances', { track: 'alhpa' }, 404, 'no group alhpa'],
    ['activity', { track: 'alhpa' }, 404, 'no group alhpa'],
    ['policy', { track: 'alpha', policy: { speed: 1 } }, 400, "'speed'"],
    ['policy', { track: 'alpha', policy: null }, 400, "'policy'"],
    ['policy', { track: 'none', policy: {} }, 404, 'no group none'],
    ['group', { track: 'lab', channel: 'alpha', policy: {} }, 400, 'periodMs'],
    ['channel', { name: '\ud800' }, 400, "'name'"],
    ['blacklist', { version: '2.0.0', channels: 'stable' }, 400, "'channels'"],
    ['blacklist', { version: '2.0.0', channels: ['alpha'] }, 409, 'move it first'],
    ['floor', { version: '2.0.0', reason: 'see \u001b[1mticket' }, 400, 'U+001B'],
    ['floor', { version: '2.0.0', reason: 'half \ud800' }, 400, 'U+D800'],
    ['toString', {}, 404, 'toString'],
  ])('is refused: %s %j', (path, body, status, sentence) => {
    const bench = new UpdateBench()
    bench.admin('publish', published('2.0.0'))
    const { revision } = bench.store.mvcc
    const answer = bench.admin(path, body)
    expect(answer).toEqual({ status, body: expect.stringContaining(sentence) })
    expect(bench.store.mvcc.revision).toBe(revision)
  })

  test.each<[string, string, Json]>([
    ['reason', 'floor', { version: '2.0.0', reason: '&'.repeat(300_000) }],
    ['signature', 'publish', published('3.0.0', { signature: 'A'.repeat(1_048_000) })],
    ['list of URLs', 'publish', published('2.0.0', { urls: Array.from({ length: 8200 }, () => 'http://a') })],
  ])('is refused a %s that is too long for an answer to a machine', (_, path, body) => {
    const bench = new UpdateBench()
    bench.admin('publish', published('2.0.0'))
    expect(bench.admin(path, body)).toEqual({ status: 400, body: expect.stringContaining('at most') })
  })

  test('whose answer was lost is told that it is so', () => {
    const bench = new UpdateBench()
    bench.store.after = (request) => (request.kind === 'txn' ? unknown('time-out') : undefined)
    expect(bench.admin('publish', published('2.0.0'))).toEqual({ status: 200, body: 'It was so already.' })
  })

  test.each([fail(FAILURES.unreachable), unknown('etcdserver: leader changed')])(
    'is not sent away because a member of the store reboots: %j',
    (outcome) => {
      const bench = new UpdateBench()
      let asked = 0
      bench.store.before = (request) => (request.kind === 'range' && asked++ === 0 ? outcome : undefined)
      expect(bench.admin('publish', published('2.0.0'))).toEqual({ status: 200, body: '2.0.0 is on alpha.' })
    },
  )

  test('cannot change a corrupt catalogue', () => {
    const bench = new UpdateBench()
    bench.store.mvcc.apply({ kind: 'put', key: CATALOGUE_KEY, value: 'oops' })
    for (const path of ['publish', 'catalogue']) {
      expect(bench.admin(path, published('2.0.0'))).toEqual({ status: 503, body: expect.stringContaining('not JSON') })
    }
    expect(bench.store.mvcc.get(CATALOGUE_KEY)?.value).toBe('oops')
  })
})

describe('an operator names a group as its machines do', () => {
  const ID = '0b5c1f3e-1111-4222-8333-44445555aaaa'
  const ALPHA = '5b810680-e36a-4879-b98a-4f989e80b899'
  const policy = { periodMs: 1, maxUpdatesPerPeriod: 1, updateTimeoutMs: 1 }

  function offering(): UpdateBench {
    const bench = new UpdateBench()
    bench.admin('publish', published('2.0.0'))
    bench.admin('group', { track: ID, channel: 'alpha', policy })
    return bench
  }

  test.each([ID.toUpperCase(), `{${ID}}`])('%s is no second group', (track) =>
    expect(offering().admin('group', { track, channel: 'beta', policy })).toEqual({
      status: 409,
      body: `There is a group ${ID} already.`,
    }),
  )

  test.each([ID.toUpperCase(), `{${ID}}`, ALPHA, `{${ALPHA.toUpperCase()}}`])('%s is found', (track) => {
    const bench = offering()
    expect(bench.ask('m0', '1.0.0', { track })).toBe('2.0.0 of alpha')
    expect(bench.admin('instances', { track }).body).toMatchObject([{ machine: 'm0' }])
    expect(bench.admin('activity', { track }).body).toMatchObject([{ kind: 'update-granted' }])
    expect(bench.admin('policy', { track, policy: { updatesEnabled: false } }).status).toBe(200)
    expect(bench.ask('m1', '1.0.0', { track })).toBe('error-updatesDisabled')
  })

  test('two that were stored under one id stay two', () => {
    const bench = offering()
    const stored = JSON.parse(bench.store.mvcc.get(CATALOGUE_KEY)!.value) as { groups: object[] }
    const track = ID.toUpperCase()
    stored.groups.push({ ...stored.groups.at(-1), track })
    bench.store.mvcc.apply({ kind: 'put', key: CATALOGUE_KEY, value: JSON.stringify(stored) })
    bench.admin('policy', { track, policy: { updatesEnabled: false } })
    expect(bench.ask('m0', '1.0.0', { track })).toBe('error-updatesDisabled')
    expect(bench.ask('m1', '1.0.0', { track: ID })).toBe('2.0.0 of alpha')
  })
})

test('what cannot be read is told, or shown as it is', () => {
  const bench = new UpdateBench()
  bench.store.mvcc.apply({ kind: 'put', key: activityKey('alpha', 1), value: 'oops' })
  bench.store.mvcc.apply({ kind: 'put', key: instanceKey('alpha', 'm0'), value: 'oops' })
  expect(bench.admin('activity', { track: 'alpha' })).toEqual({ status: 200, body: ['oops'] })
  expect(bench.admin('instances', { track: 'alpha' })).toEqual({ status: 503, body: expect.stringContaining('m0') })
})

test('the log of a track is bounded', () => {
  const bench = new UpdateBench()
  bench.offer(999_999)
  bench.ask('m0')
  for (let i = 0; i < ACTIVITIES_MAX; i++) bench.ask('m0', '1.0.0', { events: [{ type: 3, result: 0 }] })
  expect(bench.admin('activity', { track: 'alpha' }).body).toHaveLength(ACTIVITIES_MAX)
  expect(bench.store.mvcc.get(activityKey('alpha', 2 * ACTIVITIES_MAX + 1))?.key).toContain(activityPrefix('alpha'))
})
