// `seatrial replay PATH`: runs what was run before, from a file alone, and says whether the same came of it. In the
// simulation the same means the same history, to the byte.

import { basename, dirname, join } from 'node:path'
import { printableLine } from '../../reporting/printable.ts'
import { editIn, SCHEDULE } from '../edited-schedule.ts'
import { type ExitCode, UsageError } from '../exit.ts'
import { notice } from '../notice.ts'
import { inRun, RECORD, runAt, startsAs } from '../run-files.ts'
import { ownPromises } from '../own-promises.ts'
import { compare, editNotPlayed, uncompared, whyNotAgain } from '../replayed.ts'
import { statOf } from '../read-text.ts'
import { typed } from '../results.ts'
import { show } from '../show.ts'
import { findIn } from '../stored-fields.ts'
import { refuseWithoutItsPromises, restOfHunt } from '../stored-head.ts'
import { platformBeside, platformOf, readRun, runBeside } from '../stored-run.ts'
import { paint, print } from '../terminal.ts'
import { warnOfUnexpected } from '../unexpected.ts'
import { runFile, runSchedule, type RunOptions } from './run.ts'

export type ReplayOptions = Partial<RunOptions>

/** @param given a run's directory or a file in it, or a schedule */
export async function replayCommand(given: string, options: ReplayOptions): Promise<ExitCode> {
  const path = RECORD.has(basename(given)) ? given : runAt(given)
  const isDirectory = statOf(path)?.isDirectory() === true
  const stored = inRun(given, 'result.json')
  if (startsAs(stored, 'container-result')) {
    return (await import('./run-containers.ts')).replayContainers(stored, options)
  }
  const schedule = isDirectory ? join(path, SCHEDULE) : path
  // a result that is damaged is told of below
  if (startsAs(schedule, 'container-schedule') && !(isDirectory && statOf(stored))) {
    const why = 'there is no result to replay, and a schedule names neither compose files nor a workload'
    const command = `npx seatrial run --compose <file> --workload <folder> ${typed(schedule)}`
    throw new UsageError(`${given}: ${why}; to play it: ${command}`)
  }
  const isOfRun = basename(path) === SCHEDULE
  const isEdited = isOfRun && editIn(dirname(path)) !== undefined
  // a schedule that is not there has no edit, and is not taken for its run either
  const before = isOfRun && !isEdited && statOf(path) ? await runBeside(path) : await readRun(path)
  // whichever file of a run is named, its result says what broke
  const beside = RECORD.has(basename(path)) ? join(dirname(path), 'result.json') : stored
  refuseWithoutItsPromises(beside, await ownPromises())
  const about = before ?? platformBeside(path)
  const platform = options.platform ?? (about && (await platformOf(path, about)))
  const on = platform === undefined ? {} : { platform }
  const say = (words: string): void => print(`${paint.dim('replay')}   ${words}`)
  if (!before) {
    const code = await runFile(schedule, { world: 'sim', ...options, ...on }, { isStored: true })
    const words = printableLine(uncompared(schedule, isEdited ? 'edited' : about ? 'beside' : 'alone', platform))
    if (options.json === true) notice('mind', words)
    else say(words)
    return code
  }
  // a schedule is played in the simulation, wherever it lies
  const world = options.world ?? (isOfRun ? 'sim' : before.world)
  const [rest, find] = [restOfHunt(runAt(path)), findIn(beside)] // before the run, which may be written there
  const { result, written } = await runSchedule(before.schedule, before.id ?? path, { ...options, ...on, world }, find)
  const code = show(result, written, options.json === true)
  if (options.json === true) warnOfUnexpected(result)
  else say(compare(before, result, statOf(beside) !== undefined))
  // after the run: one that was written there has said where the edit is now
  const edited = editIn(runAt(path)) ? [printableLine(editNotPlayed(join(runAt(path), SCHEDULE)))] : []
  for (const line of [...edited, ...whyNotAgain(before, result, dirname(written.report))]) {
    notice('mind', line)
  }
  for (const line of rest) notice('hunt', line)
  return code
}
