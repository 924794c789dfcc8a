// `seatrial run FILE`: one schedule, in the world of choice.

import { join } from 'node:path'
import type { Command } from 'commander'
import type { RunResult } from '../../reporting/result.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { withUnits } from '../../schedule/with-units.ts'
import { tuneForTrials } from '../../v8/flags.ts'
import { PlatformUnfit } from '../../worlds/platform-unfit.ts'
import { type ContainerFlags, refuseWithoutCompose } from '../containers/flags.ts'
import { doubtsAbout } from '../doubts.ts'
import { type ExitCode, UsageError } from '../exit.ts'
import { readSchedule } from '../files.ts'
import { Interrupt } from '../interrupt.ts'
import { notice } from '../notice.ts'
import { ownPromises } from '../own-promises.ts'
import { loadPlatform, untriedOf } from '../platforms.ts'
import { type RecordedRun, recordRun } from '../record-run.ts'
import { runAt } from '../run-files.ts'
import { serverLogLines } from '../server-logs.ts'
import { show } from '../show.ts'
import { refuseTypos } from '../slips.ts'
import { promiseLacking } from '../stored-head.ts'
import { otherPlatform } from '../stored-run.ts'
import { progress } from '../progress.ts'
import { warn } from '../terminal.ts'
import { WITH_FLEET } from '../topologies.ts'
import { warnOfUnexpected } from '../unexpected.ts'
import { readUnits } from '../units-folder.ts'
import type { WorldName } from '../worlds.ts'

export interface RunOptions extends ContainerFlags {
  readonly world: WorldName
  readonly seed?: number
  readonly platform?: string
  readonly out?: string
  readonly json?: boolean
  /** A folder of unit files. */
  readonly units?: string
}

export async function runCommand(file: string | undefined, options: RunOptions, command?: Command): Promise<ExitCode> {
  if (options.compose) return (await import('./run-containers.ts')).runContainersCommand(file, options, command)
  refuseWithoutCompose(options)
  if (file === undefined) throw new UsageError('expected a schedule, or --compose with services of your own')
  return runFile(file, options, { isStored: false })
}

/** @param isStored it is taken as it is, without a look for slips */
export async function runFile(
  file: string,
  options: RunOptions,
  { isStored }: { readonly isStored: boolean },
): Promise<ExitCode> {
  const read = await readSchedule(file)
  const schedule = options.units === undefined ? read : withUnits(read, readUnits(options.units))
  if (schedule === undefined) throw new UsageError(`${file}: no machine runs units, ${WITH_FLEET}`)
  const own = await ownPromises()
  if (!isStored) {
    refuseTypos(file, schedule, own)
    for (const doubt of doubtsAbout(read, schedule)) notice('mind', `${file}: ${doubt}`)
  }
  const seeded = options.seed === undefined ? schedule : { ...schedule, seed: options.seed }
  const lacking = promiseLacking(join(runAt(file), 'result.json'), own)
  const other = options.platform === undefined ? otherPlatform(file) : undefined
  const { result, written } = await runSchedule(seeded, file, options)
  const code = show(result, written, options.json === true)
  warnOfUnexpected(result)
  if (lacking !== undefined) notice('mind', lacking)
  if (other !== undefined) notice('mind', other)
  return code
}

/** Runs a schedule once, and keeps the run. @param called what to call it, where it has no name itself */
export async function runSchedule(
  schedule: Schedule,
  called: string,
  options: RunOptions,
  find: Pick<RunResult, 'origin'> = {},
): Promise<RecordedRun> {
  const { world, platform: platformPath, out } = options
  tuneForTrials()
  const platform = await loadPlatform(platformPath)
  for (const why of await untriedOf(platform, [schedule])) notice('untried', why)
  using interrupt = new Interrupt({ makesContainers: world === 'docker' })
  const line = progress(`running ${called} in ${world}`, options.json === true)
  const logs = new Map<string, readonly string[]>()
  try {
    const recorded = await recordRun({
      ...{ schedule, world, platform, platformPath, out, ...find },
      called: called.replace(/^.*[\\/]/, '').replace(/\.json$/, ''),
      signal: interrupt.signal,
      onProgress: (text) => line.say(text),
      onPrinted: (program, lines) => void logs.set(program, lines),
    })
    line.stop()
    for (const text of serverLogLines(logs, recorded.result.judgement.verdict)) warn(text)
    return recorded
  } catch (error) {
    // as in a hunt: the simulation has refused it before anything was started
    throw world === 'sim' && error instanceof PlatformUnfit ? new UsageError(error.message, { cause: error }) : error
  } finally {
    line.stop()
  }
}
