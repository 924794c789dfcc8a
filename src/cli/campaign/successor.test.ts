// One campaign after another under the same name: whoever still knows the first keeps off the second, and leaves nothing.

import { afterAll, afterEach, beforeAll, describe, expect, jest, test } from '@jest/globals'
import { begin, type Wanted } from './begin.ts'
import { type Campaign, Keys, queueOf } from './campaign.ts'
import { Lead } from './lead.ts'
import { addressOf, Connection } from './queue.ts'
import { startRedis, withoutRedis } from './redis-fixture.ts'

const stays = new AbortController().signal
const first = { id: 'one', hunt: {}, shares: 3, silenceMs: 600_000 } as unknown as Campaign
const second = { ...first, id: 'two' }

;(withoutRedis ? describe.skip : describe)('a campaign that is gone', () => {
  const stack = new AsyncDisposableStack()
  let connection: Connection
  let withoutScripts: Connection
  let keys: Keys
  beforeAll(async () => {
    const { port } = stack.use(await startRedis('--user', 'me', 'on', '>one', '~*', '+@all', '-@scripting'))
    connection = stack.use(await Connection.to(addressOf(`redis://127.0.0.1:${port}`)))
    withoutScripts = stack.use(await Connection.to(addressOf(`redis://me:one@127.0.0.1:${port}`)))
    keys = new Keys(connection, 'hunt')
  })
  afterEach(async () => {
    jest.restoreAllMocks()
    await connection.redis.flushall()
  })
  afterAll(() => stack.disposeAsync())

  async function led(): Promise<Lead> {
    await keys.begin(first)
    const lead = new Lead(connection, 'hunt', first)
    await lead.take(stays)
    await lead.fill()
    return lead
  }

  test('takes the next one of its name neither away nor over', async () => {
    const lead = await led()
    await connection.redis.flushall()
    await keys.begin(second)
    await keys.change({ ...first, endsAt: 1 })
    expect(await keys.read()).toEqual(second)
    await lead.forget()
    await new Lead(withoutScripts, 'hunt', first).withdraw(true)
    expect(await connection.redis.keys('*')).toEqual(['seatrial:hunt'])
  })

  test('is not led by one who waited for that, who is told why', async () => {
    const lead = await led()
    await lead.leave()
    await lead.forget()
    await expect(new Lead(connection, 'hunt', first).take(stays)).rejects.toThrow('has led this campaign to its end')
    expect(await connection.redis.keys('*')).toEqual([])
  })

  test('was led until all of it was taken away', async () => {
    const lead = await led()
    let posts = 0
    jest.spyOn(connection.bullmq.Queue.prototype, 'obliterate').mockImplementation(async () => {
      posts = await connection.redis.exists('seatrial:hunt:one:lead')
    })
    await lead.forget()
    expect([posts, await connection.redis.exists('seatrial:hunt:one:lead')]).toEqual([1, 0])
  })

  test('leaves no share, though a worker has swept the lists that they were in', async () => {
    const lead = await led()
    await connection.redis.del('seatrial:hunt')
    const [name, prefix] = queueOf('hunt', first)
    await keys.sweep(
      connection.owns(new connection.bullmq.Queue(name, { ...prefix, connection: connection.redis })),
      first,
    )
    await lead.leave()
    await lead.forget()
    expect(await connection.redis.keys('*')).toEqual([])
  })

  test.each(['seatrial', 'platform'])('but for its key, with another %s, names a way around it', async (what) => {
    const code = { seatrial: '1', platform: 'a', name: 'mine' }
    const wanted: Wanted = { name: 'hunt', hunt: { seed: 7, maxRuns: 64 }, hasSeed: true, code }
    await begin(keys, wanted)
    await expect(begin(keys, { ...wanted, code: { ...code, [what]: 'b' } })).rejects.toThrow(/or another --campaign$/)
  })
})
