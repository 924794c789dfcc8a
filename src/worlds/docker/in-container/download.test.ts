import { readFileSync, statSync, writeFileSync } from 'node:fs'
import type { RequestListener, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, jest, test } from '@jest/globals'
import { PayloadFiles } from '../updates/payload-files.ts'
import { download } from './download.ts'
import { serving, temporary } from './disk-fixture.ts'

const BYTES = Buffer.from(Uint8Array.from({ length: 100_000 }, (_, i) => i % 251))
const WITHIN_MS = 300

// The time without a byte passes only where a test says so: a host that stands still ends no download.
beforeEach(() => void jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask', 'setImmediate'] }))
afterEach(() => void jest.useRealTimers())

async function bench(listener?: RequestListener, mayPut = false) {
  const stack = new AsyncDisposableStack()
  const folder = stack.use(await temporary())
  const files = new PayloadFiles(join(folder.path, 'served'))
  writeFileSync(join(folder.path, 'served', '2.0.0.tgz'), BYTES)
  const asked: string[] = []
  const server = stack.use(
    await serving((request, response) => {
      asked.push(request.headers.range ?? 'all')
      if (listener) listener(request, response)
      else if (!files.serve(request, response, mayPut)) response.writeHead(418).end()
    }),
  )
  const path = join(folder.path, 'got', 'payload')
  const url = `${server.url}/payloads/2.0.0.tgz`
  const fetched = (size = BYTES.length, signal = new AbortController().signal) =>
    download(path, { url, size, withinMs: WITHIN_MS, signal })
  const got = (): Buffer => readFileSync(path)
  /** Until so many bytes are on the disk, or the download is over. */
  const has = async (bytes: number, fetching: Promise<unknown>): Promise<void> => {
    const over = fetching.then(() => true)
    while ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) < bytes) {
      if (await Promise.race([over, setImmediate(false)])) return
    }
  }
  return { files, server, asked, fetched, got, has, path, [Symbol.asyncDispose]: () => stack.disposeAsync() }
}

describe('a download', () => {
  test('goes on behind what is there', async () => {
    await using bench_ = await bench()
    const { fetched, got, asked, path } = bench_
    expect(await fetched(70_000)).toEqual({ received: 70_001, code: 0 })
    expect(await fetched()).toEqual({ received: BYTES.length, code: 0 })
    expect(asked).toEqual(['all', 'bytes=70001-'])
    expect(got().equals(BYTES)).toBe(true)
    writeFileSync(path, Buffer.alloc(BYTES.length + 5))
    expect(await fetched(BYTES.length + 10)).toEqual({ received: 0, code: 2416 })
  })

  test('begins anew where the server does not go on', async () => {
    await using bench_ = await bench((_, response) => response.end(BYTES))
    const { fetched, got, asked } = bench_
    await fetched(10)
    expect(await fetched()).toEqual({ received: BYTES.length, code: 0 })
    expect(asked).toEqual(['all', 'bytes=11-'])
    expect(got().equals(BYTES)).toBe(true)
  })

  test('takes nothing from another place than it asked for', async () => {
    await using bench_ = await bench((request, response) => {
      if (request.headers.range === undefined) return response.end(BYTES)
      return response.writeHead(206, { 'content-range': 'bytes 0-9/100000' }).end(BYTES.subarray(0, 10))
    })
    await bench_.fetched(10)
    expect(await bench_.fetched()).toEqual({ received: 0, code: 9 })
  })

  test('that nothing comes of, or that is torn, or given up, keeps what has come', async () => {
    const giveUp = new AbortController()
    const ends = [
      () => jest.advanceTimersByTime(WITHIN_MS),
      (response: ServerResponse) => response.destroy(),
      () => giveUp.abort(),
    ]
    for (const end of ends) {
      const asked = Promise.withResolvers<ServerResponse>()
      await using bench_ = await bench((_, response) => asked.resolve(response))
      const fetched = bench_.fetched(BYTES.length, giveUp.signal)
      const response = await asked.promise
      response.writeHead(200, { 'content-length': BYTES.length }).write(BYTES.subarray(0, 1000))
      await bench_.has(1000, fetched)
      end(response)
      expect(await fetched).toEqual({ received: 1000, code: 9 })
    }
  })

  test('that comes slowly is waited for', async () => {
    const asked = Promise.withResolvers<ServerResponse>()
    await using slow = await bench((_, response) => asked.resolve(response))
    const fetched = slow.fetched(10)
    const response = (await asked.promise).writeHead(200, { 'content-length': 10 })
    for (let bytes = 1; bytes <= 10; bytes++) {
      jest.advanceTimersByTime(WITHIN_MS - 1)
      response.write('x')
      await slow.has(bytes, fetched)
    }
    response.end()
    expect(await fetched).toEqual({ received: 10, code: 0 })
  })

  test.each([302, 404, 503])('is refused with HTTP status %i, and leaves no file', async (status) => {
    await using bench_ = await bench((_, response) => response.writeHead(status).end('no'))
    expect(await bench_.fetched()).toEqual({ received: 0, code: 2000 + status })
    expect(() => bench_.got()).toThrow('ENOENT')
  })

  test('from nowhere is a transfer that failed', async () => {
    await using bench_ = await bench()
    const asked = { size: 10, withinMs: WITHIN_MS, signal: new AbortController().signal }
    for (const url of ['http://127.0.0.1:1/x', 'not a url', 'ftp://127.0.0.1/x']) {
      expect(await download(bench_.path, { ...asked, url })).toEqual({ received: 0, code: 9 })
    }
  })
})

describe('payloads over HTTP', () => {
  test.each([
    [0, 4],
    [40_000, 40_000],
    [BYTES.length - 1, BYTES.length - 1],
  ])('a corrupted download that begins at byte %d has byte %d wrong', async (start, wrong) => {
    await using bench_ = await bench()
    await bench_.fetched()
    bench_.files.corrupted = true
    writeFileSync(bench_.path, BYTES.subarray(0, start))
    await bench_.fetched()
    expect([...bench_.got()].flatMap((byte, at) => (byte === BYTES[at] ? [] : at))).toEqual([wrong])
  })

  test('only whoever may brings them, and no name leads out of the folder', async () => {
    await using closed = await bench()
    const put = (url: string, name: string) =>
      fetch(`${url}/payloads/${name}`, { method: 'PUT', body: 'new', headers: { connection: 'close' } })
    expect((await put(closed.server.url, '3.0.0.tgz')).status).toBe(405)
    await using open = await bench(undefined, true)
    for (const name of ['..%2Fout', '%2e%2e%2fout', '.hidden', 'a%00b', '%']) {
      expect([name, (await put(open.server.url, name)).status]).toEqual([name, 404])
    }
    expect((await put(open.server.url, '3.0.0%2B1.tgz')).status).toBe(204)
    const got = await fetch(`${open.server.url}/payloads/3.0.0+1.tgz`, { headers: { connection: 'close' } })
    expect(await got.text()).toBe('new')
  })
})
