// `seatrial replay PATH`: runs what was run before, from a file alone, and says whether the same came of it. In the
// simulation the same means the same history, to the byte.

import { basename, dirname, join } from 'node:path'
import type { ExitCode } from '../exit.ts'
import { RECORD, runAt, startsAs } from '../run-files.ts'
import { ownPromises } from '../own-promises.ts'
import { compare, whyNotAgain } from '../replayed.ts'
import { statOf } from '../read-text.ts'
import { show } from '../show.ts'
import { refuseWithoutItsPromises, restOfHunt } from '../stored-head.ts'
import { platformBeside, platformOf, readRun } from '../stored-run.ts'
import { paint, print, warn } from '../terminal.ts'
import { warnOfUnexpected } from '../unexpected.ts'
import { runFile, runSchedule, type RunOptions } from './run.ts'

export type ReplayOptions = Partial<RunOptions>

/** @param given a run's directory or a file in it, or a schedule */
export async function replayCommand(given: string, options: ReplayOptions): Promise<ExitCode> {
  const path = RECORD.has(basename(given)) ? given : runAt(given)
  const isDirectory = statOf(path)?.isDirectory() === true
  const stored = isDirectory ? join(path, 'result.json') : path
  if (startsAs(stored, 'container-result')) {
    return (await import('./run-containers.ts')).replayContainers(stored, options)
  }
  const before = await readRun(path)
  // whichever file of a run is named, its result says what broke
  const beside = RECORD.has(basename(path)) ? join(dirname(path), 'result.json') : stored
  refuseWithoutItsPromises(beside, await ownPromises())
  const about = before ?? (await platformBeside(path))
  const platform = options.platform ?? (about && (await platformOf(path, about)))
  const on = platform === undefined ? {} : { platform }
  if (!before) {
    const file = isDirectory ? join(path, 'schedule.json') : path
    return runFile(file, { world: 'sim', ...options, ...on }, { isStored: true })
  }
  const world = options.world ?? before.world
  const rest = restOfHunt(runAt(path)) // before the run, which may be written there
  const { result, written } = await runSchedule(before.schedule, before.id ?? path, { ...options, ...on, world })
  const code = show(result, written, options.json === true)
  if (options.json === true) warnOfUnexpected(result)
  else print(`${paint.dim('replay')}   ${compare(before, result, statOf(beside) !== undefined)}`)
  for (const line of whyNotAgain(before, result, dirname(written.report))) warn(`${paint.yellow('mind')}     ${line}`)
  for (const line of rest) warn(`${paint.yellow('hunt')}     ${line}`)
  return code
}
