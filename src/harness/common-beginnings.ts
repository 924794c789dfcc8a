// Schedules that are the same for every find, in the order in which shrinking tries them: all finds of a bug have the first that shows it
// in common, and so end in the same schedule.

import { fittingHardCases } from '../hard-cases/hard-cases.ts'
import type { Platform } from '../machine/platform.ts'
import type { Schedule } from '../schedule/schedule.ts'
import { drawn } from './draws.ts'
import { FEW_MACHINES } from './minimise/cluster.ts'
import type { Clusters } from './minimise/minimise.ts'
import { simplestFirst } from './minimise/order.ts'

/** None with times of its own: a program may have those of a pace written into it. */
const PACES = ['quick', 'realistic'] as const

/** What so many do not show is a rare bug. With units or updates a trial takes longer. */
const mostDrawn = ({ tuning }: Schedule): number => (tuning.fleet || tuning.updates ? 64 : 256)

/** Of five members a store can do without two, so that they may reboot at once. */
const SOME_MACHINES = 5

/**
 * A short hunt whose seed never changes; on small clusters after the hard cases, which are small already.
 * @param like they have units or updates only if this one has
 */
export function* commonBeginnings(
  like: Schedule,
  platform: Platform,
  clusters: Clusters,
): Generator<Schedule, void, void> {
  const [updates, fleet] = [like.tuning.updates ? 'always' : 'never', like.tuning.fleet ? 'always' : 'never'] as const
  const turns = platform.lockDaemon.keepsTurns === true
  if (clusters === 'small') {
    yield* simplestFirst(PACES.flatMap((pace) => fittingHardCases({ pace, updates, fleet, turns })))
  }
  const [least, most] = clusters === 'small' ? [1, FEW_MACHINES] : [FEW_MACHINES + 1, SOME_MACHINES]
  let left = mostDrawn(like)
  for (const schedule of drawn({ platform, pace: 'quick', updates, fleet }, 0)) {
    const { length } = schedule.topology.machines
    if (length < least || length > most) continue
    yield { ...schedule, seed: 0 }
    if (--left === 0) return
  }
}
