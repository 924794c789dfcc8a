// The directory of a hunt is that of the run that it shows first. Its other finds are runs below it, each in a directory of its
// own: finds/2-locks-drain.

import { join } from 'node:path'
import { type Hunted, resultOfHunt } from '../reporting/hunted.ts'
import type { RunResult } from '../reporting/result.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { UsageError } from './exit.ts'
import { reasonOf } from './replace-file.ts'
import { replayIn } from './results.ts'
import { openDirectory, type Written } from './run-directory.ts'

/** A run's directory, and what is written there, once for each of its runs. */
type Directory = Pick<ReturnType<typeof openDirectory>, 'path' | 'write'>

const placed = (run: RunResult, path: string): RunResult => ({ ...run, replay: replayIn(path, run) })

/**
 * Writes all runs of a hunt, and says in each how to replay it from there.
 * @returns the run that is shown first, as it was written
 */
export async function writeHunt(
  directory: Directory,
  { hunt, runs }: Hunted,
): Promise<{ readonly result: RunResult; readonly written: Written }> {
  const shown = resultOfHunt({ hunt, runs })
  if (!shown) throw new RangeError('a hunt has no run to show')
  const result = placed(shown, directory.path)
  const written = await directory.write(result)
  const lost = new Map(written.lost)
  const unsaved = new Map<string, Schedule>()
  for (const [index, run] of runs.slice(1).entries()) {
    const folder = hunt.finds?.[index + 1]?.folder
    if (folder === undefined) continue
    const path = join(directory.path, folder)
    const files = await writeFind(path, { ...run, id: `${run.id}-${index + 2}` })
    for (const [name, why] of files) lost.set(join(folder, name), why)
    if (files.has('') || files.has('schedule.json')) unsaved.set(folder, run.schedule)
  }
  return { result, written: { ...written, lost, unsaved } }
}

/** Writes a run into a directory of its own. @returns what could not be written, with the reason; `''`: the directory itself */
export async function writeFind(path: string, run: RunResult): Promise<Written['lost']> {
  try {
    using directory = openDirectory(path, { startedAt: new Date(0), world: run.world, called: '' })
    return (await directory.write(placed(run, path))).lost
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return new Map([['', reasonOf(error.cause ?? error)]])
  }
}
