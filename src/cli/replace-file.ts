// Files that are whole or not there: a text is written beside its place, and takes it when all of it is on the disk.

import { realpathSync, statSync } from 'node:fs'
import { rename, rm, writeFile } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'

/** Where a file is while it is written. */
export const beside = (path: string): string => join(dirname(path), `.${basename(path)}.partial`)

/** Writes a file, in place of what is there. A pipe or a device is written to as it is, and a link keeps pointing there. */
export async function replaceFile(path: string, text: string | Iterable<string>): Promise<void> {
  const there = statSync(path, { throwIfNoEntry: false })
  if (there !== undefined && !there.isFile()) return writeFile(path, text)
  const place = there === undefined ? path : realpathSync(path)
  const partial = beside(place)
  try {
    await writeFile(partial, text)
    await rename(partial, place)
  } catch (error) {
    await rm(partial, { force: true })
    throw error
  }
}

/** Why a file could not be written, in a few words. */
export function reasonOf(error: unknown): string {
  const { code = '', message = String(error) } = error as Partial<NodeJS.ErrnoException>
  return REASONS[code] ?? message
}

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'it may not be written',
  EDQUOT: 'the disk quota is used up',
  EEXIST: 'a file of that name is in the way',
  EISDIR: 'is a directory',
  ENAMETOOLONG: 'its name is too long',
  ENOENT: 'there is no such folder',
  ENOSPC: 'the disk is full',
  ENOTDIR: 'part of its path is no folder',
  EROFS: 'the disk is read-only',
}
