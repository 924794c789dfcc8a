// The schedule in the directory of a run on services invites an edit, as that of a cluster does: see ../edited-schedule.ts.

import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { FaultScheduleInvalid, parseFaultSchedule } from '../../containers/trial/codec.ts'
import { type Replayable, replayableOf } from '../../containers/trial/result.ts'
import type { FaultSchedule } from '../../containers/trial/schedule.ts'
import { SCHEDULE } from '../edited-schedule.ts'
import { readText, statOf } from '../read-text.ts'
import { typed } from '../results.ts'
import { startsAs } from '../run-files.ts'
import { textOf, TextUnreadable } from '../text.ts'
import { PROFILES } from './shell.ts'

/** The bytes of a directory's schedule, where it says something else than its run does. How it is laid out is of no account. */
export function editIn(folder: string): Buffer | undefined {
  const [file, result] = [join(folder, SCHEDULE), join(folder, 'result.json')]
  if (!startsAs(result, 'container-result') || statOf(file)?.isFile() !== true) return undefined
  try {
    const bytes = readFileSync(file)
    return bytes.length === 0 || says(bytes, replayableOf(readText(result)).schedule) ? undefined : bytes
  } catch {
    return undefined // one of the two cannot be read, and so there is nothing to compare
  }
}

export function says(bytes: Buffer, schedule: FaultSchedule): boolean {
  try {
    return isDeepStrictEqual(parseFaultSchedule(textOf(bytes)), schedule)
  } catch (error) {
    if (error instanceof TextUnreadable || error instanceof FaultScheduleInvalid) return false
    throw error
  }
}

/** @param typedIn the folder from which the paths of the run count */
export function editNotPlayed(
  folder: string,
  { compose, workload, profiles = [] }: Replayable,
  typedIn: string,
): string {
  const file = join(folder, SCHEDULE)
  const flags = [...compose.flatMap((path) => ['--compose', path]), '--workload', workload]
  const command = [
    ...(typedIn === process.cwd() ? [] : ['cd', typed(relative('.', typedIn)), '&&']),
    ...(profiles.length === 0 ? [] : [`${PROFILES}=${typed(profiles.join(','))}`]),
    ...['npx', 'seatrial', 'run', ...flags, relative(typedIn, file)].map(typed),
  ]
  return `${file}: differs from the schedule of the stored run, which is played; to play the file: ${command.join(' ')}`
}
