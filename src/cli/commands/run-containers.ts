// `seatrial run --compose FILE [SCHEDULE]`: the services of a compose file on trial, once.

import { dirname, resolve } from 'node:path'
import type { Command } from 'commander'
import { namesOfCopies } from '../../containers/compose/project.ts'
import { faultScheduleOf, misfit, parseFaultSchedule } from '../../containers/trial/codec.ts'
import { runTrial } from '../../containers/trial/conductor.ts'
import type { EarlierRun } from '../../containers/trial/earlier.ts'
import { replayableOf, type Verdict } from '../../containers/trial/result.ts'
import type { FaultSchedule } from '../../containers/trial/schedule.ts'
import { unstarted } from '../../containers/trial/unstarted.ts'
import { faultWords } from '../../containers/trial/words.ts'
import { type ContainerFlags, refuseInReplay, refuseStrangers, type ReplayFlags } from '../containers/flags.ts'
import { conclude } from '../containers/results.ts'
import { ContainerDirectory } from '../containers/directory.ts'
import { editIn, editNotPlayed } from '../containers/edited.ts'
import { liveClock } from '../containers/live-clock.ts'
import { otherShell, refuseWithoutItsServices } from '../containers/replayed.ts'
import { openServices, ownVariables, projectOf, toldPlainly, triedServices } from '../containers/services.ts'
import type { ReadProject } from '../containers/shell.ts'
import { folderOfRun, inFolder } from '../containers/typed-in.ts'
import { EXIT, type ExitCode, UsageError } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
import { notice } from '../notice.ts'
import { readText } from '../read-text.ts'
import { runId } from '../results.ts'
import { progress } from '../progress.ts'
import { paint, print } from '../terminal.ts'
import { holdsYaml, jsonOf } from '../yaml.ts'

export interface RunContainersOptions extends ContainerFlags {
  readonly seed?: number
  readonly out?: string
  readonly json?: boolean
}

/** Without a schedule nothing is done to the services: what breaks then needs no fault. */
const CALM = { seatrial: 'container-schedule', version: 1 }

export async function runContainersCommand(
  file: string | undefined,
  options: RunContainersOptions,
  command: Command | undefined,
): Promise<ExitCode> {
  refuseStrangers(command)
  const schedule = file === undefined ? faultScheduleOf(CALM) : await toldPlainly(file, () => scheduleIn(file))
  const tried = triedServices(options)
  const read = await toldPlainly(undefined, () => projectOf(tried))
  // which of them still run is known only once they are started, but nobody should wait for images to hear of a slip
  const problem = misfit(schedule, read.project.services.flatMap(namesOfCopies))
  if (problem !== undefined) throw new UsageError(`${file}: ${problem}`)
  return EXIT[await play(schedule, read, options)]
}

function scheduleIn(file: string): FaultSchedule {
  const text = readText(file)
  return parseFaultSchedule(holdsYaml(file, text) ? jsonOf(text) : text)
}

/** @param file the result of a run or a hunt on services */
export async function replayContainers(file: string, options: RunContainersOptions & ReplayFlags): Promise<ExitCode> {
  refuseInReplay(options)
  const text = readText(file)
  const before = await toldPlainly(file, () => replayableOf(text))
  const { schedule, verdict, compose, workload, profiles } = before
  const typedIn = folderOfRun(file, text, before)
  const read = await toldPlainly(undefined, () => inFolder(typedIn, () => projectOf(before, profiles)))
  for (const line of otherShell(before, read.shell, ownVariables())) notice('mind', line)
  refuseWithoutItsServices(file, before, read.project)
  const folder = dirname(file)
  // one that is written there says where the edit is then
  const isWrittenThere = options.out !== undefined && resolve(options.out) === resolve(folder)
  if (!isWrittenThere && editIn(folder)) notice('mind', editNotPlayed(folder, before, typedIn))
  const is = await play(schedule, read, { ...options, compose, workload }, typedIn, before.earlier)
  const same = is === verdict ? `the same verdict as before (${is})` : `another verdict: was ${verdict}, is ${is}`
  if (options.json !== true) print(`${paint.dim('replay')}   ${same}`)
  return EXIT[is]
}

/** @param typedIn the folder in which the services are read and tried; what is written counts from this one */
async function play(
  drawn: FaultSchedule,
  { project, shell }: ReadProject,
  options: RunContainersOptions,
  typedIn = process.cwd(),
  earlier?: EarlierRun,
): Promise<Verdict> {
  const schedule = options.seed === undefined ? drawn : { ...drawn, seed: options.seed }
  const tried = triedServices(options)
  const there = <T>(work: () => Promise<T>): Promise<T> => toldPlainly(undefined, () => inFolder(typedIn, work))
  const startedAt = new Date()
  const id = runId({ startedAt, world: 'docker', called: schedule.name ?? 'services' })
  using directory = new ContainerDirectory(options.out ?? `reports/runs/${id}`, schedule)
  directory.keep(schedule)
  using interrupt = new Interrupt({ makesContainers: true })
  const json = options.json === true
  const line = progress('starting the services', json)
  try {
    const trial = await there(async () => {
      await using services = await openServices(project, tried, {
        say: (text) => line.say(text),
        signal: interrupt.signal,
      })
      return await runTrial(schedule, {
        start: services.start,
        clock: liveClock,
        earlier,
        signal: interrupt.signal,
        onEvent: (event) => {
          const fault = event.kind === 'fault.started' ? schedule.steps[event.step - 1]?.fault : undefined
          if (fault) line.say(faultWords(fault))
        },
      })
    }).catch(
      unstarted(schedule, (error) => {
        line.stop()
        directory.tellOf(error)
      }),
    )
    line.stop()
    return await conclude(trial, { ...tried, id, startedAt, typedIn, shell, json }, directory)
  } finally {
    line.stop()
  }
}
