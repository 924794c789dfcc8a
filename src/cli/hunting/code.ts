// Code is known by what its files say: one path may have had another text a minute ago, and one file has many paths.

import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { registerHooks } from 'node:module'
import { fileURLToPath } from 'node:url'
import { statOf } from '../read-text.ts'

/** @returns what is loaded, and a hash of all files that were imported or required meanwhile */
export async function withCode<T>(load: () => Promise<T>): Promise<readonly [T, string]> {
  const files = new Set<string>()
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context)
      if (resolved.url.startsWith('file:')) files.add(fileURLToPath(resolved.url))
      return resolved
    },
  })
  const loaded = await load().finally(() => hooks.deregister())
  return [loaded, hashOfFiles([...files].filter((file) => statOf(file)?.isFile()))]
}

/** Empty: there are none. Where they lie and how their lines end is nobody's concern. */
export function hashOfFiles(paths: readonly string[]): string {
  if (paths.length === 0) return ''
  const texts = paths.map((path) => readFileSync(path, 'latin1'))
  const hashes = texts.map((text) => hashOf(text.replace(/^\xEF\xBB\xBF/, '').replaceAll('\r\n', '\n')))
  return hashOf(hashes.toSorted().join()).slice(0, 12)
}

const hashOf = (text: string): string => createHash('sha256').update(text, 'latin1').digest('hex')
