// Images take minutes to pull or build, and nobody who has sent a signal waits for that.

import { chmod, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import type { Engine } from '../engine/find-engine.ts'
import { etcd } from './etcd.ts'
import { build, pull, withSignal } from './registry.ts'
import { temporaryFolder } from './tools.ts'
import { upstreamSources } from './upstream.ts'

const STOPPED = new Error('stopped')

/** One whose pulls and builds never end by themselves. The signal comes once one is under way. */
function endless() {
  const stop = new AbortController()
  const call = (_: unknown, { abortSignal }: { readonly abortSignal: AbortSignal }) =>
    new Promise((_done, fail) => {
      abortSignal.addEventListener('abort', () => fail(new Error('the socket was closed')))
      stop.abort(STOPPED)
    })
  return { stop, engine: { arch: 'amd64', docker: { pull: call, buildImage: call } } as unknown as Engine }
}

test('a pull ends, and no registry is blamed', async () => {
  const { stop, engine } = endless()
  const pulled = withSignal(engine, stop.signal, (it) => pull(it, 'a:1', { credentials: async () => undefined }))
  await expect(pulled).rejects.toBe(STOPPED)
})

test('a build ends', async () => {
  const { stop, engine } = endless()
  await using folder = await temporaryFolder()
  const built = withSignal(engine, stop.signal, (it) => build(it, folder.path, { name: 'a:1', kind: 'test' }))
  await expect(built).rejects.toBe(STOPPED)
})

test('a compiler ends', async () => {
  const { stop, engine } = endless()
  await using folder = await temporaryFolder()
  await writeFile(join(folder.path, 'go'), '#!/bin/sh\nexec /bin/sleep 900\n')
  await chmod(join(folder.path, 'go'), 0o755)
  const { PATH } = process.env
  process.env['PATH'] = folder.path
  try {
    const hooks = { report: () => stop.abort(STOPPED), installTool: async () => false }
    const built = withSignal(engine, stop.signal, (it) => upstreamSources(it, etcd, hooks).build())
    await expect(built).rejects.toBe(STOPPED)
  } finally {
    process.env['PATH'] = PATH
  }
})
