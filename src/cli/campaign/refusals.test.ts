// A server that refuses, or does not answer: one line says so, and nobody hangs or asks for ever.

import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, describe, expect, jest, test } from '@jest/globals'
import { type Campaign, Keys } from './campaign.ts'
import { seatrial } from './command-fixture.ts'
import { Lead } from './lead.ts'
import { addressOf, Connection } from './queue.ts'
import { reasonOf, withSchemeHint } from './reasons.ts'
import { startRedis, withoutRedis } from './redis-fixture.ts'
import { type Judge, work } from './worker.ts'

const stays = new AbortController().signal
const warnings = () => jest.spyOn(process.stderr, 'write').mockReturnValue(true).mock.calls
afterEach(() => {
  jest.useRealTimers()
  jest.restoreAllMocks()
})

/** What CAMPAIGNS.md says that a user needs. */
const USER = ['--user', 'me', 'on', '>one', '~seatrial:*', '+@all', '-@dangerous', '+info']

/** With a connection that may do everything, and the address for a user who may not do this. */
async function server(...rules: readonly string[]) {
  const stack = new AsyncDisposableStack()
  const { port } = stack.use(await startRedis(...USER, ...rules))
  const admin = stack.use(await Connection.to(addressOf(`redis://127.0.0.1:${port}`)))
  const [shown, address] = [`redis://127.0.0.1:${port}`, `redis://me:one@127.0.0.1:${port}`]
  return { admin, port, shown, address, [Symbol.asyncDispose]: () => stack.disposeAsync() }
}

;(withoutRedis ? describe.skip : describe)('a server that refuses', () => {
  const campaign = { id: 'one', hunt: {}, shares: 3, silenceMs: 600_000, endsAt: 2 ** 50 } as unknown as Campaign

  test.each([
    ['READONLY', ['REPLICAOF 127.0.0.1 PORT']], // of itself, which will do
    ['OOM', ['CONFIG SET maxmemory 1']],
    ['NOPERM', ['ACL SETUSER me -@scripting']],
    ['NOPERM', ['ACL SETUSER me -time']],
    ['WRONGPASS', ['ACL SETUSER me resetpass >two', 'CLIENT KILL USER me']],
  ])('with %s after %s ends a worker, and costs no share', async (word, commands) => {
    await using its = await server()
    await new Keys(its.admin, 'hunt').begin(campaign)
    await new Lead(its.admin, 'hunt', campaign).fill()
    const said = warnings()
    await using connection = await Connection.to(addressOf(its.address))
    const judge: Judge = async () => {
      for (const [command = '', ...words] of commands.map((each) => each.replace('PORT', `${its.port}`).split(' '))) {
        await its.admin.redis.call(command, ...words)
      }
      throw new Error('the harness stumbles')
    }
    const worker = work(connection, campaign, { name: 'hunt', threads: 1, judge, signal: stays })
    await once(connection.refused, 'abort')
    await worker.stop()
    expect(reasonOf(connection.refused.reason)).toMatch(new RegExp(`^${word}(?!.*user_script)`))
    expect(said.join('')).not.toContain(word)
    expect(await its.admin.redis.zcard('seatrial:hunt:one:failed')).toBe(0)
  })

  test('INFO is not connected to', async () => {
    await using its = await server('-info')
    const advice = jest.spyOn(console, 'warn')
    await expect(Connection.to(addressOf(its.address))).rejects.toThrow(`${its.shown}: NOPERM`)
    expect(advice).not.toHaveBeenCalled()
  })

  test('at the start is named in one line, and keeps nothing', async () => {
    await using its = await server('-@scripting')
    const out = mkdtempSync(join(tmpdir(), 'seatrial-refused-'))
    const lead = seatrial('--queue', its.address, '--runs', '64', '--workers', '0', '--json', '--out', out)
    const exit = await lead.end
    rmSync(out, { recursive: true, force: true })
    // sorted, since they come on two streams
    expect([exit, ...lead.said().split('\n').toSorted()]).toEqual([
      3,
      '',
      expect.stringMatching(`^seatrial: ${its.shown}: NOPERM `),
      expect.stringContaining(`"verdict":"harness-fault","why":"${its.shown}: NOPERM `),
    ])
    expect(await its.admin.redis.keys('*')).toEqual([])
  })
})

async function listening(onSocket: (socket: Socket) => void) {
  const listener = createServer(onSocket).listen(0, '127.0.0.1')
  await once(listener, 'listening')
  const where = `127.0.0.1:${(listener.address() as AddressInfo).port}`
  return { where, [Symbol.dispose]: () => void listener.close() }
}

test('a server that does not answer is named, and waited for until a signal', async () => {
  const accepted = Promise.withResolvers<Socket>()
  using mute = await listening(accepted.resolve)
  const [said, interrupt] = [warnings(), new AbortController()]
  jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate', 'queueMicrotask'] })
  const connecting = Connection.to(addressOf(`redis://${mute.where}`), interrupt.signal)
  const socket = await accepted.promise
  jest.advanceTimersByTime(60_000)
  expect(said).toEqual([[`redis://${mute.where}: no answer yet; still waiting\n`]])
  interrupt.abort(new Error('enough'))
  await expect(connecting).rejects.toThrow(/^enough$/)
  socket.destroy()
})

test.each([
  ['redis', 'rediss'],
  ['rediss', 'redis'],
])('a server that hangs up on %s:// may want %s://', async (typed, other) => {
  using rude = await listening((socket) => socket.once('data', () => socket.resetAndDestroy()))
  await expect(Connection.to(addressOf(`${typed}://${rude.where}`))).rejects.toThrow(`expected ${other}://`)
})

test('so may one that lets TLS wait, and not one that is not there', () => {
  expect(withSchemeHint('connect ETIMEDOUT', true)).toContain('expected redis://')
  expect(withSchemeHint('connect ETIMEDOUT', false)).toBe('connect ETIMEDOUT')
  expect(withSchemeHint('connect ECONNREFUSED', true)).toBe('connect ECONNREFUSED')
})
