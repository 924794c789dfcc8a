// What an invariant is: a promise, and a pure function of a history that says whether it was kept, and on how much it was
// judged. One file per promise; `index.ts` lists them. Each has a seeded bug that it must catch.

import type { Verdict, Violation } from './verdict.ts'
import type { View } from './history/view.ts'

export interface Invariant {
  readonly id: string
  /** The sentence that a report prints. */
  readonly promise: string
  readonly nature: 'safety' | 'liveness'
  /** What it looks at one by one, in the singular, such as `reboot`: reports count them. */
  readonly cases: string
  readonly judge: (view: View) => Counted
}

/** A verdict, as a judge gives it today: none holds without saying on how many cases. */
export type Counted =
  | Exclude<Verdict, { readonly kind: 'holds' }>
  | Required<Extract<Verdict, { readonly kind: 'holds' }>>

/** It holds on so many cases; on none, it had nothing to judge. */
export const held = (judged: number): Counted => ({ kind: 'holds', judged })

export const violated = (violation: Violation): Counted => ({ kind: 'violated', violation })

export const undecided = (why: string): Counted => ({ kind: 'undecided', why })

/**
 * Looks at one case after the other, up to the first that breaks the promise, and counts them.
 * @param cases those that the promise is about, and no others: a history without any has nothing to judge
 * @param broken how the case breaks it; undefined: it does not
 */
export function each<Case>(cases: Iterable<Case>, broken: (one: Case) => Violation | undefined): Counted {
  let judged = 0
  for (const one of cases) {
    judged++
    const violation = broken(one)
    if (violation) return violated(violation)
  }
  return held(judged)
}

/** Both must hold; the second is looked at only then. */
export function both(first: Counted, second: () => Counted): Counted {
  if (first.kind !== 'holds') return first
  const other = second()
  return other.kind === 'holds' ? held(first.judged + other.judged) : other
}

/** A judge that is made of several, of which each is asked only while all before it hold. */
export const allOf =
  (...parts: readonly ((view: View) => Counted)[]) =>
  (view: View): Counted =>
    parts.reduce((before, part) => both(before, () => part(view)), held(0))
