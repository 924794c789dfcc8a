// `seatrial run --compose FILE [SCHEDULE]`: the services of a compose file on trial, once.

import type { Command } from 'commander'
import { faultScheduleOf, parseFaultSchedule } from '../../containers/trial/codec.ts'
import { runTrial } from '../../containers/trial/conductor.ts'
import { replayableOf, type Verdict } from '../../containers/trial/result.ts'
import type { FaultSchedule } from '../../containers/trial/schedule.ts'
import { faultWords } from '../../containers/trial/words.ts'
import { type ContainerFlags, refuseStrangers } from '../containers/flags.ts'
import { conclude } from '../containers/results.ts'
import { ContainerDirectory } from '../containers/directory.ts'
import { liveClock } from '../containers/live-clock.ts'
import { openServices, projectOf, toldPlainly, triedServices } from '../containers/services.ts'
import { folderOfRun, inFolder } from '../containers/typed-in.ts'
import { EXIT, type ExitCode } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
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
  return EXIT[await play(schedule, options)]
}

function scheduleIn(file: string): FaultSchedule {
  const text = readText(file)
  return parseFaultSchedule(holdsYaml(file, text) ? jsonOf(text) : text)
}

/** @param file the result of a run or a hunt on services */
export async function replayContainers(file: string, options: RunContainersOptions): Promise<ExitCode> {
  const text = readText(file)
  const { schedule, verdict, ...tried } = await toldPlainly(file, () => replayableOf(text))
  const is = await play(schedule, { ...options, ...tried }, folderOfRun(file, text, tried))
  const same = is === verdict ? `the same verdict as before (${is})` : `another verdict: was ${verdict}, is ${is}`
  if (options.json !== true) print(`${paint.dim('replay')}   ${same}`)
  return EXIT[is]
}

/** @param typedIn the folder in which the services are read and tried; what is written counts from this one */
async function play(drawn: FaultSchedule, options: RunContainersOptions, typedIn = process.cwd()): Promise<Verdict> {
  const schedule = options.seed === undefined ? drawn : { ...drawn, seed: options.seed }
  const tried = triedServices(options)
  const there = <T>(work: () => Promise<T>): Promise<T> => toldPlainly(undefined, () => inFolder(typedIn, work))
  const project = await there(() => projectOf(tried))
  const startedAt = new Date()
  const id = runId({ startedAt, world: 'docker', called: schedule.name ?? 'services' })
  using directory = new ContainerDirectory(options.out ?? `reports/runs/${id}`)
  directory.keep(schedule)
  using interrupt = new Interrupt()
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
        signal: interrupt.signal,
        onEvent: (event) => {
          const fault = event.kind === 'fault.started' ? schedule.steps[event.step - 1]?.fault : undefined
          if (fault) line.say(faultWords(fault))
        },
      })
    })
    line.stop()
    return await conclude(trial, { ...tried, id, startedAt, typedIn, json }, directory)
  } finally {
    line.stop()
  }
}
