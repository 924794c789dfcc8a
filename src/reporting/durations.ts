// How long a run took, by its cluster's clock and by ours. A hunt shows one of its runs, and only the hunt was timed.

import type { RunResult } from './result.ts'
import { count, spell } from './time-words.ts'

export interface Durations {
  /** Of the run that is shown, by the clock of its cluster. */
  readonly cluster: string
  /** By the clock on the wall, and of what: the run, or all of the hunt. Undefined: nobody measured, as when a history is judged. */
  readonly wall?: { readonly of: 'run' | 'hunt'; readonly ms: number }
}

export function durationsOf({ duration: { wallMs, virtualMs }, hunt }: RunResult): Durations {
  const cluster = spell(virtualMs)
  if (hunt) return { cluster, wall: { of: 'hunt', ms: hunt.ms } }
  return wallMs === 0 ? { cluster } : { cluster, wall: { of: 'run', ms: wallMs } }
}

/** `22 s of cluster time in 1.78 s`, or `22 s of cluster time, the hunt took 41 s`. */
export function durationWords(result: RunResult): string {
  const { cluster, wall } = durationsOf(result)
  const how =
    wall === undefined ? '' : wall.of === 'run' ? ` in ${spell(wall.ms)}` : `, the hunt took ${spell(wall.ms)}`
  return `${cluster} of cluster time${how}${result.hunt?.ended === 'interrupted' ? ' until it was interrupted' : ''}`
}

/** What a hunt did to make its find small. */
export const shrunkWords = ({ fromSteps, runs }: { readonly fromSteps: number; readonly runs: number }): string =>
  runs === 0 ? 'not shrunk' : `shrunk from ${count(fromSteps, 'step')} in ${count(runs, 'run')}`
