import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { describe, expect, test } from '@jest/globals'
import { tellServer } from './tell.ts'

const url = 'http://127.0.0.1:1'
const usual = { folder: import.meta.dirname, url, over: new AbortController().signal }

describe('the command that tells a server', () => {
  test('gets the change on its standard input, and where the server is', async () => {
    const tell = `test "$(cat)" = '{"do":"publish"}' && test "$SERVER" = ${url} && test -f tell.ts`
    expect(await tellServer({ ...usual, tell }, { do: 'publish' })).toBeUndefined()
  })

  test('says by itself why it failed', async () => {
    const why = await tellServer({ ...usual, tell: 'echo no such channel >&2; exit 3' }, {})
    expect(why).toBe("'echo no such channel >&2; exit 3' ended with 3: no such channel")
  })

  test('is killed at its limit, which is named', async () => {
    const why = await tellServer({ ...usual, tell: 'sleep 9; true', withinMs: 100 }, {})
    expect(why).toBe("'sleep 9; true' was killed after 0.1 s, which is as long as a tell may take")
  })

  test('ends with the trial, and so does what it has started', async () => {
    await using server = createServer().listen(0, '127.0.0.1')
    await once(server, 'listening')
    const { port } = server.address() as AddressInfo
    const stays = `net.connect(${port}, "127.0.0.1"); setTimeout(process.exit, 30000)`
    const trial = new AbortController()
    const told = tellServer({ ...usual, tell: `'${process.execPath}' --eval '${stays}'; true`, over: trial.signal }, {})
    const [fromChild] = (await once(server, 'connection')) as [Socket]
    trial.abort()
    await Promise.all([once(fromChild.resume(), 'close'), told])
  }, 20_000) // less than it stays by itself
})
