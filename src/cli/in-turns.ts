// Long work that gives others their turn: signals, timers, the time-out of a test.

import { scheduler } from 'node:timers/promises'

/** @param onStep told of each step, once the others have had their turn; what it throws ends the work */
export async function inTurns<Step, End>(run: Generator<Step, End, void>, onStep?: (step: Step) => void): Promise<End> {
  for (;;) {
    const next = run.next()
    if (next.done) return next.value
    await scheduler.yield() // fake timers replace setImmediate, also that of Node's modules
    onStep?.(next.value)
  }
}
