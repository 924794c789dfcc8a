// Claims a folder for one run: it can be written, no other run writes there, and what an earlier run left is removed. Files
// that no run wrote are left alone, and where they are in the way the run does not begin.

import { existsSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { UsageError } from './exit.ts'
import { makeFolder } from './make-folder.ts'
import { filesOfRunIn, FINDS, LOCK, OF_A_RUN } from './run-files.ts'
import { beside, reasonOf } from './replace-file.ts'
import { lockFile } from './run-lock.ts'

/** What a run of middling size leaves. */
const LEAST_ROOM = 1_000_000

/**
 * @param names the files that a run writes
 * @returns what gives the folder up
 * @throws UsageError
 */
export function claim(folder: string, names: readonly string[]): Disposable {
  const stranger = isOfRun(folder) ? undefined : names.find((name) => existsSync(join(folder, name)))
  if (stranger !== undefined) {
    throw new UsageError(`${join(folder, stranger)}: is there, and no run wrote it; expected another folder`)
  }
  const lock = writing(folder, () => {
    makeFolder(folder)
    return lockFile(join(folder, LOCK))
  })
  if (lock === undefined) throw new UsageError(`${folder}: another run writes there, expected another folder`)
  try {
    writing(folder, () => {
      tryRoom(join(folder, beside(names[0] ?? LOCK)))
      for (const name of new Set([...names, ...filesOfRunIn(folder)])) {
        for (const each of [name, beside(name)]) rmSync(join(folder, each), { force: true })
      }
      clearFinds(join(folder, FINDS))
    })
  } catch (error) {
    lock[Symbol.dispose]()
    throw error
  }
  return lock
}

/** Takes away the other finds of an earlier hunt, each in a folder of its own, and nothing that no run wrote. */
function clearFinds(finds: string): void {
  if (!existsSync(finds)) return
  for (const name of readdirSync(finds)) clearFind(join(finds, name))
}

/** Takes away one find of a hunt, and with the last one their folder. */
export function clearFind(find: string): void {
  if (!isOfRun(find)) return
  const names = [...OF_A_RUN].flatMap((name) => [name, beside(name)])
  for (const name of [...names, LOCK]) rmSync(join(find, name), { force: true })
  removeEmpty(find)
  removeEmpty(dirname(find))
}

const removeEmpty = (folder: string): void => {
  if (readdirSync(folder).length === 0) rmdirSync(folder)
}

/** @throws UsageError in place of what the file system says */
export function writing<T>(folder: string, write: () => T): T {
  try {
    return write()
  } catch (cause) {
    throw new UsageError(`${folder}: cannot be written (${reasonOf(cause)})`, { cause })
  }
}

function tryRoom(path: string): void {
  try {
    writeFileSync(path, Buffer.alloc(LEAST_ROOM))
  } finally {
    rmSync(path, { force: true })
  }
}

/** Runs of earlier versions have no lock: their history or their result says what it is. */
const isOfRun = (folder: string): boolean => existsSync(join(folder, LOCK)) || filesOfRunIn(folder).length > 0
