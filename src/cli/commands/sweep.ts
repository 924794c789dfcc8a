// `seatrial sweep`: removes what runs that died left behind in Docker. Every run does so at its start; this command is for when
// no other run follows, and also removes the images that runs keep for the next.

import { setTimeout as pause } from 'node:timers/promises'
import { EXIT, type ExitCode } from '../exit.ts'
import { print, warn } from '../terminal.ts'

/** How long a process that was left to sweep waits for an engine that is away. */
const PATIENCE_MS = 600_000
const LOOK_EVERY_MS = 250

/** @param options `after`: a process whose end is waited for, and then for the engine */
export async function sweepCommand({ after }: { readonly after?: number }): Promise<ExitCode> {
  const { findEngine } = await import('../../worlds/docker/engine/find-engine.ts')
  const { sweep, sweepImages } = await import('../../worlds/docker/cleanup/sweep.ts')
  const { retryFor } = await import('../../worlds/docker/engine/time-limits.ts')
  const { thisProcess } = await import('../../worlds/docker/cleanup/run-labels.ts')
  while (after !== undefined && thisProcess().startOf(after) !== undefined) await pause(LOOK_EVERY_MS)
  const sweepAll = async (): Promise<ExitCode> => {
    const engine = await findEngine()
    const { containers, networks, volumes, unsettled = [] } = await sweep(engine)
    for (const why of unsettled) warn(why)
    const kept = after === undefined ? await sweepImages(engine) : 0
    print(`removed ${containers} containers, ${networks} networks, ${volumes + kept} volumes`)
    return unsettled.length === 0 ? EXIT.holds : EXIT['harness-fault']
  }
  return after === undefined ? sweepAll() : retryFor(PATIENCE_MS, sweepAll)
}
