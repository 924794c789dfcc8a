import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { describe, expect, test } from '@jest/globals'
import { engineAddresses } from './address.ts'
import { DockerUnavailable, findEngine, isOlder, probeEngine } from './find-engine.ts'

describe('where an engine is looked for', () => {
  test('DOCKER_HOST is the only address when it is set', async () => {
    expect(await engineAddresses({ DOCKER_HOST: 'unix:///x.sock' })).toEqual([
      { url: 'unix:///x.sock', from: 'DOCKER_HOST' },
    ])
  })

  test('without one and without a context, the usual sockets', async () => {
    const addresses = await engineAddresses({ HOME: '/nobody', XDG_RUNTIME_DIR: '/run/user/1' })
    expect(addresses.map((address) => address.from)).toEqual(addresses.map(() => 'default'))
    if (process.platform !== 'win32') expect(addresses[0]?.url).toBe('unix:///var/run/docker.sock')
  })
})

describe('an engine that cannot be used', () => {
  test('absent: the probe says where nothing listens', async () => {
    const probe = await probeEngine({ DOCKER_HOST: 'unix:///no/such.sock' })
    expect(probe).toMatchObject({ kind: 'absent', code: 'absent' })
  })

  test('something else, which has a version too', async () => {
    await using server = createServer((_, response) => {
      response
        .writeHead(200, { 'content-type': 'application/json', connection: 'close' })
        .end('{"etcdserver":"3.6.16"}')
    })
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const probe = await probeEngine({ DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` })
    expect(probe).toMatchObject({ kind: 'refuses', why: expect.stringContaining('is no Docker engine') })
  })

  test('one that is silent is named, and no connection to it is kept', async () => {
    // it closes only when nobody is connected
    await using server = createServer(() => {})
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const found = findEngine({ DOCKER_HOST: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` }, 200)
    await expect(found).rejects.toMatchObject({ code: 'silent', why: expect.stringContaining('does not answer') })
  })

  test('the error is one line that names the remedy', () => {
    const { message } = new DockerUnavailable('absent', 'no engine listens')
    expect(message).toBe('Docker cannot be used: no engine listens (remedy: npm run docker:setup)')
  })

  test('API versions are compared as numbers', () => {
    expect(isOlder('1.9', '1.41')).toBe(true)
    expect(isOlder('1.41', '1.41')).toBe(false)
    expect(isOlder('1.50', '1.41')).toBe(false)
  })
})
