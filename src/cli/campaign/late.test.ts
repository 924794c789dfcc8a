// A campaign whose time ran out while nobody led it, and that is led again.

import { describe, expect, test } from '@jest/globals'
import type { Hunted } from '../../reporting/hunted.ts'
import { passingSample } from '../../reporting/sample-result.ts'
import { type Campaign, Keys } from './campaign.ts'
import { Lead } from './lead.ts'
import { addressOf, Connection } from './queue.ts'
import { startRedis, withoutRedis } from './redis-fixture.ts'
import { type Judge, work } from './worker.ts'

const stays = new AbortController().signal
const timeless = { id: 'one', hunt: { maxRuns: 192 }, shares: 3, silenceMs: 600_000 } as unknown as Campaign
const late = { ...timeless, endsAt: 1 }

function judged(share: number, runs: number): Hunted {
  const sums = { seed: 7, runs, ms: 1, virtualMs: 1, undecided: 0, goals: {}, steps: {}, violated: [] }
  const part = runs < 64 ? { done: [], cut: [share] } : { done: [share] }
  const shares = [{ seed: 7, options: '', of: 3, runs: 192, ...part }]
  return { runs: [passingSample()], hunt: { ...sums, ended: runs < 64 ? 'time' : 'runs', shares } }
}

;(withoutRedis ? describe.skip : describe)('a campaign whose time is up', () => {
  test('keeps its shares, also one that was cut short, for whoever gives it more', async () => {
    await using redis = await startRedis()
    await using connection = await Connection.to(addressOf(`redis://127.0.0.1:${redis.port}`))
    const keys = new Keys(connection, 'hunt')
    async function led(campaign: Campaign, signal = stays) {
      const lead = new Lead(connection, 'hunt', campaign)
      await lead.take(stays)
      await keys.change(campaign)
      await lead.fill()
      const hunted = await lead.untilOver(signal, () => {})
      await lead.leave()
      return { lead, hunt: hunted?.hunt }
    }
    await keys.begin(timeless)
    await led(timeless, AbortSignal.abort())
    const taken: number[] = []
    const rests = Promise.withResolvers<void>()
    const judge: Judge = async (share, maxMs) => {
      if (maxMs === 0) rests.resolve()
      if (taken.push(share) !== 2) return judged(share, maxMs === 0 ? 1 : 64)
      await keys.change(late)
      return judged(share, 10)
    }
    await using worker = work(connection, timeless, {
      name: 'hunt',
      threads: 1,
      judge,
      signal: stays,
      onLate: rests.resolve,
    })
    await rests.promise
    expect(taken).toEqual([1, 2])
    expect((await led(late)).hunt).toMatchObject({ runs: 74, ended: 'time' })
    const { lead, hunt } = await led(timeless)
    expect(hunt).toMatchObject({ runs: 192, ended: 'runs', shares: [{ done: [1, 2, 3] }] })
    expect(hunt?.missing).toBeUndefined()
    expect(taken.toSorted((a, b) => a - b)).toEqual([1, 2, 2, 3])
    await lead.forget()
    await worker.stop()
    expect(await connection.redis.keys('*')).toEqual([])
  })
})
