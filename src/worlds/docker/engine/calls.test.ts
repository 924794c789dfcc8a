import { once } from 'node:events'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { inspect } from 'node:util'
import { expect, jest, test } from '@jest/globals'
import { type CallLimits, EngineCalls, type EngineFailure } from './calls.ts'
import { connect } from './connect.ts'
import { statusOf } from './errors.ts'

/** A client of an engine that answers so, and what was told of it. */
async function client(answer: RequestListener, limits: Partial<CallLimits> = {}) {
  const server = createServer((request, response) => {
    if (request.url === '/_ping') response.end('OK')
    else answer(request, response)
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const docker = connect({ from: 'DOCKER_HOST', url: `tcp://127.0.0.1:${port}` })
  const calls = new EngineCalls(docker, (cause) => Object.assign(new Error('away', { cause }), { why: 'it is away' }))
  const failures: EngineFailure[] = []
  const slow: EngineFailure[] = []
  const told = Promise.withResolvers<number>()
  const watch = calls.monitor({
    limits: () => ({ slowMs: 60_000, timeoutMs: 60_000, ...limits }),
    onFailure: (failure) => failures.push(failure),
    onSlow: (failure) => told.resolve(slow.push(failure)),
  })
  const close = (): void => {
    watch[Symbol.dispose]()
    calls[Symbol.dispose]()
    server.closeAllConnections()
    server.close()
  }
  return {
    docker,
    container: docker.getContainer('c'),
    calls,
    failures,
    slow,
    toldSlow: told.promise,
    [Symbol.dispose]: close,
  }
}

test('an answer that is cut short is a failure, and whoever watches hears of it', async () => {
  using engine = await client((_, response) => {
    response.writeHead(200, { 'content-length': 100 }).write('{"Status')
    setImmediate(() => response.destroy())
  })
  await expect(engine.container.wait()).rejects.toThrow('away')
  expect(engine.failures).toEqual([
    { what: 'the Docker engine went away', evidence: 'POST /containers/c/wait: it is away' },
  ])
})

test('what the engine answers is handed on as it stands, and so is its refusal', async () => {
  using engine = await client(({ method }, response) => {
    if (method === 'GET') response.end('{"Id":"c"}')
    else response.writeHead(409).end('{"message":"it is not running"}')
  })
  expect(await engine.container.inspect()).toEqual({ Id: 'c' })
  const refused: unknown = await engine.container.kill().catch((error: unknown) => error)
  expect([statusOf(refused), String(refused)]).toEqual([409, expect.stringContaining('it is not running')])
  expect(engine.failures).toEqual([])
})

test('an engine that takes too long is told of, but not for the end of a container', async () => {
  using engine = await client((_, response) => void setTimeout(() => response.end('{"StatusCode":0}'), 80), {
    timeoutMs: 20,
  })
  await engine.container.wait()
  expect(engine.failures).toEqual([])
  await engine.container.kill()
  expect(engine.failures).toEqual([
    { what: 'the Docker engine was too slow', evidence: 'POST /containers/c/kill took more than 20 ms' },
  ])
})

test('an engine that answers late is told of as slow, and did not fail', async () => {
  using engine = await client((_, response) => void setTimeout(() => response.end(), 80), { slowMs: 20 })
  await engine.container.kill()
  expect(engine.slow).toEqual([
    { what: 'the Docker engine was too slow', evidence: 'POST /containers/c/kill took more than 20 ms' },
  ])
  expect(engine.failures).toEqual([])
})

test('a slow call is told of while it is open: the trial may end before it does', async () => {
  using engine = await client((_, response) => response.flushHeaders(), { slowMs: 20 })
  engine.container.kill().catch(() => {})
  await engine.toldSlow
  expect([engine.slow.length, engine.failures]).toEqual([1, []])
})

test('what is still to be answered when all is over is given up, and nobody is told', async () => {
  using engine = await client((_, response) => response.flushHeaders())
  const waits = engine.container.wait()
  const kills = engine.container.kill()
  engine.calls[Symbol.dispose]()
  await expect(waits).rejects.toThrow('away')
  await expect(kills).rejects.toThrow('away')
  expect(engine.failures).toEqual([])
})

test('a request is a few words to the debug log of the client, whatever hangs on its agent and its signal', async () => {
  using engine = await client((_, response) => response.end('{}'))
  const sent = jest.spyOn(
    engine.docker.modem as unknown as { buildRequest(options: { path: string }): void },
    'buildRequest',
  )
  await Promise.all(Array.from({ length: 20 }, () => engine.container.inspect()))
  // on a busy host the monitor has asked meanwhile whether the engine is there
  const ours = sent.mock.calls.map(([options]) => options).filter(({ path }) => !path.includes('_ping'))
  const words = ours.map((options) => inspect(options, { showHidden: true, depth: null }).length)
  expect(words).toHaveLength(20)
  expect(Math.max(...words)).toBeLessThan(500)
})
