// One of several runs to stand for all.

import type { Schedule } from './schedule.ts'

/** The one with the fewest steps; the same in whatever order they come, as from the threads or shards of a hunt. */
export function shortestOf<T extends { readonly schedule: Schedule }>(runs: readonly (T | undefined)[]): T | undefined {
  return runs
    .filter((run) => run !== undefined)
    .toSorted(({ schedule: a }, { schedule: b }) => a.steps.length - b.steps.length || a.seed - b.seed || byText(a, b))
    .at(0)
}

function byText(a: Schedule, b: Schedule): number {
  const [one, other] = [JSON.stringify(a), JSON.stringify(b)]
  return Number(one > other) - Number(one < other)
}
