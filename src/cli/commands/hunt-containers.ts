// `seatrial hunt --compose FILE`: draws what happens to the services of a compose file, until a promise breaks.

import type { Command } from 'commander'
import { durationIn } from '../../schedule/duration-text.ts'
import { huntContainers } from '../../containers/trial/hunt.ts'
import { type ContainerFlags, refuseStrangers } from '../containers/flags.ts'
import { conclude, runWords } from '../containers/results.ts'
import { ContainerDirectory } from '../containers/directory.ts'
import { liveClock } from '../containers/live-clock.ts'
import { openServices, projectOf, placeOf, toldPlainly, triedServices } from '../containers/services.ts'
import { EXIT, type ExitCode, explain, UsageError } from '../exit.ts'
import { Interrupt } from '../interrupt.ts'
import { runId } from '../results.ts'
import { progress } from '../progress.ts'
import { paint, print, warn } from '../terminal.ts'

export interface HuntContainersOptions extends ContainerFlags {
  readonly seed?: number
  readonly runs?: number
  readonly seconds?: number
  readonly out?: string
  readonly json?: boolean
}

const USUAL_SECONDS = 300
/** Has room for a fault that outlasts a time-out of half a minute. */
const LONG_RUN_MS = 45_000
const MOST_RUNS = 1_000_000

export async function huntContainersCommand(
  options: HuntContainersOptions,
  command: Command | undefined,
): Promise<ExitCode> {
  refuseStrangers(command)
  const lastsMs = durationIn(options.lasts ?? '15s')
  if (lastsMs === undefined || lastsMs < 1_000) {
    throw new UsageError(`--lasts: is ${JSON.stringify(options.lasts)}, expected 1s or more, such as 15s`)
  }
  const tried = triedServices(options)
  const { project, shell } = await toldPlainly(undefined, () => projectOf(tried))
  const seed = options.seed ?? Math.floor(Math.random() * 2 ** 31)
  const startedAt = new Date()
  const id = runId({ startedAt, world: 'docker', called: 'hunt-services' })
  using directory = new ContainerDirectory(options.out ?? `reports/runs/${id}`)
  using interrupt = new Interrupt({ makesContainers: true })
  const { signal } = interrupt
  const json = options.json === true
  if (!json) print(`${paint.dim('seed')}     ${seed}`)
  const line = progress('starting the services', json)
  try {
    const hunt = await toldPlainly(undefined, async () => {
      await using services = await openServices(project, tried, { say: (text) => line.say(text), signal })
      return await huntContainers({
        ...{ start: services.start, clock: liveClock, signal, seed, lastsMs },
        ...(options.lasts === undefined && { longMs: LONG_RUN_MS }),
        spared: [placeOf(tried.workload).service ?? []].flat(),
        budgetMs: (options.seconds ?? USUAL_SECONDS) * 1000,
        maxRuns: options.runs ?? MOST_RUNS,
        onRun: (run) => line.say(runWords(run)),
        onFind: ({ schedule }) => directory.keep(schedule),
        onUnstarted: (error) => {
          line.stop()
          directory.tellOf(error)
        },
        onFailure: (error) => warn(`${paint.yellow('not made smaller')} ${explain(error).text}`),
      })
    })
    line.stop()
    const trial = hunt.found?.trial ?? hunt.last
    if (trial === undefined) return EXIT.interrupted
    const verdict = await conclude(trial, { ...tried, id, startedAt, shell, seed, hunt, json }, directory)
    return signal.aborted ? EXIT.interrupted : EXIT[verdict]
  } finally {
    line.stop()
  }
}
