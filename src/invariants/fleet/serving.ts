// When units were there for those who use them: from when a copy answers until it is silent or ends. Where nothing is known to
// answer, neither the unit nor another instance of its template, a copy is there for as long as it runs.

import { kindOfUnit } from '../../fleet/unit-file/names.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { copiesOf, endOf, processOf } from './copies.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import type { View } from '../history/view.ts'

export interface Serving {
  readonly unit: string
  readonly machine: MachineId
  /** Of the file that it ran from. */
  readonly hash: string
  /** When its process began. */
  readonly up: number
  readonly from: number
  /** Infinity: to the end of the history. */
  readonly until: number
}

type Word = EventOf<'unit.answers' | 'unit.silent'>

/**
 * In the order in which they began.
 * @param matters which units: a long history has many copies, and each judge asks for few of them
 */
export function servingOf(view: View, matters: (unit: string) => boolean): readonly Serving[] {
  const words = Map.groupBy(eventsAmong(view, 'unit.answers', 'unit.silent'), processOf)
  const spans = copiesOf(view).flatMap((copy) => {
    const { unit, machine, up } = copy
    if (!matters(unit)) return []
    const until = endOf(copy)
    if (!canAnswer(view, unit)) return [{ unit, machine, hash: up.hash, up: up.at, from: up.at, until }]
    return answering(words.get(processOf(up)) ?? [], until).map((span) => ({
      unit,
      machine,
      hash: up.hash,
      up: up.at,
      ...span,
    }))
  })
  return spans.toSorted((a, b) => a.from - b.from)
}

/** By unit, of those that can answer. */
export const answeringOf = memoised((view) =>
  Map.groupBy(
    servingOf(view, (unit) => canAnswer(view, unit)),
    ({ unit }) => unit,
  ),
)

/** Whether the unit, or another instance of its template, has answered at all. */
export const canAnswer = (view: View, unit: string): boolean => answerers(view).has(kindOfUnit(unit))

const answerers = memoised(
  (view): ReadonlySet<string> => new Set(eventsOf(view, 'unit.answers').map(({ unit }) => kindOfUnit(unit))),
)

function answering(words: readonly Word[], end: number): readonly Pick<Serving, 'from' | 'until'>[] {
  const spans: Pick<Serving, 'from' | 'until'>[] = []
  let from: number | undefined
  for (const { kind, at } of words) {
    if (kind === 'unit.answers') from ??= at
    else if (from !== undefined) {
      spans.push({ from, until: at })
      from = undefined
    }
  }
  return from === undefined ? spans : [...spans, { from, until: end }]
}
