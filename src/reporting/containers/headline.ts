// What came of a run or a hunt on people's own containers, in one sentence.

import { brokenIn, faultsIn, suspectsOf } from '../../containers/trial/conductor.ts'
import { type ContainerResult, hasNoCheck, promisesOf, whyUndecided } from '../../containers/trial/result.ts'
import { faultWords } from '../../containers/trial/words.ts'
import { durationText } from '../../containers/trial/duration.ts'
import type { PromiseVerdict } from '../../containers/workload/judge.ts'
import { shortened } from '../printable.ts'
import { capital, count } from '../time-words.ts'

const LONGEST = 300

export function containerHeadline(result: ContainerResult): string {
  const { judgement } = result.trial
  switch (result.verdict) {
    case 'violated': {
      const [broken, ...others] = brokenIn(result.trial)
      const what = broken === undefined ? 'a promise breaks' : brokenWords(broken)
      return shortened(capital(`${whenWords(result, broken?.at)}${what}.`), LONGEST) + alsoWords(others)
    }
    case 'harness-fault':
      return `The trial says nothing about the services: ${shortened(judgement.unready ?? 'it failed', LONGEST)}.`
    case 'undecided':
      return `No grounds to say: ${shortened(whyUndecided(result.trial, result.hunt) ?? 'nothing was tried', LONGEST)}.`
    case 'holds': {
      const held = promisesOf(result).filter(({ verdict }) => verdict === 'held').length
      const faults = Object.values(result.hunt?.faults ?? {}).reduce((all, times) => all + times, 0)
      const { unchecked = 0 } = result.hunt ?? {}
      const but = unchecked === 0 ? '' : `; ${count(unchecked, 'run')} never came to the last check`
      const gone = (result.hunt?.gone ?? result.trial.gone ?? []).map((words) => `; ${words}`).join('')
      const through = result.hunt
        ? `${count(result.hunt.runs, 'run')} with ${count(faults, 'fault')}`
        : count(faultsIn(result.trial), 'fault')
      const unjudged = hasNoCheck(result) ? ', but no check has judged the services' : ''
      return `${count(held, 'promise holds', 'promises hold')}, through ${through}${unjudged}${but}${shortened(gone, LONGEST)}.`
    }
  }
}

const OF_A_PROGRAM = /^(?:exit|service): /

/** `finally_count ended with code 1: counted 4`, and of an assertion what it says. */
const brokenWords = ({ id, says, why = 'it broke' }: { id: string; says: string; why?: string }): string =>
  OF_A_PROGRAM.test(id) ? `${id.replace(OF_A_PROGRAM, '')} ${why}` : `"${says}" is broken: ${why}`

/** A service that stays away is judged last, and is often why the rest broke: so it is named, and the rest is counted. */
function alsoWords(others: readonly PromiseVerdict[]): string {
  const away = others.filter(({ id }) => id.startsWith('service: ')).map(brokenWords)
  const more = others.length - away.length
  const all = more === 0 ? away : [...away, `${count(more, 'more promise')} broke`]
  return all.length === 0 ? '' : shortened(` Also, ${all.join('; ')}.`, LONGEST)
}

const NO_CHECK =
  'only drivers were judged, and one that swallows errors ends well whatever happens: let an eventually_ or finally_ command check what is left'

function whenWords({ trial }: ContainerResult, brokenAt: number | undefined): string {
  const steps = suspectsOf(trial, brokenAt)
  const [only] = steps
  if (only === undefined) return 'without any fault, '
  if (steps.length > 1) return `with ${count(steps.length, 'fault')}, `
  return `when ${faultWords(only.fault)} for ${durationText(only.fault.forMs)}, `
}

/** How often the find came again; undefined: nothing was found by a hunt. */
export function againWords({ hunt, trial }: ContainerResult): string | undefined {
  const found = hunt?.found
  if (!found) return undefined
  const { seen, of, fromSteps, runs, run, smaller } = found
  const again =
    of === 1
      ? 'It was seen once, and there was no time to try again.'
      : `It showed in ${seen} of ${of} runs of this schedule.`
  const from = fromSteps > trial.schedule.steps.length ? ` from ${count(fromSteps, 'fault')}` : ''
  const outcome =
    smaller === false
      ? ` Nothing smaller came of ${count(runs, 'more run')}.`
      : ` Made small${from} in ${count(runs, 'run')}.`
  const small = runs === 0 ? '' : outcome
  return `${again} Found in run ${run} of the hunt.${small}`
}

/** What stands right below the verdict, since it may change what a reader makes of it. */
export const cautions = (result: ContainerResult): readonly string[] => [
  ...(hasNoCheck(result) ? [NO_CHECK] : []),
  ...restartWords(result),
  ...untriedWords(result),
]

function untriedWords({ hunt, verdict }: ContainerResult): readonly string[] {
  const missed = Object.entries(hunt?.untried ?? {}).map(([service, kinds]) => `${kinds.join(', ')} of ${service}`)
  if (verdict !== 'holds' || missed.length === 0) return []
  return [`the hunt ended before it had tried: ${shortened(missed.join('; '), LONGEST)}`]
}

/** A line for each service that has ended by itself: that breaks no promise, and nobody would know of it otherwise. */
function restartWords({ hunt, trial }: ContainerResult): readonly string[] {
  const isOfHunt = hunt !== undefined && hunt.found === undefined
  const within = isOfHunt ? ` in ${count(hunt.runs, 'run')}` : ''
  return Object.entries((isOfHunt ? hunt : trial).restarted ?? {}).map(
    ([service, times]) => `${service} ended by itself and was restarted ${count(times, 'time')}${within}`,
  )
}
