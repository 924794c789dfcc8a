// The schedule in a run's directory invites an edit. The run is still what its history and its result say, so the edit is
// neither played with it nor written over without a word.

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { formatSchedule } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { statOf } from './read-text.ts'
import { aboutRunIn, valueOf } from './stored-fields.ts'
import { textOf, TextUnreadable } from './text.ts'

export const SCHEDULE = 'schedule.json'

/** The bytes of a directory's schedule, where it says something else than its run does. How it is laid out is of no account. */
export function editIn(folder: string): Buffer | undefined {
  const file = join(folder, SCHEDULE)
  const ran = aboutRunIn(folder)?.schedule
  if (ran === undefined || statOf(file)?.isFile() !== true) return undefined
  const bytes = readable(file)
  return !bytes?.length || says(bytes, ran) ? undefined : bytes // a full disk leaves an empty one
}

function readable(file: string): Buffer | undefined {
  try {
    return readFileSync(file)
  } catch {
    return undefined // the run does not need it
  }
}

function says(bytes: Buffer, schedule: unknown): boolean {
  try {
    return isDeepStrictEqual(valueOf(textOf(bytes)), schedule)
  } catch (error) {
    if (error instanceof TextUnreadable) return false
    throw error
  }
}

/** An edit beside the place that another run takes, under a name that nothing else has. */
export class KeptEdit {
  readonly path: string
  readonly #bytes: Buffer

  constructor(folder: string, bytes: Buffer) {
    const named = (number: number) => join(folder, `schedule.edited${number === 1 ? '' : `-${number}`}.json`)
    let number = 1
    while (existsSync(named(number))) number++
    this.path = named(number)
    this.#bytes = bytes
    writeFileSync(this.path, bytes, { flag: 'wx' })
  }

  drop(): void {
    rmSync(this.path)
  }

  /** Where the edit is what is played, the directory has it anyway. Returns whether that is so. */
  dropIf(played: Schedule): boolean {
    const isPlayed = says(this.#bytes, valueOf(formatSchedule(played)))
    if (isPlayed) this.drop()
    return isPlayed
  }
}
