// Texts from files that people name: in one piece, or line by line where a file may be long.

import { closeSync, openSync, readFileSync, readSync, type Stats, statSync } from 'node:fs'
import { UsageError } from './exit.ts'
import { textOf, TextUnreadable } from './text.ts'

/** In bytes. A text longer than half a gigabyte is more than Node can hold in one piece. */
export const LONGEST_TEXT = 500_000_000
/** Of what is read line by line. */
export const LONGEST_HISTORY = 1_000_000_000

/** @throws UsageError where there is no such file, or it holds no text */
export function readText(file: string): string {
  return readWithBytes(file).text
}

/** The same, for whoever cares how it was saved: a pipe can be read only once. */
export function readWithBytes(file: string): { readonly text: string; readonly bytes: Buffer } {
  refuseLonger(file, LONGEST_TEXT)
  return reading(file, () => {
    const bytes = readFileSync(file)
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

function refuseLonger(file: string, most: number): void {
  const { size = 0 } = statOf(file) ?? {}
  const mega = (bytes: number): string => `${Math.ceil(bytes / 1_000_000).toLocaleString('en')} MB`
  if (size > most) throw new UsageError(`${file}: ${mega(size)} long, expected at most ${mega(most)}`)
}

const CHUNK = 1 << 16

/**
 * The lines of a text, and last what follows the last line end. UTF-8 is never in memory as a whole; any other file is left
 * to `readText`, which reads it or says what it is.
 * @throws UsageError as `readText` does
 */
export function* linesOf(file: string): Generator<string> {
  refuseLonger(file, LONGEST_HISTORY)
  const open = reading(file, () => openSync(file, 'r'))
  try {
    const decoder = new TextDecoder('utf-8', { fatal: true })
    const chunk = Buffer.alloc(CHUNK)
    let rest = ''
    for (let given = 0; ;) {
      const size = reading(file, () => readSync(open, chunk))
      if (size === 0) break
      const text = decoded(decoder, chunk.subarray(0, size))
      if (text === undefined) return yield* readText(file).split('\n').slice(given)
      const lines = (rest + text).split('\n')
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
    if (cause instanceof TextUnreadable) throw new UsageError(`${file}: ${cause.message}`, { cause })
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
