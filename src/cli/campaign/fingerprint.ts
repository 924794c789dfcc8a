// Which code a hunt runs. Two machines look at the same schedules in the same way only where seatrial, the packages that it
// uses and the platform on trial are the same to the byte.

import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Clusters } from '../../harness/own/unused-pieces.ts'
import { UsageError } from '../exit.ts'
import { hashOfFiles } from '../hunting/code.ts'
import { version } from '../version.ts'

const THREAD = new URL(`./fingerprint-thread${import.meta.url.endsWith('.ts') ? '.ts' : '.js'}`, import.meta.url)

export interface Fingerprint {
  readonly seatrial: string
  /** With promises and faults of one's own. Empty: the reference, and none of those. */
  readonly platform: string
  /** What the platform calls itself. */
  readonly name: string
}

/** The files behind a fingerprint, on this machine. */
export interface Loaded {
  readonly seatrial: readonly string[]
  readonly platform: readonly string[]
  readonly name: string
  /** Warnings of what cannot be tried of the platform. */
  readonly untried: readonly string[]
}

export interface ToLoad {
  readonly path: string | undefined
  readonly clusters: Clusters
}

export type FingerprintMessage = Loaded | { readonly why: string }

/**
 * @param platform the path of its module; absent: the reference
 * @throws UsageError where it cannot be loaded
 */
export async function loadedFor(platform: string | undefined, clusters: Clusters = {}): Promise<Loaded> {
  const thread = new Worker(THREAD, { workerData: { path: platform, clusters } satisfies ToLoad })
  try {
    const [message] = (await once(thread, 'message')) as [FingerprintMessage]
    if ('why' in message) throw new UsageError(message.why)
    return message
  } finally {
    await thread.terminate()
  }
}

/** As the files are now. @throws UsageError where one is gone */
export function fingerprintOf({ seatrial, platform, name }: Loaded): Fingerprint {
  try {
    return { seatrial: `${version} ${hashOfFiles(seatrial)}`, platform: hashOfFiles(platform), name }
  } catch (cause) {
    throw new UsageError(`its code cannot be read any more (${String(cause)})`, { cause })
  }
}

/** What is not the same, in words; undefined where all is. */
export function difference(here: Fingerprint, there: Fingerprint): string | undefined {
  if (here.seatrial !== there.seatrial) {
    return `it runs seatrial ${there.seatrial}, and this machine ${here.seatrial}; expected the same version with the same packages, as one package-lock.json or one image brings them`
  }
  const [ours, theirs] = [here, there].map(({ name, platform }) => `${name} ${platform}`.trim())
  if (ours !== theirs)
    return `its platform is ${theirs}, and the one here ${ours}; expected the same files in --platform and seatrial.config`
  return undefined
}
