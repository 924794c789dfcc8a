// Promises, goals, faults and actions of one's own: the default export of seatrial.config.ts, where commands are typed.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { OwnPromises } from '../harness/judge.ts'
import type { OwnKinds } from '../schedule/own-kinds.ts'
import { UsageError } from './exit.ts'
import { addOwnKinds } from '../harness/own/kinds.ts'
import { checkedPromises } from '../harness/own/promises.ts'
import { whyUnloadable } from './unloadable.ts'

export type Config = OwnPromises & OwnKinds

const KNOWN = ['invariants', 'goals', 'faults', 'actions']
const FILES = ['ts', 'mts', 'cts', 'js', 'mjs', 'cjs'].map((ending) => `seatrial.config.${ending}`)

/**
 * @param folder where the file may be
 * @throws UsageError where it holds something else
 */
export async function ownPromises(folder = '.'): Promise<OwnPromises> {
  const name = FILES.find((each) => existsSync(join(folder, each)))
  if (name === undefined) return {}
  const file = join(folder, name)
  const loaded = (await import(pathToFileURL(file).href).catch((cause: unknown) => {
    throw new UsageError(`${file}: cannot be loaded ${whyUnloadable(cause)}`, { cause })
  })) as { readonly default?: unknown }
  const config = loaded.default
  if (typeof config !== 'object' || config === null) {
    throw new UsageError(`${file}: expected a default export such as { invariants: […] }`)
  }
  const strange = Object.keys(config).find((key) => !KNOWN.includes(key))
  if (strange !== undefined) throw new UsageError(`${file}: ${strange} is unknown, expected ${KNOWN.join(', ')}`)
  const own = config as Config
  try {
    const promises = checkedPromises(own)
    addOwnKinds(own, (why, options) => new UsageError(`${file}: ${why}`, options))
    return promises
  } catch (cause) {
    if (!(cause instanceof RangeError)) throw cause
    throw new UsageError(`${file}: ${cause.message}`, { cause })
  }
}
