// The schedule's steps with what became of each, read from the history.

import type { Event, EventOf } from '../history/event.ts'
import { isFault } from '../schedule/kinds.ts'
import type { Step } from '../schedule/schedule.ts'
import { describeOperation, describeStep } from '../schedule/words.ts'
import { shortened } from './printable.ts'
import type { RunResult } from './result.ts'
import { StormEnd } from './storm-end.ts'
import { clock, spell } from './time-words.ts'

export interface StepOutcome {
  /** Counts from 1, as the history does. */
  readonly number: number
  readonly step: Step
  /** When and what, in words. */
  readonly words: string
  /** What, in words. */
  readonly operation: string
  readonly fault: boolean
  readonly applied?: EventOf<'step.applied'>
  readonly mended?: EventOf<'step.mended'>
  /** The storm ended before the fault's time was up, after so long. */
  readonly cutShortMs?: number
  readonly skipped?: EventOf<'step.skipped'>
  readonly answered?: EventOf<'operator.answered'>
  readonly witnessed: readonly EventOf<'step.witnessed'>[]
}

const LONGEST_WORDS = 300

/** What became of a step, with the evidence: `00:12.000 m1 is off; 00:15.000 m1 answers`. */
export function outcomeWords(outcome: StepOutcome): string {
  const { applied, mended, skipped, witnessed, answered } = outcome
  if (skipped) return `skipped: ${skipped.why}`
  if (!applied) return 'not reached'
  const seen = witnessed.map(
    ({ at, verdict, evidence }) => `${clock(at)} ${verdict === 'seen' ? '' : `${verdict}: `}${evidence}`,
  )
  const answer = answered ? [`${clock(answered.at)} ${answered.outcome}: ${answered.detail}`] : []
  const early = cutShortWords(outcome)
  const cut = mended && early !== undefined ? [`${clock(mended.at)} mended ${early}`] : []
  const all = [...seen.slice(0, 1), ...cut, ...seen.slice(1), ...answer]
  return shortened(all.length === 0 ? `${clock(applied.at)} applied` : all.join('; '), LONGEST_WORDS)
}

/** Undefined: it is no fault that was mended before its time. */
export const cutShortWords = ({ cutShortMs }: StepOutcome): string | undefined =>
  cutShortMs === undefined ? undefined : `after ${spell(cutShortMs)}: the storm ended first`

/** In an event of the platform's own, `step` means what its author likes. */
export const isOfStep = (event: Event): event is Extract<Event, { readonly step: number }> =>
  'step' in event && !('own' in event)

type Facts = Omit<StepOutcome, 'number' | 'step' | 'words' | 'operation' | 'fault'>

export function stepOutcomes(result: RunResult): readonly StepOutcome[] {
  const facts = new Map<number, Facts>()
  for (const event of result.events) {
    if (!isOfStep(event)) continue
    const before = facts.get(event.step) ?? { witnessed: [] }
    facts.set(event.step, withEvent(before, event))
  }
  const end = new StormEnd(result)
  return result.schedule.steps.map((step, index) => ({
    ...withEnd(facts.get(index + 1) ?? { witnessed: [] }, step, end),
    number: index + 1,
    step,
    words: describeStep(step),
    operation: describeOperation(step),
    fault: isFault(step),
  }))
}

function withEnd(facts: Facts, step: Step, end: StormEnd): Facts {
  if (facts.skipped) return { ...facts, skipped: end.explained(step, facts.skipped) }
  const cutShortMs = end.cutShort(step, facts.witnessed[0], facts.mended)
  return cutShortMs === undefined ? facts : { ...facts, cutShortMs }
}

function withEvent(
  before: Facts,
  event: EventOf<'step.applied' | 'step.mended' | 'step.skipped' | 'step.witnessed' | 'operator.answered'>,
): Facts {
  switch (event.kind) {
    case 'step.applied':
      return { ...before, applied: event }
    case 'step.mended':
      return { ...before, mended: event }
    case 'step.skipped':
      return { ...before, skipped: event }
    case 'operator.answered':
      return { ...before, answered: event }
    case 'step.witnessed':
      return { ...before, witnessed: [...before.witnessed, event] }
  }
}
