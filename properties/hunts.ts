// Drives a hunt to its end, for tests: the budget is a number of runs, so that a slow machine tries no less.

import type { SeededBug } from '../platforms/seeded-bugs/seeded-bug.ts'
import { hunt, type HuntOptions, type HuntOutcome } from '../src/harness/hunt.ts'
import { simWorld } from '../src/worlds/sim/sim-world.ts'

type Budget = Omit<HuntOptions, 'world' | 'maxMs' | 'clock'>

/** The hunt within which a seeded bug is to be found. */
export function huntFor(
  { platform, caughtBy, pace, updates, fleet = 'never', withinRuns }: SeededBug,
  seed: number,
): Budget {
  return { platform, pace, updates, fleet, seed, maxRuns: withinRuns, invariant: caughtBy }
}

export function huntToTheEnd(options: Budget, clock = () => performance.now()): HuntOutcome {
  const run = hunt({ ...options, world: simWorld, maxMs: Infinity, clock })
  for (;;) {
    const next = run.next()
    if (next.done === true) return next.value
  }
}
