// `seatrial updates` as it is typed, in front of a real etcd.

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { main, START_WITHIN_MS } from './ctl.ts'
import { type LoneEtcd, startEtcd } from './lone-etcd.ts'

const env = { ...process.env, NODE_OPTIONS: '' }
let etcd: LoneEtcd
beforeAll(async () => void (etcd = await startEtcd('http', {})), START_WITHIN_MS)
afterAll(() => etcd?.close(), START_WITHIN_MS)

const typed = (app: string, endpoint = etcd.url, codebase = 'http://127.0.0.1:1/'): string[] => [
  ...[main, 'updates', '--endpoint', endpoint, '--timeout', '30000'],
  ...['--listen', '127.0.0.1:0', '--codebase', codebase, '--app', app],
]

/** What it says first there; then it is stopped. */
async function firstOn(stream: 'stdout' | 'stderr', args: string[]): Promise<string> {
  const child = spawn(process.execPath, args, { env })
  const closed = once(child, 'close')
  const [said] = await Promise.race([once(child[stream], 'data'), closed])
  child.kill()
  await closed
  return String(said)
}

const ended = (args: string[]) => spawnSync(process.execPath, args, { encoding: 'utf8', env, timeout: 60_000 })

test('an etcd serves one application', async () => {
  expect(await firstOn('stdout', typed('shop'))).toMatch(/^Updates at /)
  expect(ended(typed('blog'))).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining('releases of shop'),
  })
  expect(await firstOn('stdout', typed('Shop'))).toMatch(/^Updates at /)
})

test('an etcd that does not answer is told, and a codebase that is no URL is refused', async () => {
  expect(await firstOn('stderr', typed('shop', 'http://127.0.0.1:1'))).toContain('etcd does not answer')
  expect(ended(typed('shop', etcd.url, '/srv/payloads')).status).toBe(2)
})
