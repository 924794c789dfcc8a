// What the schedule asked for and the run did not come to: steps that were skipped, cut short or failed, releases that nobody
// was offered, reboot windows that never opened.

import { stepsToNowhere } from './nowhere.ts'
import { shortened } from './printable.ts'
import type { RunResult } from './result.ts'
import { cutShortWords, type StepOutcome, stepOutcomes } from './steps.ts'
import { StormEnd } from './storm-end.ts'
import { capital, count } from './time-words.ts'

const LONGEST = 160

/** A sentence for each kind; none: all that was asked for came to pass. */
export function leftOut(result: RunResult): readonly string[] {
  const steps = stepOutcomes(result)
  const told = stepsToNowhere(result)
  const answered = (outcome: 'fail' | 'unknown'): readonly StepOutcome[] =>
    steps.filter((step) => step.answered?.outcome === outcome && !told.has(step.number))
  const skipped = steps.filter(({ applied }) => applied === undefined)
  const cutShort = steps.filter(({ cutShortMs }) => cutShortMs !== undefined)
  const end = new StormEnd(result)
  const remedies = skipped.flatMap(({ step }) => end.remedy(step) ?? [])
  return [
    ...sentence('Never done', skipped, ({ skipped: why }) => why?.why ?? 'its time never came'),
    ...remedies.slice(0, 1),
    ...sentence('Cut short', cutShort, cutShortWords),
    ...sentence('Failed', answered('fail'), ({ answered: answer }) => answer?.detail),
    ...sentence('Not known to be done', answered('unknown'), ({ answered: answer }) => answer?.detail),
    ...neverOffered(result),
    ...(result.judgement.shutWindows ?? []).map((says) => shortened(`${capital(says)}.`, LONGEST)),
    ...(result.judgement.notKnown ?? []).map((says) => `${capital(says)}.`),
  ]
}

/** The first of them with the reason, and how many others there are. */
function sentence(
  what: string,
  steps: readonly StepOutcome[],
  why: (step: StepOutcome) => string | undefined,
): readonly string[] {
  const [first] = steps
  if (first === undefined) return []
  const others = steps.length > 1 ? `, and ${count(steps.length - 1, 'other step')}` : ''
  const reason = shortened((why(first) ?? '').replace(/\.$/, ''), LONGEST)
  return [`${what}: ${shortened(first.operation, LONGEST)} (${reason})${others}.`]
}

/** Releases that were published and offered to no machine, nor was a later one. */
function neverOffered({ schedule, events }: RunResult): readonly string[] {
  const published = schedule.steps.flatMap((step, index) =>
    step.do === 'publish' && isDone(events, index + 1) ? [step] : [],
  )
  const offered = new Set(
    events.flatMap((event) =>
      event.kind === 'rollout.granted' || (event.kind === 'update.checked' && event.result === 'update')
        ? [event.version]
        : [],
    ),
  )
  const last = published.findLastIndex(({ version }) => offered.has(version))
  const [first] = published.slice(last + 1)
  if (first === undefined) return []
  const followers = schedule.topology.machines.flatMap(({ id, channel }) => (channel === first.channel ? [id] : []))
  const why = followers.length === 0 ? `: no machine follows ${first.channel}` : ''
  return [`No machine was ever offered ${first.version}${why}.`]
}

const isDone = (events: RunResult['events'], number: number): boolean =>
  events.some((event) => event.kind === 'operator.answered' && event.step === number && event.outcome === 'ok')
