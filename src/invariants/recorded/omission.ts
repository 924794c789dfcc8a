// How it shows that a piece has left out an event: by another one, of the store or the world, that it cannot have missed.

import type { Event, FactKind } from '../../history/event.ts'
import { isCalm } from '../history/calm.ts'
import { heardBy } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'

export interface Omission {
  /** The event that shows that there was something to record. */
  readonly witness: Event
  /** What that was, as half a sentence. */
  readonly happened: string
}

/** Something that a piece has to record. */
export interface Duty {
  readonly piece: string
  /** Mostly the kind of an event. */
  readonly what: string
  /** The ids of the promises that would take what is not recorded for not done. None: the omission is told, and breaks nothing. */
  readonly misleads: readonly string[]
  readonly omitted: (view: View) => Omission | undefined
}

/** Whoever had caused the event or watched for it has heard of it: no answer was lost, and no daemon was started anew. */
export const wasNoticed = (view: View, { at }: Event): boolean =>
  heardBy(view, at) <= view.endedAt &&
  isCalm(view, at - view.tuning.callTimeoutMs, heardBy(view, at)) &&
  !eventsOf(view, 'machine.configured').some((each) => Math.abs(each.at - at) <= view.tuning.callTimeoutMs)

/** A single one may be lost with its answer, so only a kind that the whole history lacks counts as left out. */
export const everRecords = (kind: FactKind, duty: Omit<Duty, 'what'>): Duty => ({
  ...duty,
  what: kind,
  omitted: (view) => (view.byKind.has(kind) ? undefined : duty.omitted(view)),
})
