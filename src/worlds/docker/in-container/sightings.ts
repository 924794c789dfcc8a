// A machine or a server says on its standard output when it first hears of a revision of the store. That is no event: it only dates
// the store's writes (see observer/write-times.ts).

import { writeLine } from './stdout.ts'

export interface Sighting {
  readonly revision: number
  /** Unix time in milliseconds. */
  readonly unixMs: number
}

const LINE = /^store revision (\d+) seen at (\d+)$/

export const tellSighting = (revision: number): void => writeLine(`store revision ${revision} seen at ${Date.now()}`)

export function parseSighting(line: string): Sighting | undefined {
  const [, revision, unixMs] = LINE.exec(line) ?? []
  return revision === undefined ? undefined : { revision: Number(revision), unixMs: Number(unixMs) }
}
