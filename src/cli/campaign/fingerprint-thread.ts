// Loads what a hunt runs, and says which files it took. In a thread of its own, which has loaded nothing before. fingerprint.ts
// is its other end.

import { registerHooks } from 'node:module'
import { fileURLToPath } from 'node:url'
import { parentPort, workerData } from 'node:worker_threads'
import type { FingerprintMessage, Loaded, ToLoad } from './fingerprint.ts'

const files = new Set<string>()
registerHooks({
  load(url, context, next) {
    if (url.startsWith('file:')) files.add(fileURLToPath(url.replace(/[?#].*$/, '')))
    return next(url, context)
  },
})

/** The files that were loaded since it was asked last. */
function taken(): readonly string[] {
  const all = [...files]
  files.clear()
  return all
}

async function look({ path, clusters }: ToLoad): Promise<Loaded> {
  await import('../../index.ts')
  const { loadPlatform, untriedOf } = await import('../platforms.ts')
  const { ownPromises } = await import('../own-promises.ts')
  const { logToStandardError } = await import('../terminal.ts')
  const { hardCaseFiles } = await import('../../hard-cases/files.ts')
  logToStandardError()
  const seatrial = [...taken(), ...hardCaseFiles()]
  const loaded = await loadPlatform(path)
  await ownPromises()
  return { seatrial, platform: taken(), name: loaded.platform.name, untried: await untriedOf(loaded, [clusters]) }
}

const tell = (message: FingerprintMessage): void => parentPort?.postMessage(message)

const given = workerData as ToLoad // fingerprint.ts alone starts this
await look(given).then(tell, (error: unknown) => tell({ why: error instanceof Error ? error.message : String(error) }))
