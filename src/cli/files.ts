// Files that people name on the command line. What is wrong with one is said in one line: the file, the place, and what
// was expected.

import { dirname, join } from 'node:path'
import { type HistoryHeader, HistoryInvalid, type ReadHistory, readLines } from '../history/codec.ts'
import { parseResult, ResultInvalid } from '../reporting/result-codec.ts'
import type { RunResult } from '../reporting/result.ts'
import { fieldTwice } from '../runtime/json.ts'
import { parseSchedule, parseStoredSchedule, ScheduleInvalid } from '../schedule/codec.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { UsageError } from './exit.ts'
import { notice } from './notice.ts'
import { ownPromises } from './own-promises.ts'
import { linesOf, readText, statOf } from './read-text.ts'
import { reasonOf, replaceFile } from './replace-file.ts'
import { inRun, runAt } from './run-files.ts'
import { scheduleAt } from './scenarios.ts'
import { withFiles } from './schedule-files.ts'
import { holdsYaml, jsonOf } from './yaml.ts'

/** A schedule with the texts of the files that it names. */
export const readSchedule = async (file: string): Promise<Schedule> => withItsFiles(file, await readSetting(file))

/** The same of one that has been read: a pipe can be read only once. */
export const withItsFiles = (file: string, schedule: Schedule): Schedule =>
  parsed(file, () => withFiles(schedule, dirname(scheduleAt(file)), readText))

/** A schedule of which only the cluster is wanted: the files that its steps name need not be there. */
export const readSetting = (file: string): Promise<Schedule> =>
  readAs(scheduleAt(file), (text) => {
    if (holdsYaml(file, text)) return parseSchedule(jsonOf(text))
    const schedule = parseSchedule(text)
    const twice = fieldTwice(text)
    if (twice !== undefined) notice('left out', `${file}: ${twice}`)
    return schedule
  })

/** A history with the schedule in its header read too, in as little memory as possible. */
export const readHistory = (file: string): Promise<WithSchedule> => historyOf(file, { derivedIds: true })

/** As above, of a run that may have been killed. */
export const readPartialHistory = (file: string): Promise<WithSchedule> => historyOf(file, { partial: true })

/** What a history says first: of which run it is. */
export const readHeader = (file: string): HistoryHeader => {
  const [first = ''] = linesOf(file)
  return parsed(file, () => readLines([first], { partial: true })).header
}

type WithSchedule = ReadHistory & { readonly schedule: Schedule }

async function historyOf(file: string, how: Parameters<typeof readLines>[1]): Promise<WithSchedule> {
  await ownPromises()
  const history = parsed(file, () => readLines(linesOf(file), how))
  const schedule = parsed(`${file}, line 1, schedule`, () =>
    parseStoredSchedule(JSON.stringify(history.header.schedule)),
  )
  return { ...history, schedule }
}

/** @param path a run's directory, or the `result.json` in one */
export async function readResult(path: string): Promise<RunResult> {
  return readAs(inRun(path, 'result.json'), parseResult)
}

/** What a run that was killed left in its directory; undefined where it came to its end, or left nothing. */
export async function readKilled(path: string): Promise<WithSchedule | undefined> {
  const history = join(runAt(path), 'history.jsonl')
  if (statOf(inRun(path, 'result.json')) || !statOf(history)) return undefined
  return readPartialHistory(history)
}

async function readAs<T>(file: string, parse: (text: string) => T): Promise<T> {
  await ownPromises() // a schedule may name faults of one's own
  const text = readText(file)
  return parsed(file, () => parse(text))
}

/** @throws UsageError where it cannot be written */
export async function writeText(file: string, text: string): Promise<void> {
  await replaceFile(file, text).catch((cause: unknown) => {
    throw new UsageError(`${file}: cannot be written (${reasonOf(cause)})`, { cause })
  })
}

function parsed<T>(place: string, parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    if (error instanceof ScheduleInvalid || error instanceof HistoryInvalid || error instanceof ResultInvalid) {
      throw new UsageError(`${place}: ${error.message}`, { cause: error })
    }
    // of a file that the text names; what is wrong with the file itself has its name already
    if (error instanceof UsageError && !error.message.startsWith(`${place}: `)) {
      throw new UsageError(`${place}: ${error.message}`, { cause: error })
    }
    throw error
  }
}
