// Where seatrial.config.ts is. From a folder within its project a run would otherwise hold without the promises that it names.

import { existsSync, realpathSync, statSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { UsageError } from './exit.ts'

/** A source, and what a compiler may have put beside it. */
const ENDINGS = [
  ['ts', 'js'],
  ['mts', 'mjs'],
  ['cts', 'cjs'],
]

const WRITABLE_BY_ALL = 0o002

/**
 * The nearest, from this folder up to the root of its project. Undefined: there is none.
 * @throws UsageError where a folder has two
 */
export function configFileOf(folder: string): string | undefined {
  for (const each of [folder, ...foldersAbove(folder)]) {
    const [file, other] = ENDINGS.flatMap(
      (endings) => endings.map((ending) => join(each, `seatrial.config.${ending}`)).find(existsSync) ?? [],
    )
    if (other !== undefined) throw new UsageError(`${file} and ${other}: expected only one of them`)
    if (file !== undefined) return file
  }
  return undefined
}

/** Up to the nearest with a package.json or a repository. None outside of a project, or where anybody could have put the file. */
function foldersAbove(folder: string): readonly string[] {
  if (isGone(folder)) return []
  const above: string[] = []
  for (let here = resolve(folder); !['package.json', '.git'].some((name) => existsSync(join(here, name)));) {
    if (here === dirname(here)) return []
    here = dirname(here)
    above.push(here)
  }
  return above.filter((each) => !isShared(each)).map((each) => relative('.', each))
}

/** A command that needs no file there works in a folder that has been removed. */
function isGone(folder: string): boolean {
  try {
    realpathSync.native(folder)
    return false
  } catch {
    return true
  }
}

/** Windows has no such bit, and says it of every folder. */
const isShared = (folder: string): boolean =>
  process.platform !== 'win32' && (statSync(folder).mode & WRITABLE_BY_ALL) !== 0
