// A worker finds its campaign gone: whoever led it has ended it, or the server has lost it.

import { describe, expect, test } from '@jest/globals'
import { begin } from './begin.ts'
import { Keys } from './campaign.ts'
import { seatrial } from './command-fixture.ts'
import { fingerprintOf, loadedFor } from './fingerprint.ts'
import { Lead } from './lead.ts'
import { addressOf, Connection } from './queue.ts'
import { startRedis, withoutRedis } from './redis-fixture.ts'

;(withoutRedis ? describe.skip : describe)('a worker whose campaign is gone', () => {
  test('fails where it has vanished, and not where it was ended, however late it looks', async () => {
    await using redis = await startRedis()
    const address = `redis://127.0.0.1:${redis.port}`
    await using connection = await Connection.to(addressOf(address))
    using stack = new DisposableStack()
    const keys = new Keys(connection, 'hunt')
    const code = fingerprintOf(await loadedFor(undefined))
    async function joined() {
      const campaign = await begin(keys, { name: 'hunt', hunt: { seed: 7, maxRuns: 64 }, hasSeed: true, code })
      const worker = seatrial('--queue', address, '--join', '--workers', '1')
      stack.defer(() => void worker.child.kill('SIGKILL'))
      await worker.says('joined ')
      return { worker, lead: new Lead(connection, 'hunt', campaign) }
    }
    const slow = await joined()
    slow.worker.child.kill('SIGSTOP')
    await slow.lead.end()
    const next = await joined()
    await connection.redis.del('seatrial:hunt') // as by a server that evicts
    await next.lead.end() // whoever leads tidies up all the same
    slow.worker.child.kill('SIGCONT')
    expect([await slow.worker.end, await next.worker.end]).toEqual([0, 3])
    expect(next.worker.said()).toContain(`seatrial: ${address}: the campaign "hunt" has vanished unfinished`)
    const left = await connection.redis.keys('*')
    expect(left).toEqual([expect.stringMatching(/:over$/)])
    expect(await connection.redis.pttl(left[0]!)).toBeGreaterThan(0)
  })
})
