// Schedules that are the same for every find, in the order in which shrinking tries them: all finds of a bug have the first that shows it
// in common, and so end in the same schedule.

import { fittingHardCases } from '../hard-cases/hard-cases.ts'
import type { Platform } from '../machine/platform.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { drawn } from './draws.ts'
import { FEW_MACHINES } from './minimise/cluster.ts'
import { simplestFirst } from './minimise/order.ts'

/** None with times of its own: a program may have those of a pace written into it. */
const PACES = ['quick', 'realistic'] as const

/** What so many do not show is a rare bug. With units or updates a trial takes longer. */
const mostDrawn = ({ tuning }: Schedule): number => (tuning.fleet || tuning.updates ? 64 : 256)

/**
 * The hard cases, which are small already; then a short hunt on small clusters, whose seed never changes.
 * @param like they have units or updates only if this one has
 */
export function* commonBeginnings(like: Schedule, platform: Platform): Generator<Schedule, void, void> {
  const [updates, fleet] = [like.tuning.updates ? 'always' : 'never', like.tuning.fleet ? 'always' : 'never'] as const
  const turns = platform.lockDaemon.keepsTurns === true
  yield* simplestFirst(PACES.flatMap((pace) => fittingHardCases({ pace, updates, fleet, turns })))
  let left = mostDrawn(like)
  for (const schedule of drawn({ platform, pace: 'quick', updates, fleet }, 0)) {
    if (schedule.topology.machines.length > FEW_MACHINES) continue
    yield { ...schedule, seed: 0 }
    if (--left === 0) return
  }
}
