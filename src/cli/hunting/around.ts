// What `hunt --around` names: schedules, runs, and folders of either.

import { readdirSync, realpathSync } from 'node:fs'
import { basename, dirname, join, parse, resolve } from 'node:path'
import { printableLine } from '../../reporting/printable.ts'
import { count } from '../../reporting/time-words.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { UsageError } from '../exit.ts'
import { readSchedule } from '../files.ts'
import { notice } from '../notice.ts'
import { ownPromises } from '../own-promises.ts'
import { statOf } from '../read-text.ts'
import { reasonOf } from '../replace-file.ts'
import { filesOfRunIn, runAt, SCHEDULES, startsAs } from '../run-files.ts'
import { refuseTypos } from '../slips.ts'
import { refuseWithoutItsPromises } from '../stored-head.ts'
import { platformOf, readRun } from '../stored-run.ts'
import { isYaml } from '../yaml.ts'

export interface Around {
  /** Each once. */
  readonly schedules: readonly Schedule[]
  /** As `--platform` takes it; undefined: the reference. */
  readonly platform: string | undefined
}

/**
 * @param typed the platform that was asked for; undefined: that of the runs
 * @throws UsageError
 */
export async function readAround(paths: readonly string[], typed: string | undefined): Promise<Around> {
  const files = paths.flatMap((path) => {
    const found = schedulesAt(path)
    if (found.length === 0) throw new UsageError(`${path}: has no schedule, expected some, or the directory of a run`)
    return found
  })
  const own = await ownPromises()
  const schedules = new Map<string, Schedule>()
  for (const file of files) {
    const schedule = await readSchedule(file)
    refuseTypos(file, schedule, own)
    schedules.set(JSON.stringify(schedule), { ...schedule, name: schedule.name ?? nameOf(file) })
  }
  return { schedules: [...schedules.values()], platform: await platformOfAll(files, typed) }
}

/** By which somebody finds it among the others. */
const nameOf = (file: string): string =>
  (SCHEDULES.includes(basename(file)) ? basename(dirname(resolve(file))) : parse(file).name).slice(0, 200)

export const wordsOf = ({ schedules, platform }: Around): string =>
  `${count(schedules.length, 'schedule')}, on ${platform === undefined ? 'the reference' : printableLine(platform)}`

/** Of a run the schedule that was run and the one that was drawn, and those of its other finds. */
function schedulesAt(named: string, seen = new Set<string>()): readonly string[] {
  const path = SCHEDULES.some((name) => named.endsWith(name)) ? named : runAt(named)
  if (statOf(path)?.isDirectory() !== true) return [path]
  const place = realpathSync(path)
  if (seen.has(place)) return [] // links may lead round in circles
  seen.add(place)
  if (startsAs(join(path, 'result.json'), 'container-result')) {
    notice('left out', `${path}, which is a run of services`)
    return []
  }
  const isRun = filesOfRunIn(path).length > 0
  return namesIn(path).flatMap((name) => {
    const below = join(path, name)
    if (statOf(below)?.isDirectory() === true) return schedulesAt(below, seen)
    return (isRun ? SCHEDULES.includes(name) : /\.json$/i.test(name) || isYaml(name)) ? [below] : []
  })
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder)
      .filter((name) => !name.startsWith('.'))
      .toSorted()
  } catch (cause) {
    throw new UsageError(`${folder}: cannot be read (${reasonOf(cause)})`, { cause })
  }
}

/** On the reference a hunt around the bug of another platform would hold, and say nothing; so would one without the promise. */
async function platformOfAll(files: readonly string[], typed: string | undefined): Promise<string | undefined> {
  const folders = new Set(files.filter((file) => SCHEDULES.includes(basename(file))).map((file) => dirname(file)))
  const platforms = new Set<string | undefined>()
  const own = await ownPromises()
  for (const folder of folders) {
    refuseWithoutItsPromises(join(folder, 'result.json'), own)
    // read also where a platform was typed: one whose schedule is not whole is refused there
    const run = filesOfRunIn(folder).length > 0 ? await readRun(folder) : undefined
    if (run && typed === undefined) platforms.add(await platformOf(folder, run))
  }
  if (platforms.size > 1) throw new UsageError('--around: these ran on several platforms, expected --platform with one')
  return typed ?? [...platforms][0]
}
