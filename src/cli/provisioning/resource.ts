// The text of a file of Butane or Ignition, which may be packed, or somewhere else.

import { posix } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { UsageError } from '../exit.ts'
import type { Config, Resource } from './config.ts'

export const isElsewhere = ({ source, local, remote }: Resource): boolean =>
  Boolean(local || remote || (source && !source.startsWith('data:')))

/** Undefined: it has none. */
export function textOf(path: string, { inline, source, compression, local, remote }: Resource): string | undefined {
  if (inline !== undefined || (source || local || remote) === undefined) return inline
  const [, base64, data] = /^data:[^,]*?(;base64)?,(.*)$/s.exec(source ?? '') ?? []
  if (data === undefined) return refuseElsewhere(path, local || source || 'another place')
  const bytes = (): Buffer => Buffer.from(decodeURIComponent(data), base64 === undefined ? 'utf8' : 'base64')
  return unpacked(path, bytes, compression === 'gzip')
}

export function refuseElsewhere(path: string, where: string): never {
  throw new UsageError(`${path} comes from ${where}: check that file, or what Butane makes of this one`)
}

export function unpacked(path: string, bytes: () => Buffer, isCompressed: boolean): string {
  try {
    return (isCompressed ? gunzipSync(bytes()) : bytes()).toString('utf8')
  } catch (cause) {
    throw new UsageError(`the text of ${path} cannot be unpacked`, { cause })
  }
}

const FOLDERS = ['zincati/config.d', 'flatcar', 'coreos', 'fleet', 'systemd/system/locksmithd.service.d'].map(
  (name) => `/etc/${name}/`,
)

/**
 * What is to be said of the folders that Butane copies, where they may have files that matter.
 * @throws UsageError where one is copied into a folder of the daemons
 */
export const treesLeftOut = ({ storage }: Config): readonly string[] =>
  storage.trees.flatMap(({ local = 'another place', path = '/' }) => {
    const into = posix.join('/', path, '/')
    if (into === '/etc/zincati/' || FOLDERS.includes(into)) refuseElsewhere(path, local)
    const isAbove = FOLDERS.some((folder) => folder.startsWith(into))
    return isAbove ? `storage.trees copies ${local} to ${path}` : []
  })
