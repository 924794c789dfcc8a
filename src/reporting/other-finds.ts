// What else a hunt found, beside the run that a report shows.

import type { Find, RunResult } from './result.ts'
import { count } from './time-words.ts'

const MOST_FINDS = 50

export const otherFinds = ({ hunt }: RunResult): readonly Find[] =>
  (hunt?.finds ?? []).filter(({ folder }) => folder !== undefined).slice(0, MOST_FINDS)

/** `3 steps, seen in 12 schedules` */
export const findWords = ({ steps, times }: Find): string =>
  `${count(steps, 'step')}, seen in ${count(times, 'schedule')}`

/** `This hunt found 3 bugs, which may have one cause. The one that matters most is shown here.` */
export const findsWords = ({ hunt }: RunResult): string =>
  `This hunt found ${count(hunt?.finds?.length ?? 0, 'bug')}, which may have one cause. The one that matters most is shown here. The others:`
