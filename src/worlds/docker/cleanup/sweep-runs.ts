// When leftovers in the engine are removed: those of a run at its end, and those of earlier processes that were killed before
// the first run of this one.

import { setTimeout as pause } from 'node:timers/promises'
import { oneLine, statusOf } from '../engine/errors.ts'
import type { Engine } from '../engine/find-engine.ts'
import { sweep, type Swept } from './sweep.ts'
import { retryFor, withTimeout } from '../engine/time-limits.ts'

/** How long an engine that is away is waited for, in milliseconds: it may just be starting again. */
const BACK_WITHIN_MS = 10_000

const ANSWER_WITHIN_MS = 1_500

const LOOK_EVERY_MS = 1_000

/** How often a sweep is begun that the engine breaks off by going away. */
const TRIES = 3

/** Done once per process: the sweep also removes whatever has this process's own number, and so would remove its later runs. */
let deadRunsSwept: Promise<Swept | void> | undefined

/** Runs of this process that could not be removed yet. */
const unswept = new Set<string>()

/**
 * Removes what earlier runs left behind. What fails is tried again by the next run.
 * @returns why containers of others that they had stopped do not run again
 */
export async function sweepLeftovers(engine: Engine): Promise<readonly string[]> {
  deadRunsSwept ??= sweep(engine).catch((error: unknown) => {
    // one that the engine does not give up, or that somebody else is removing, is in nobody's way
    if (statusOf(error) !== undefined)
      return process.emitWarning(`an earlier run has left something: ${oneLine(error)}`)
    deadRunsSwept = undefined
    throw error
  })
  const swept = await deadRunsSwept
  for (const runId of [...unswept]) {
    await sweep(engine, { runId })
    unswept.delete(runId)
  }
  return swept?.unsettled ?? []
}

/**
 * Removes what a run created, however long that takes an engine that is busy. Never throws, so that the run's result is not lost.
 * @param onLeft told why something was left
 */
export async function sweepRun(
  engine: Engine,
  runId: string,
  onLeft: (why: string) => void,
  backWithinMs = BACK_WITHIN_MS,
): Promise<void> {
  const answers = (): Promise<unknown> =>
    retryFor(backWithinMs, () => withTimeout(ANSWER_WITHIN_MS, engine.docker.ping()))
  try {
    for (let tries = 1; ; tries += 1) {
      await answers()
      const swept = sweep(engine, { runId })
      try {
        await Promise.race([swept, keepAsking(answers, swept)])
        return
      } catch (error) {
        if (tries === TRIES || statusOf(error) !== undefined) throw error // refused, not broken off
      }
    }
  } catch (error) {
    unswept.add(runId)
    onLeft(oneLine(error))
  }
}

/** While the work goes on. @throws when the engine has fallen silent: the work would wait for it for a minute */
async function keepAsking(answers: () => Promise<unknown>, work: Promise<unknown>): Promise<void> {
  let isDone = false
  const end = (): void => void (isDone = true)
  work.then(end, end)
  while (!isDone) {
    await answers()
    await pause(LOOK_EVERY_MS, undefined, { ref: false })
  }
}
