// One hunt on many machines, around a real Redis server: every schedule is judged once, whoever comes, goes and dies.

import { once } from 'node:events'
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals'
import { begin, type Wanted } from './begin.ts'
import { fingerprintOf, loadedFor } from './fingerprint.ts'
import { type Campaign, Keys, queueOf } from './campaign.ts'
import { seatrial } from './command-fixture.ts'
import { judgeFor } from './judge.ts'
import { Lead } from './lead.ts'
import { addressOf, Connection } from './queue.ts'
import { type Judge, work } from './worker.ts'
import { type Hunted, joinHunts, resultOfHunt } from '../../reporting/hunted.ts'
import { parseResult } from '../../reporting/result-codec.ts'
import { passingSample } from '../../reporting/sample-result.ts'
import { type RedisServer, startRedis, withoutRedis } from './redis-fixture.ts'

const SECRET = 'not-to-be-seen'
const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url))
const folder = mkdtempSync(join(tmpdir(), 'seatrial-campaign-'))
afterAll(() => rmSync(folder, { recursive: true }))

const withRedis = withoutRedis ? describe.skip : describe

withRedis('a campaign', () => {
  let redis: RedisServer
  let connection: Connection
  const stays = new AbortController().signal
  const address = (): string => `redis://:${SECRET}@127.0.0.1:${redis.port}`
  beforeAll(async () => {
    redis = await startRedis('--requirepass', SECRET)
    connection = await Connection.to(addressOf(address()))
  })
  afterAll(async () => {
    await connection[Symbol.asyncDispose]()
    await redis[Symbol.asyncDispose]()
  })

  test('is judged whole and once, though one worker leaves, one throws, and one share never ends well', async () => {
    const shares = 120
    const campaign = { id: 'one', hunt: {}, shares, code: {}, silenceMs: 30_000 } as unknown as Campaign
    const judged = (share: number): Hunted => ({
      runs: [passingSample()],
      hunt: {
        ...{ seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, goals: { [`share-${share}`]: 1 }, steps: {} },
        ...{ violated: [], shares: [{ seed: 7, options: '', of: shares, done: [share] }] },
      },
    })
    const lead = new Lead(connection, 'stub', campaign)
    await new Keys(connection, 'stub').begin(campaign)
    await lead.take(stays)
    await lead.fill()
    await lead.fill() // as after a death in the middle of it
    const leaves = new AbortController()
    const thrown = new Set<number>()
    let taken = 0
    const judges: readonly (readonly [AbortSignal, Judge])[] = [
      [stays, async (share) => judged(share)],
      [
        leaves.signal,
        async (share) => {
          if (++taken === 9) leaves.abort()
          return judged(share)
        },
      ],
      [
        stays,
        async (share) => {
          if (share === 50 || thrown.size === thrown.add(share).size) return judged(share)
          throw new Error('the harness stumbles')
        },
      ],
    ]
    const never: Judge = async () => {
      throw new Error('it never ends well')
    }
    const workers = judges.map(([signal, judge]) =>
      work(connection, campaign, {
        ...{ name: 'stub', threads: 2, signal },
        judge: (share, ...rest) => (share === 50 ? never : judge)(share, ...rest),
      }),
    )
    const all = await lead.untilOver(stays, () => {})
    const done = await Promise.all(workers.map(({ stop }) => stop()))
    expect(done.reduce((sum, each) => sum + each.shares, 0)).toBe(shares - 1)
    expect(all?.hunt.runs).toBe(64 * (shares - 1))
    expect(Object.values(all?.hunt.goals ?? {})).toEqual(Array.from({ length: shares - 1 }, () => 1))
    expect(all?.hunt.missing).toEqual(['share 50 (it never ends well)', 'shard 50/120 of seed 7'])
    await lead.leave()
    const next = new Lead(connection, 'stub', campaign)
    await next.take(stays) // it goes on from there
    expect((await next.untilOver(stays, () => {}))?.hunt).toEqual(all?.hunt)
    await connection.redis.del('seatrial:stub') // as by a server that loses its data
    expect((await next.untilOver(stays, () => {}))?.hunt).toMatchObject({
      runs: all?.hunt.runs,
      missing: expect.arrayContaining([expect.stringContaining('vanished')]),
    })
    await next.leave()
    await next.forget()
    expect(await connection.redis.keys('*')).toEqual([])
  })

  test('is not cut short by one who wants to lead it too', async () => {
    const keys = new Keys(connection, 'led')
    const wanted = {
      name: 'led',
      hunt: { seed: 7, maxRuns: 64 },
      hasSeed: true,
      code: fingerprintOf(await loadedFor(undefined)),
    } as Wanted
    const first = await begin(keys, wanted)
    expect(await begin(keys, { ...wanted, seconds: 1 })).toHaveProperty('endsAt')
    expect(await keys.read()).toEqual(first)
    await keys.change({ ...first, endsAt: 1 })
    expect(await begin(keys, wanted)).not.toHaveProperty('endsAt')
    await new Lead(connection, 'led', first).forget()
  })

  test('is not kept in another database than the one that is named', () =>
    expect(Connection.to(addressOf(`${address()}/99`))).rejects.toThrow('DB index is out of range'))

  /** Three shares in the queue. */
  async function filled(name: string, more: object) {
    const campaign = { id: name, hunt: { maxRuns: 192 }, shares: 3, silenceMs: 30_000, ...more } as unknown as Campaign
    const lead = new Lead(connection, name, campaign)
    await new Keys(connection, name).begin(campaign)
    await lead.fill()
    return { campaign, lead }
  }

  test('whose time is up is whole, and says nothing of a promise that it has not put to the test', async () => {
    const { campaign, lead } = await filled('late', { endsAt: 1 })
    await new Keys(connection, 'late').change({ ...campaign, endsAt: Number.MAX_SAFE_INTEGER }) // for its worker
    const leaves = new AbortController()
    const sums = { seed: 7, runs: 64, ms: 1, virtualMs: 1, undecided: 0, goals: {}, steps: {}, violated: [] }
    const shares = [{ seed: 7, options: '--invariant no-crash', of: 3, done: [1] }]
    const judge: Judge = async (share) => {
      if (share > 1) leaves.abort()
      return { runs: [passingSample()], hunt: { ...sums, shares } }
    }
    const worker = work(connection, campaign, { name: 'late', threads: 1, judge, signal: leaves.signal })
    await once(leaves.signal, 'abort')
    await worker.stop()
    const hunted = await lead.untilOver(stays, () => {})
    expect(resultOfHunt(hunted!)).toMatchObject({ judgement: { verdict: 'undecided' }, hunt: { ended: 'time' } })
    expect(joinHunts([hunted!]).hunt.missing).toBeUndefined()
    await lead.leave()
    await lead.forget()
  })

  test('whose time is up waits for a share that is under way, and not for one whose worker has died', async () => {
    const { campaign, lead } = await filled('dead', { endsAt: 1 })
    const [queue, prefix] = queueOf('dead', campaign)
    const worker = new connection.bullmq.Worker(queue, null, { ...prefix, connection: connection.redis })
    const job = await worker.getNextJob('token')
    await worker.close(true)
    const giveUp = new AbortController()
    let looks = 0
    await lead.untilOver(giveUp.signal, () => {
      // as when nobody has renewed it
      if (++looks === 2) void connection.redis.del(worker.toKey(`${job?.id}:lock`))
      if (looks === 4) giveUp.abort()
    })
    await lead.leave()
    await lead.forget()
    expect([looks >= 2, giveUp.signal.aborted]).toEqual([true, false])
  })

  test('gets its shares back from a worker whose platform was edited', async () => {
    const file = join(folder, 'edited.mjs')
    writeFileSync(file, "export default { name: 'mine', *proveBoot() {}, *lockDaemon() {} }\n")
    const loaded = await loadedFor(file)
    const { campaign, lead } = await filled('edited', { code: fingerprintOf(loaded) })
    appendFileSync(file, '// mended\n')
    const refused = Promise.withResolvers<void>()
    const judge: Judge = (...share) => judgeFor(campaign, file, loaded)(...share).finally(refused.resolve)
    const worker = work(connection, campaign, { name: 'edited', threads: 1, judge, signal: stays })
    await refused.promise
    await worker.stop()
    expect(worker.unfit()?.message).toMatch(/^the code here has changed/)
    expect(await connection.redis.llen('seatrial:edited:edited:wait')).toBe(3)
    await lead.forget()
  })

  test('of which nothing can be judged says why, and leaves nothing', async () => {
    const file = join(folder, 'in-containers.mjs')
    writeFileSync(
      file,
      "export default { name: 'mine', *proveBoot() {}, *lockDaemon() {}, programs: { etcd: '3.5.0' } }",
    )
    const lead = seatrial('--queue', address(), '--workers', '1', '--platform', file)
    expect([await lead.end, lead.said()]).toEqual([2, expect.stringContaining('run in containers only')])
    expect(await connection.redis.keys('*')).toEqual([])
  })

  test('judges every schedule once, though a worker is killed in the middle of a share', async () => {
    const draws = ['--seed', '7', '--runs', '192', '--pace', 'quick', '--updates', 'never', '--fleet', 'never']
    const platform = ['--platform', path('../../../properties/hunt-fixture.ts')]
    const out = join(folder, 'campaign')
    const queue = ['--queue', address()]
    const lead = seatrial(...queue, ...draws, ...platform, '--workers', '0', '--out', out)
    await lead.says('join ')
    const keys = new Keys(connection, 'hunt')
    const campaign = await keys.read()
    await keys.change({ ...campaign!, silenceMs: 6_000 })
    const killed = seatrial(...queue, ...platform, '--join', '--workers', '1')
    await killed.says('a trial is under way')
    killed.child.kill('SIGKILL')
    const second = seatrial(...queue, ...platform, '--join')
    expect([await lead.end, await second.end]).toEqual([0, 0])
    const { hunt } = parseResult(readFileSync(join(out, 'result.json'), 'utf8'))
    expect(hunt).toMatchObject({ runs: 192, shares: [{ of: 3, done: [1, 2, 3] }] })
    expect(second.said()).toContain('3 shares, 192 schedules')
    for (const { said } of [lead, killed, second]) expect(said()).not.toContain(SECRET)
    expect(await connection.redis.keys('*')).toEqual([`seatrial:hunt:${campaign?.id}:over`])
  })
})

