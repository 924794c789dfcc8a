// Promises, goals, faults and actions of one's own: the default export of seatrial.config.ts.

import { pathToFileURL } from 'node:url'
import type { OwnPromises } from '../harness/judge.ts'
import type { OwnKinds } from '../schedule/own-kinds.ts'
import { configFileOf } from './config-file.ts'
import { UsageError } from './exit.ts'
import { addOwnKinds } from '../harness/own/kinds.ts'
import { checkedPromises } from '../harness/own/promises.ts'
import { whyUnloadable } from './unloadable.ts'

export type Config = OwnPromises & OwnKinds

const KNOWN = ['invariants', 'goals', 'faults', 'actions', 'except']

/**
 * @param folder where the command is typed
 * @throws UsageError where it holds something else
 */
export async function ownPromises(folder = '.'): Promise<OwnPromises> {
  const file = configFileOf(folder)
  if (file === undefined) return {}
  const { config, named } = await exportsOf(file)
  if (typeof config !== 'object' || config === null) {
    throw new UsageError(`${file}: expected a default export such as { invariants: […] }`)
  }
  const strange = Object.keys(config).find((key) => !KNOWN.includes(key))
  if (strange !== undefined) throw new UsageError(`${file}: ${strange} is unknown, expected ${KNOWN.join(', ')}`)
  const beside = KNOWN.find((key) => named.includes(key) && !(key in config))
  if (beside !== undefined) throw new UsageError(`${file}: exports ${beside}, expected it within the default export`)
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

/** The default export may be a promise. */
async function exportsOf(file: string): Promise<{ readonly config: unknown; readonly named: readonly string[] }> {
  try {
    const loaded = (await import(pathToFileURL(file).href)) as { readonly default?: unknown }
    return { config: await loaded.default, named: Object.keys(loaded) }
  } catch (cause) {
    throw new UsageError(`${file}: cannot be loaded ${whyUnloadable(cause)}`, { cause })
  }
}
