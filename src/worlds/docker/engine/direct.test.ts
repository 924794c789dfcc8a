import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from '@jest/globals'
import { reachDirectly } from './direct.ts'

const MODULE = fileURLToPath(new URL('direct.ts', import.meta.url))

test('a proxy that Node is told to use is not asked for what listens on this host', async () => {
  const proxied: unknown[] = []
  // A proxy is asked for a whole URL, a server for a path.
  const server = createServer(({ url, socket }, response) => {
    if (url === '/') return void response.end('here')
    proxied.push(url)
    socket.destroy()
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const env = { ...process.env, NODE_OPTIONS: '', NODE_USE_ENV_PROXY: '1', HTTP_PROXY: url, NO_PROXY: 'example.org' }
  const get = `console.log(await fetch('${url}').then((answer) => answer.text(), () => 'nothing'))`
  const run = async (program: string): Promise<string> => {
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program], { env })
    return stdout.trim()
  }
  expect(await run(get)).toBe('nothing')
  expect(proxied).toHaveLength(1)
  expect(await run(`(await import('${MODULE}')).reachDirectly(); ${get}`)).toBe('here')
  expect(proxied).toHaveLength(1)
  server.close()
})

test.each([
  [{}, { NO_PROXY: 'localhost,127.0.0.1,172.17.0.1' }],
  [{ NO_PROXY: '.corp, 127.0.0.1' }, { NO_PROXY: '.corp,127.0.0.1,localhost,172.17.0.1' }],
  [
    { no_proxy: 'a', NO_PROXY: 'b' },
    { no_proxy: 'a,localhost,127.0.0.1,172.17.0.1', NO_PROXY: 'b' },
  ],
  [{ NO_PROXY: '*' }, { NO_PROXY: '*' }],
])('what %j names already stays', (env: NodeJS.ProcessEnv, expected) => {
  const changed = { ...env }
  reachDirectly(['172.17.0.1'], changed)
  expect(changed).toEqual(expected)
})
