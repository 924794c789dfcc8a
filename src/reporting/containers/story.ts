// A run on people's own containers as rows to read: what was done to the services, and beside it what the commands said.

import { durationText } from '../../containers/trial/duration.ts'
import { beginOf, type TrialEvent } from '../../containers/trial/events.ts'
import type { Trial } from '../../containers/trial/conductor.ts'
import { faultWords } from '../../containers/trial/words.ts'
import { count } from '../time-words.ts'

export interface Row {
  /** In ms from when the faults may begin; below 0 before that. */
  readonly at: number
  /** To the services. */
  readonly done?: string
  readonly said?: string
  /** What was printed, or seen. */
  readonly detail?: string
  /** It breaks a promise. */
  readonly bad?: true
}

type CommandEnded = Extract<TrialEvent, { kind: 'command.ended' }>

/** What says nothing new is counted, in one row for all until something else happens. */
export function storyOf(trial: Trial): readonly Row[] {
  const zero = beginOf('storm', trial.events)
  const rows: Row[] = []
  const told = new Set<string>()
  let more: { readonly at: number; readonly words: string }[] = []
  const tellMore = (): void => {
    const [first] = more
    if (first) rows.push({ at: first.at - zero, said: countedWords(more.map(({ words }) => words)) })
    more = []
  }
  for (const event of trial.events) {
    const row = rowOf(event, trial)
    if (row === undefined) continue
    const { said = '', bad } = row
    if (event.kind === 'command.ended' && !bad) more.push({ at: event.at, words: said })
    else if (bad && told.has(said)) more.push({ at: event.at, words: `${said} again` })
    else {
      tellMore()
      rows.push({ at: event.at - zero, ...row })
      if (bad) told.add(said)
    }
  }
  tellMore()
  return rows
}

/** Whether an event by itself breaks a promise. */
export function isBad(event: TrialEvent): boolean {
  if (event.kind === 'command.ended') return event.code === undefined ? event.because === 'late' : event.code !== 0
  if (event.kind !== 'assertion') return false
  const { type, hit, condition } = event.assertion
  return hit && type === 'always' && !condition
}

function rowOf(event: TrialEvent, { schedule }: Trial): Omit<Row, 'at'> | undefined {
  switch (event.kind) {
    case 'phase':
      return event.phase === 'calm' ? { done: 'all is mended' } : undefined
    case 'command.started':
      return undefined
    case 'command.ended':
      return isBad(event)
        ? { said: `${event.command} ${howItEnded(event)}`, detail: event.output.trimEnd(), bad: true }
        : { said: `${event.command} ${event.code === 0 ? 'ended well' : 'was stopped'}` }
    case 'assertion':
      return isBad(event)
        ? { said: `"${event.assertion.message}" is not so`, ...detailsOf(event), bad: true }
        : undefined
    case 'service.down':
      return { said: `${event.service} is down: it ${event.how}`, detail: event.output, bad: true }
    case 'milestone':
      return { said: event.name }
    case 'fault.started':
    case 'fault.ended':
    case 'fault.refused': {
      const step = schedule.steps[event.step - 1]
      if (step === undefined) return undefined
      const words = faultWords(step.fault)
      if (event.kind === 'fault.refused') return { done: `could not be done: ${words}`, detail: event.why }
      const ended = event.kind === 'fault.ended'
      return { done: ended ? `over: ${words}` : `${words}, for ${durationText(step.fault.forMs)}`, detail: event.seen }
    }
  }
}

const detailsOf = ({ assertion: { details, location } }: Extract<TrialEvent, { kind: 'assertion' }>) => {
  const all = [location, details === undefined ? undefined : JSON.stringify(details)].filter(
    (each) => each !== undefined,
  )
  return all.length === 0 ? {} : { detail: all.join(' ') }
}

const howItEnded = ({ code }: CommandEnded): string =>
  code === undefined ? 'had not ended after the time that it may take' : `ended with code ${code}`

/** `parallel_driver_add ended well 12 times` */
const countedWords = (words: readonly string[]): string =>
  [...Map.groupBy(words, (each) => each)]
    .map(([each, all]) => (all.length === 1 ? each : `${each} ${count(all.length, 'time')}`))
    .join(', ')
