// Takes from a schedule all but its opening, so that the late changes (late-changes-arbitrary.ts) have the cluster to themselves. After a
// dozen other steps they mostly meet a machine that is down, a release that was stopped, or a fault that has hold of the same calls.

import { below, scattered } from './chance.ts'
import type { Schedule, Step } from './schedule.ts'

/** Of the storms that get late changes. */
const ONE_IN = 4

const MOST_UNITS = 4

/** What stays is the first units, and the first release on its way. A schedule with neither is as it was, and so are most others. */
export function onlyOpening(schedule: Schedule): Schedule {
  const { seed, steps } = schedule
  if (below(ONE_IN, scattered(seed), 188) !== 0) return schedule
  const timed = steps.filter(({ when }) => 'at' in when)
  const first = timed.find((step) => step.do === 'publish')?.version
  const isOfRelease = (step: Step): boolean =>
    step.do === 'add-channel' || ((step.do === 'publish' || step.do === 'promote') && step.version === first)
  const opening = [...timed.filter((step) => 'file' in step).slice(0, MOST_UNITS), ...timed.filter(isOfRelease)]
  return opening.length === 0 ? schedule : { ...schedule, steps: opening }
}
