// A container has started some time before its program listens, and nothing tells when it does.

import { setTimeout as pause } from 'node:timers/promises'

const ASK_AGAIN_MS = 20

/** The first answer that a server gives. @throws the last failure, when it gives none in time */
export async function onceItListens<T>(withinMs: number, ask: () => Promise<T>): Promise<T> {
  const giveUpAt = performance.now() + withinMs
  for (;;) {
    try {
      return await ask()
    } catch (error) {
      if (performance.now() > giveUpAt) throw error
      await pause(ASK_AGAIN_MS)
    }
  }
}
