// Reads the hard cases that come with seatrial.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSchedule } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'

/** At the same place beside `src` and beside `dist`. */
const FOLDER = join(import.meta.dirname, '..', '..', 'hard-cases')

/** In the order of their names, which is the same on every machine. */
export const hardCaseFiles = (): readonly string[] =>
  readdirSync(FOLDER)
    .filter((name) => name.endsWith('.json'))
    .toSorted()
    .map((name) => join(FOLDER, name))

let read: readonly Schedule[] | undefined

export const allHardCases = (): readonly Schedule[] =>
  (read ??= hardCaseFiles().map((path) => parseSchedule(readFileSync(path, 'utf8'))))
