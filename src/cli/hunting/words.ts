// How far a hunt is, and whom it tries, in words.

import type { HuntTally } from '../../harness/hunt-tally.ts'
import type { RunResult } from '../../reporting/result.ts'
import { count } from '../../reporting/time-words.ts'

/** `2,000 schedules, 3.3 virtual days, in 1.7 s` */
export function describe({ runs, ms, virtualMs }: HuntTally): string {
  const days = virtualMs / 86_400_000
  const virtual = days >= 1 ? `${days.toFixed(1)} virtual days` : `${(virtualMs / 3_600_000).toFixed(1)} virtual hours`
  return `${count(runs, 'schedule')}, ${virtual}, in ${seconds(ms)}`
}

export const seconds = (ms: number): string => `${(ms / 1000).toFixed(ms < 10_000 ? 2 : 1)} s`

/** Hunts that were joined may have tried several, and the run that is shown is of one. Only the reference has no code to name. */
export function platformsOf({ platform, hunt }: RunResult): string {
  const named = (hunt?.shares ?? []).map(({ options }) => /^--platform (.*?) [0-9a-f]{12}(?: --|$)/.exec(options)?.[1])
  const names = new Set(named.map((name) => name ?? 'reference'))
  return names.size > 1 ? [...names].join(', ') : platform
}
