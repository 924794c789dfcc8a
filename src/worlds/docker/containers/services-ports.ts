// Ports of the host for those of containers.

import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:net'

/**
 * Below the ports that the system and the engine hand out by themselves, and those of Kubernetes: a port is unbound until its container
 * starts, and again while that is down.
 */
const FIRST = 20_000
const COUNT = 10_000

/** Each process goes through them from a place of its own. */
let next = randomInt(COUNT)

/**
 * One that nobody has just now, and that was not given here lately.
 * @throws Error when there is none
 */
export async function freePort(): Promise<number> {
  let cause: unknown
  for (let tries = 0; tries < COUNT; tries++) {
    const port = FIRST + (next++ % COUNT)
    try {
      await bindBriefly(port)
      return port
    } catch (error) {
      cause = error
    }
  }
  throw new Error(`none of the ports from ${FIRST} to ${FIRST + COUNT - 1} is free`, { cause })
}

async function bindBriefly(port: number): Promise<void> {
  const server = createServer().listen(port, '127.0.0.1')
  await once(server, 'listening')
  await once(server.close(), 'close')
}

/** The port of the host that a container did not get, by the engine's words; 0: it does not say which; undefined: it was not that. */
export function takenPort(message: string): number | undefined {
  if (!/port is already allocated|address already in use|ports are not available/i.test(message)) return undefined
  const [, port = '0'] = /:(\d+)(?: failed:|: bind:| ->)/.exec(message) ?? []
  return Number(port)
}
