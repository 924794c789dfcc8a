// The platform under trial: the reference, or the default export of a module that somebody names.

import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { isPlatform, mistakeIn, NO_PLATFORM } from '../harness/own/platform.ts'
import { type Clusters, unusedPieces } from '../harness/own/unused-pieces.ts'
import type { Platform } from '../machine/platform.ts'
import { reference } from '../machine/reference.ts'
import { configFileOf } from './config-file.ts'
import { UsageError } from './exit.ts'
import { checkedPieces } from '../harness/own/pieces.ts'
import { guardProcess } from './subject.ts'
import { whyUnloadable } from './unloadable.ts'

export interface LoadedPlatform {
  readonly platform: Platform
  /** The absolute path of its module; absent: the reference. */
  readonly module?: string
}

const [SEEDED, PLANTED] = [join('platforms', 'seeded-bugs'), join('properties', 'planted')]

/** Where a platform's module is today. Stored runs and scripts may name the folder that the repository's seeded bugs lay in before. */
export function modulePath(path: string): string {
  const today = resolve(path)
  return existsSync(today) ? today : today.replace(PLANTED, SEEDED)
}

/** @param path of a module; absent, or the reference's name: the reference */
export async function loadPlatform(path: string | undefined): Promise<LoadedPlatform> {
  if (path === undefined || path === reference.name) return { platform: reference }
  const module = modulePath(path)
  using _held = guardProcess()
  const loaded = (await untilLoaded(import(pathToFileURL(module).href)).catch((cause: unknown) => {
    throw new UsageError(`${path}: cannot be loaded as a platform ${whyUnloadable(cause)}`, { cause })
  })) as { readonly default?: unknown }
  if (!isPlatform(loaded.default)) throw new UsageError(`${path}: its default export ${NO_PLATFORM}`)
  const mistake = mistakeIn(loaded.default)
  if (mistake !== undefined) throw new UsageError(`${path}: ${mistake}`)
  return { platform: checkedPieces(loaded.default), module }
}

/** What of the platform, and of the faults and actions in the configuration, no trial on these clusters will run. */
export async function untriedOf(
  { platform, module }: LoadedPlatform,
  clusters: readonly Clusters[],
): Promise<readonly string[]> {
  const own = [module, configFileOf('.')].filter((file) => file !== undefined)
  const calls = own.length === 0 ? [] : (await import('./unyielded/unyielded.ts')).unyieldedCalls(own)
  return [...unusedPieces(platform, clusters), ...calls]
}

/** Where a module awaits what never comes, Node would end this process without a word of it. */
function untilLoaded<T>(loading: Promise<T>): Promise<T> {
  const never = Promise.withResolvers<T>()
  const giveUp = (): void => never.reject(new Error('it awaits something that never comes'))
  process.once('beforeExit', giveUp)
  return Promise.race([loading, never.promise]).finally(() => process.off('beforeExit', giveUp))
}