withRedis('a campaign whose server fails writes what it has', () => {
  const draws = ['--seed', '7', '--runs', '3200', '--pace', 'quick', '--updates', 'never', '--fleet', 'never']
  const platform = [
    '--platform',
    path('../../../platforms/seeded-bugs/uncoordinated.ts'),
    '--invariant',
    'reboot-limit',
  ]

  test.each([
    ['it is full', ['CONFIG', 'SET', 'maxmemory', '1'], undefined, 1, /OOM/],
    ['it stands still, at a signal', ['CLIENT', 'PAUSE', '8000'], 'SIGINT', 130, /stopped answering/],
  ] as const)('%s', async (name, [command, ...words], signal, exit, missing) => {
    await using redis = await startRedis()
    const address = `redis://127.0.0.1:${redis.port}`
    await using connection = await Connection.to(addressOf(address))
    const out = join(folder, name)
    const lead = seatrial('--queue', address, ...draws, ...platform, '--workers', '1', '--out', out)
    await lead.says('found ')
    await connection.redis.call(command, ...words)
    if (signal) lead.child.kill(signal)
    expect(await lead.end).toBe(exit)
    const { hunt, judgement } = parseResult(readFileSync(join(out, 'result.json'), 'utf8'))
    expect(judgement.verdict).toBe('violated')
    expect(hunt?.missing).toEqual([expect.stringMatching(missing)])
    expect(lead.said()).not.toMatch(/^ +at /m)
  })
})
