import { once } from 'node:events'
import { createServer } from 'node:net'
import { expect, test } from '@jest/globals'
import { freePort } from './services-ports.ts'

/** From here on Linux and Docker hand ports out by themselves. */
const FIRST_EPHEMERAL = 32_768

test('no port is given twice, though none is bound yet', async () => {
  const ports = new Set<number>()
  for (let count = 0; count < 1_000; count++) ports.add(await freePort())
  expect(ports.size).toBe(1_000)
})

test('it is none that the system or the engine would give to somebody else meanwhile', async () =>
  expect(await freePort()).toBeLessThan(FIRST_EPHEMERAL))

test('one that somebody has is passed over', async () => {
  const next = (await freePort()) + 1
  const other = createServer().listen(next, '127.0.0.1')
  await once(other, 'listening').catch(() => {}) // then a third one has it
  const port = await freePort().finally(() => other.close())
  expect(port).not.toBe(next)
})
