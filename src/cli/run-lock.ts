// Who writes into a folder. The operating system keeps the lock and frees it when its holder dies, however it dies. Node
// has no call for that, but SQLite, which it brings, takes the right one on every system; nothing is stored in the file.

import { withoutWarning } from './experimental.ts'

/** SQLite's SQLITE_BUSY. */
const BUSY = 5

/**
 * Holds a file, which is made where there is none, until this is disposed of or the process ends.
 * @returns undefined where somebody else holds it
 */
export function lockFile(path: string): Disposable | undefined {
  const database = withoutWarning(() => {
    const sqlite = process.getBuiltinModule('node:sqlite')
    return new sqlite.DatabaseSync(path, { timeout: 0 })
  })
  try {
    // Without a journal on the disk: there is nothing to take back.
    database.exec('PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE')
  } catch (error) {
    database.close()
    if ((error as { readonly errcode?: unknown }).errcode === BUSY) return undefined
    throw error
  }
  return { [Symbol.dispose]: () => database.close() }
}
