import { once } from 'node:events'
import { createServer as createHttp } from 'node:http'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'
import { text } from 'node:stream/consumers'
import { describe, expect, test } from '@jest/globals'
import { openGateway } from './gateway.ts'
import { PortForwarder } from './port-forwarder.ts'

/** The only name of a machine that leads somewhere without a network of machines. */
const MACHINE = 'localhost'

async function listening(server: Server, port = 0): Promise<number> {
  server.listen(port, '127.0.0.1')
  await once(server, 'listening')
  return (server.address() as AddressInfo).port
}

/** A port forwarder and a gateway, closed at the end. */
async function opened(machines: readonly string[]): Promise<AsyncDisposable & { readonly forwarder: PortForwarder }> {
  const gateway = openGateway(machines)
  const forwarder = new PortForwarder(`http://127.0.0.1:${await listening(gateway)}`)
  const close = async (): Promise<void> => {
    await forwarder[Symbol.asyncDispose]()
    gateway.close()
  }
  return { forwarder, [Symbol.asyncDispose]: close }
}

describe('a forwarded port of a machine', () => {
  test('leads to whatever listens there at the moment', async () => {
    await using bench = await opened([MACHINE])
    const serve = (says: string): Server =>
      createHttp((request, response) => response.end(`${says} ${request.url}`)) satisfies Server
    const first = serve('first')
    const port = await listening(first)
    const url = await bench.forwarder.url(MACHINE, port)
    const ask = async (): Promise<string> => (await fetch(`${url}/x`, { headers: { connection: 'close' } })).text()
    expect(await ask()).toBe('first /x')
    first.close()
    await once(first, 'close')
    await expect(ask()).rejects.toThrow('fetch failed')
    const second = serve('second')
    await listening(second, port)
    expect(await ask()).toBe('second /x')
    expect(await bench.forwarder.url(MACHINE, port)).toBe(url)
    second.close()
  })

  test('lets through what speaks before it is asked, much of it, and what hears an end before it answers', async () => {
    await using bench = await opened([MACHINE])
    const much = 'x'.repeat(3_000_000)
    const server = createServer({ allowHalfOpen: true }, (socket) => {
      socket.write('welcome ')
      void text(socket.iterator({ destroyOnReturn: false })).then((heard) => socket.end(`${heard.length} ${much}`))
    })
    const { port } = new URL(await bench.forwarder.url(MACHINE, await listening(server)))
    const client = connect({ host: '127.0.0.1', port: Number(port), allowHalfOpen: true })
    client.end(much)
    expect(await text(client)).toBe(`welcome 3000000 ${much}`)
    server.close()
  })

  test('leads to no other host', async () => {
    await using bench = await opened(['m0'])
    const server = createHttp((_, response) => response.end('not yours'))
    const url = await bench.forwarder.url(MACHINE, await listening(server))
    await expect(fetch(url)).rejects.toThrow('fetch failed')
    server.close()
  })

  test('ends with its run, and with it whoever is connected', async () => {
    const bench = await opened([MACHINE])
    const server = createServer((socket) => socket.on('error', () => {}).write('hello'))
    const { port } = new URL(await bench.forwarder.url(MACHINE, await listening(server)))
    const client = connect({ host: '127.0.0.1', port: Number(port) })
    await once(client, 'data')
    await bench[Symbol.asyncDispose]()
    await once(client, 'close')
    server.close()
  })
})
