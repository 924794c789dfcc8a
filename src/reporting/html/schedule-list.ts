// The schedule as a numbered list, each step with what became of it; and the circled events, numbered as in the picture.

import type { VNode } from 'preact'
import { chosenSteps, gapWords, type Shown } from '../chosen-steps.ts'
import { describeEvent } from '../event-words.ts'
import { shortened } from '../printable.ts'
import type { RunResult } from '../result.ts'
import { settingWords } from '../setting-words.ts'
import { cutShortWords, type StepOutcome } from '../steps.ts'
import { clock, count } from '../time-words.ts'
import type { ReportedViolation } from '../violations.ts'
import { type Child, el } from './element.ts'
import { eventLink } from './event-link.ts'
import type { Held } from './history-data.ts'
import { word } from './judgement.ts'

const MOST_STEPS = 500
const MOST_EVENTS = 60
const LONGEST_WORDS = 400

export function scheduleSection(result: RunResult, about: string | undefined): VNode {
  const shown = chosenSteps(result, MOST_STEPS)
  return el(
    'section',
    {},
    el('h2', {}, 'Schedule'),
    about === undefined ? null : el('p', {}, about),
    ...settingWords(result).map((words) => el('p', {}, words)),
    shown.length === 0
      ? el('p', { class: 'muted' }, 'No steps.')
      : el('div', { class: 'panel' }, el('ol', { class: 'steps' }, ...shown.map(item))),
  )
}

const item = (step: Shown): VNode =>
  typeof step === 'number'
    ? el('li', { class: 'gap muted' }, gapWords(step))
    : el('li', { value: step.number }, step.words, el('div', { class: 'outcome' }, ...became(step)))

/** `applied 00:12.000 · seen: m1 is off · mended 00:15.000 · seen: m1 answers` */
function became(outcome: StepOutcome): readonly Child[] {
  const { applied, mended, skipped, witnessed, answered, fault } = outcome
  const early = cutShortWords(outcome)
  const parts: Child[][] = []
  if (skipped) parts.push([word('unmet', 'skipped'), ` ${clock(skipped.at)}: ${skipped.why}`])
  if (applied) parts.push([`applied ${clock(applied.at)}`])
  if (answered) parts.push([word(answered.outcome, answered.outcome), ` ${shortened(answered.detail, LONGEST_WORDS)}`])
  for (const { what, verdict, evidence } of witnessed) {
    if (what === 'begin') parts.push([word(verdict, verdict), ` ${shortened(evidence, LONGEST_WORDS)}`])
  }
  if (mended) parts.push([`mended ${clock(mended.at)}${early === undefined ? '' : `, ${early}`}`])
  else if (applied && fault) parts.push([word('unmet', 'not mended')])
  for (const { what, verdict, evidence } of witnessed) {
    if (what === 'end') parts.push([word(verdict, verdict), ` ${shortened(evidence, LONGEST_WORDS)}`])
  }
  if (parts.length === 0) parts.push([word('unmet', 'not reached')])
  return parts.flatMap((part, index) => (index === 0 ? part : [' · ', ...part]))
}

export function circledEvents(violation: ReportedViolation | undefined, held: Held): VNode | null {
  if (!violation) return null
  const shown = violation.events.slice(0, MOST_EVENTS)
  const more = violation.events.length - shown.length + violation.missing
  if (shown.length + more === 0) return null
  return el(
    'div',
    {},
    el('h3', {}, 'The events that break it'),
    el(
      'ol',
      { class: 'events' },
      ...shown.map((event, order) => {
        const index = violation.indexes[order] ?? 0
        return el(
          'li',
          {},
          eventLink(index, event.at, held),
          ` ${describeEvent(event)} `,
          el('span', { class: 'muted mono' }, event.id),
        )
      }),
    ),
    more > 0 ? el('p', { class: 'muted' }, `and ${count(more, 'more event')}`) : null,
  )
}
