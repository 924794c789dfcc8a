// What the history of a find says of its steps: which of them never took place, and when the others did. So the same run can be
// written in other words, which other passes get further with.

import type { Event } from '../../history/event.ts'
import { ownTriggerOf } from '../../history/triggers.ts'
import { type Step, TRIGGER_EVENTS, type When } from '../../schedule/schedule.ts'
import { delayOf } from './order.ts'
import type { Search } from './search.ts'

/** Steps that came when the promise was broken already go all at once, with those that were skipped; or else these alone. */
export function dropIdle(search: Search): void {
  const { best, history, brokeAt } = search
  const skipped = history.flatMap((event) => (event.kind === 'step.skipped' ? [event.step] : []))
  const late = history.flatMap((event) => (event.kind === 'step.applied' && event.at > brokeAt ? [event.step] : []))
  ;[[...skipped, ...late], skipped].some((idle) =>
    search.try({ ...best, steps: best.steps.filter((_, index) => !idle.includes(index + 1)) }),
  )
}

/** A step that only brings about what another waits for can go, if all others keep the times at which they took place. */
export function dropCauses(search: Search): void {
  const { steps } = search.best
  if (steps.every(({ when }) => 'at' in when)) return
  const timed = steps.map((step) => ({ ...step, when: sameInstants(search, step)[0] ?? step.when }))
  timed.some((_, index) => search.trySteps(timed.toSpliced(index, 1)))
}

/** So many events before a step may be what it is about. */
const MOST_CAUSES = 3

/**
 * Other words for the instant of a step: its time, and the last events before it. A time stays right when the steps go that brought
 * an event about; an event stays right on another cluster and at another pace.
 */
export function sameInstants({ best, history }: Search, step: Step): readonly When[] {
  const number = best.steps.indexOf(step) + 1
  const from = history.findIndex((event) => event.kind === 'phase' && event.phase === 'storm')
  const until = history.findIndex((event) => event.kind === 'step.applied' && event.step === number)
  const [storm, applied] = [history[from], history[until]]
  if (storm === undefined || applied === undefined) return []
  const since = ({ at }: Event): number => Math.round(applied.at - at)
  const before = history.slice(from, until)
  const causes = TRIGGER_EVENTS.flatMap((on) => {
    const event = before.findLast(({ kind }) => kind === on)
    return event ? [{ on, plusMs: since(event) }] : []
  })
  const lastOfOwn = new Map(before.map((event) => [ownTriggerOf(event)?.on, event]))
  const own = [...lastOfOwn].flatMap(([on, event]) => (on === undefined ? [] : [{ on, plusMs: since(event) }]))
  // apart, so that a platform that records much does not crowd out the others
  return [{ at: since(storm) }, ...nearest(causes), ...nearest(own)]
}

const nearest = (causes: readonly When[]): readonly When[] =>
  causes.toSorted((one, other) => delayOf(one) - delayOf(other)).slice(0, MOST_CAUSES)

/**
 * A step may do no more than keep the run from ending before something falls due. Its reader would look for its part in the story, so
 * `wait` takes its place, or that of all steps from it on.
 */
export function onlyWaits(search: Search): void {
  const { best, history } = search
  const [from, until] = (['storm', 'judge'] as const).map((name) =>
    history.find((event) => event.kind === 'phase' && event.phase === name),
  )
  if (from === undefined || until === undefined) return
  const at = Math.min(1_000 * Math.ceil((until.at - from.at) / 1_000), best.tuning.stormMs - 1)
  const others = best.steps.flatMap((_, index) => [best.steps.slice(0, index), best.steps.toSpliced(index, 1)])
  others.some((steps) => search.try({ ...best, steps: [...steps, { when: { at }, do: 'wait' }] }))
}
