// Texts from files that people name: in one piece, or line by line where a file may be long.

import { closeSync, openSync, type Stats, statSync } from 'node:fs'
import { UsageError } from './exit.ts'
import { bytesOf, chunksOf, LONGEST_TEXT, restOf, TooLong } from './read-bytes.ts'
import { textOf, TextUnreadable } from './text.ts'

/** In bytes, of what is read line by line. */
export const LONGEST_HISTORY = 1_000_000_000

/** @throws UsageError where there is no such file, or it holds no text */
export function readText(file: string): string {
  return readWithBytes(file).text
}

/** The same, for whoever cares how it was saved: a pipe can be read only once. */
export function readWithBytes(file: string): { readonly text: string; readonly bytes: Buffer } {
  return reading(file, () => {
    const bytes = bytesOf(file)
    return { text: textOf(bytes), bytes }
  })
}

/** Undefined: nothing is there, or it cannot be reached. Whoever reads it is told which. */
export function statOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}

/**
 * The lines of a text, and last what follows the last line end. UTF-8 is never in memory as a whole; any other file is read
 * as `readText` does, or it is said what it is.
 * @throws UsageError as `readText` does
 */
export function* linesOf(file: string): Generator<string> {
  const open = reading(file, () => openSync(file, 'r'))
  try {
    const decoder = new TextDecoder('utf-8', { fatal: true })
    const chunks = chunksOf(open, LONGEST_HISTORY)
    let [rest, given, read] = ['', 0, 0]
    for (;;) {
      const { done, value: chunk } = reading(file, () => chunks.next())
      if (done === true) break
      const text = decoded(decoder, chunk)
      if (text === undefined) {
        if (statOf(file)?.isFile() === true) return yield* readText(file).split('\n').slice(given)
        // what was read of a pipe is gone
        if (read > 0) throw new UsageError(`${file}: not UTF-8: line ${given + 1}, or one after it`)
        return yield* reading(file, () => textOf(Buffer.concat([chunk, restOf(open)]))).split('\n')
      }
      read += chunk.length
      const lines = text.split('\n') // not with the rest: a long line would be looked through again and again
      if (rest.length + text.length > LONGEST_TEXT)
        throw new UsageError(`${file}: line ${given + 1}: ${new TooLong(LONGEST_TEXT).message}`)
      lines[0] = `${rest}${lines[0]}`
      rest = lines.pop() ?? ''
      given += lines.length
      yield* lines
    }
    yield rest
  } finally {
    closeSync(open)
  }
}

/** Undefined: it is no UTF-8. Neither is what has zeros, though it could be: UTF-16 looks like that. */
function decoded(decoder: TextDecoder, bytes: Uint8Array): string | undefined {
  try {
    return bytes.includes(0) ? undefined : decoder.decode(bytes, { stream: true })
  } catch {
    return undefined
  }
}

function reading<T>(file: string, read: () => T): T {
  try {
    return read()
  } catch (cause) {
    if (cause instanceof TextUnreadable || cause instanceof TooLong)
      throw new UsageError(`${file}: ${cause.message}`, { cause })
    const { code = String(cause) } = cause as NodeJS.ErrnoException
    throw new UsageError(`${file}: ${REASONS[code] ?? code}`, { cause })
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  ENOTDIR: 'there is no such file',
  EISDIR: 'is a directory',
  EACCES: 'you may not read it',
  ELOOP: 'its links lead round in circles',
}
