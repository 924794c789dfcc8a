// The bytes of a file, up to a limit. A pipe or a device does not say how long it is, and may have no end.

import { closeSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'

/** In bytes. A text longer than half a gigabyte is more than Node can hold in one piece. */
export const LONGEST_TEXT = 500_000_000

const CHUNK = 1 << 16

export class TooLong extends Error {
  /** @param size absent: nobody knows */
  constructor(most: number, size?: number) {
    const long = size === undefined ? `more than ${mega(most)}` : mega(size)
    super(`${long} long, expected at most ${mega(most)}`)
  }
}

const mega = (bytes: number): string => `${Math.ceil(bytes / 1_000_000).toLocaleString('en')} MB`

/** @throws TooLong, and what the file system throws */
export function bytesOf(file: string, most = LONGEST_TEXT): Buffer {
  const open = openSync(file, 'r')
  try {
    return sizeOf(open, most) > 0 ? readFileSync(open) : restOf(open, most)
  } finally {
    closeSync(open)
  }
}

/** What is left of an open file. @throws as `bytesOf` does */
export const restOf = (open: number, most = LONGEST_TEXT): Buffer =>
  Buffer.concat(Array.from(chunksOf(open, most), (chunk) => Buffer.from(chunk)))

/** The same piece by piece, each in the place of the one before. */
export function* chunksOf(open: number, most: number): Generator<Buffer> {
  sizeOf(open, most)
  const room = Buffer.alloc(CHUNK)
  for (let read = 0; ;) {
    const size = readSync(open, room)
    if (size === 0) return
    read += size
    if (read > most) throw new TooLong(most)
    yield room.subarray(0, size)
  }
}

/** 0: it does not say. */
function sizeOf(open: number, most: number): number {
  const stats = fstatSync(open)
  if (stats.size > most) throw new TooLong(most, stats.size)
  return stats.isFile() ? stats.size : 0
}
