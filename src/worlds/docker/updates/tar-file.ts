// A tar archive in memory. Nothing but names and contents goes in: no times, no owners, so that the same files are the same
// bytes on any host.

import { Header } from 'tar'

export interface TarEntry {
  /** With forward slashes; a folder's ends with one. */
  readonly path: string
  readonly content: Buffer
  /** By default 644, and root's. */
  readonly mode?: number
  readonly uid?: number
  readonly gid?: number
}

const BLOCK = 512

/** The entries in their order, without the archive's end: archives can be put together. @throws when a path is too long */
export function tarEntries(files: readonly TarEntry[]): Buffer {
  return Buffer.concat(files.flatMap((file) => [head(file), file.content, padding(file.content)]))
}

/** What ends an archive: two empty blocks. */
export const TAR_END = Buffer.alloc(2 * BLOCK)

function head({ path, content, mode = 0o644, uid = 0, gid = 0 }: TarEntry): Buffer {
  const block = Buffer.alloc(BLOCK)
  const type = path.endsWith('/') ? 'Directory' : 'File'
  const header = new Header({ path, size: content.length, type, mode, uid, gid, mtime: new Date(0) })
  if (header.encode(block, 0)) throw new Error(`the path ${path} is too long for a tar archive`)
  return block
}

const padding = ({ length }: Buffer): Buffer => Buffer.alloc((BLOCK - (length % BLOCK)) % BLOCK)
