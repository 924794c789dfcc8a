// Compose files that are in memory, for tests.

import { posix } from 'node:path'
import { type HostFiles, readProject } from './read.ts'

export type Files = Readonly<Record<string, string>>

/** Reads `/shop/compose.yaml` among these files. */
export function read(files: Files, variables: Readonly<Record<string, string>> = {}, ...more: readonly string[]) {
  const isFolder = (path: string) => Object.keys(files).some((name) => name.startsWith(`${path}/`))
  const host: HostFiles = {
    kindOf: (path) => (path in files ? 'file' : isFolder(path) ? 'folder' : undefined),
    read(path) {
      if (isFolder(path) || files[path]?.includes('\0')) throw new Error(`${path} is no text`)
      return files[path]
    },
    resolve: (...path) => posix.resolve(...path),
  }
  return readProject({ paths: ['/shop/compose.yaml', ...more], files: host, variables })
}

/** The one service of a file, of which these lines are. */
export const service = (lines: string, files: Files = {}, variables = {}) =>
  read({ '/shop/compose.yaml': `services:\n  web:\n    image: i\n${indented(lines)}`, ...files }, variables).services[0]

export const indented = (lines: string): string => lines.replaceAll(/^(?=.)/gm, '    ')
