// What many rollouts say together.

import type { Arrival } from './arrivals.ts'

export interface GroupFigures {
  readonly group: string
  readonly machines: number
  /** From publication until half of the machines had the release, and all of them: the median, and what 95 of 100 rollouts keep. */
  readonly half: Spread
  readonly all: Spread
  /** The longest that a machine of the group waited for the others. */
  readonly wait: Spread
  /** How many had not begun to reboot when their first window was over. */
  readonly left: Spread
  readonly hasWindows: boolean
  /** The share of machines that have the release, at even steps of time. */
  readonly curve: readonly number[]
}

export interface Spread {
  readonly median: number
  readonly most: number
}

const CURVE = 40

/** When the last machine of all had the release. */
export const spanOf = (rollouts: readonly (readonly Arrival[])[]): number =>
  rollouts.flat().reduce((most, { afterMs = 0 }) => Math.max(most, afterMs), 0)

/**
 * @param rollouts the arrivals of each
 * @param spanMs how long the curves are
 */
export function figuresOf(rollouts: readonly (readonly Arrival[])[], spanMs: number): readonly GroupFigures[] {
  const groups = [...new Set(rollouts[0]?.map(({ group }) => group))]
  return groups.map((group) => {
    const each = rollouts.map((arrivals) => arrivals.filter((arrival) => arrival.group === group))
    const times = each.map((arrivals) => arrivals.map(({ afterMs = Infinity }) => afterMs).toSorted((a, b) => a - b))
    const machines = times[0]?.length ?? 0
    const all = times.flat()
    return {
      ...{ group, machines },
      half: spread(times.map((sorted) => sorted[Math.ceil(machines / 2) - 1] ?? 0)),
      all: spread(times.map((sorted) => sorted.at(-1) ?? 0)),
      wait: spread(each.map((arrivals) => Math.max(...arrivals.map(({ waitedMs }) => waitedMs)))),
      left: spread(each.map((arrivals) => arrivals.filter(({ missedWindow }) => missedWindow).length)),
      hasWindows: each.some((arrivals) => arrivals.some(({ hasWindow }) => hasWindow)),
      curve: Array.from({ length: CURVE }, (_, step) => {
        const until = ((step + 1) / CURVE) * spanMs
        return all.filter((after) => after <= until).length / Math.max(1, all.length)
      }),
    }
  })
}

function spread(values: readonly number[]): Spread {
  const sorted = values.toSorted((a, b) => a - b)
  const at = (share: number): number => sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? 0
  return { median: at(0.5), most: at(0.95) }
}
