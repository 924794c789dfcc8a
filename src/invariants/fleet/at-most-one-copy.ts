import { activeTwice } from './active-twice.ts'
import { containerLeftAsCopy } from './container-left.ts'
import { type Copy, copiesOf, endOf, groupedBy, pairsOf } from './copies.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { unitOf } from './registry-history.ts'
import { movesFrom } from '../history/stood-still.ts'
import type { View } from '../history/view.ts'

/**
 * fleet itself ran units twice while a machine was cut off (coreos/fleet #1289, #1690, #1361). A frozen machine runs nothing,
 * and cannot stop its units before it thaws: from then on it has `fenceMs` to stop those that it lost.
 */
export const atMostOneCopy: Invariant = {
  id: 'at-most-one-copy',
  promise: 'A unit that is not global runs on one machine at a time.',
  nature: 'safety',
  cases: 'unit',
  judge(view) {
    const singles = groupedBy(
      copiesOf(view).filter((copy) => !isGlobal(view, copy)),
      'unit',
    )
    for (const copies of singles.values()) {
      for (const [first, second] of pairsOf(copies)) {
        if (first.machine === second.machine) continue
        const until = Math.min(endOf(first), endOf(second), view.endedAt)
        const from = movesFrom(view, [first.machine, second.machine], second.up.at)
        if (from >= until) continue
        return violated({
          says: `${second.unit} ran on ${first.machine} (since ${clock(first.up.at)}) and on ${second.machine} (since ${clock(second.up.at)}) at once, until ${clock(until)}.`,
          at: second.up.at,
          events: [first.up.id, second.up.id],
        })
      }
    }
    const left = containerLeftAsCopy(view) ?? activeTwice(view)
    return left ? violated(left) : held(singles.size)
  },
}

/** By the file that this copy was started with: the unit's file may have changed since. */
const isGlobal = (view: View, { unit, up }: Copy): boolean => unitOf(view, unit, up.hash)?.requirements.global === true
