// What a hunt says on the terminal once it is over.

import type { HuntOutcome } from '../../harness/hunt.ts'
import type { Covered, HuntTally } from '../../harness/hunt-tally.ts'
import type { OwnPromises } from '../../harness/judge.ts'
import { hadNoCase, untriedKinds } from '../../harness/own/untried.ts'
import { goals } from '../../invariants/goals.ts'
import { invariants } from '../../invariants/index.ts'
import { printableLine } from '../../reporting/printable.ts'
import type { HuntEnd, RunResult } from '../../reporting/result.ts'
import { count } from '../../reporting/time-words.ts'
import { addedKinds } from '../../schedule/own-kinds.ts'
import { UNDECIDED } from '../run-files.ts'
import { render } from '../show.ts'
import { paint, print } from '../terminal.ts'
import type { HuntJob } from './thread.ts'
import { cutShortOf } from './unanswered.ts'
import { describe, platformsOf, seconds } from './words.ts'

/** A tally has only the ids of promises. These say what their cases are called. */
interface Worded {
  readonly invariants?: readonly { readonly id: string; readonly cases?: string }[]
}

export function printHunt(
  outcome: HuntOutcome,
  result: RunResult,
  ended: HuntEnd,
  job: HuntJob,
  own: OwnPromises,
): void {
  const { tally } = outcome
  const { quiet, invariant: sought = 'a promise' } = job
  const isJudged = job.invariant === undefined || (tally.judged[job.invariant] ?? 0) > 0
  switch (outcome.kind) {
    case 'held':
      // none says anything, or each has broken a promise, though not the one that was looked for
      if (result.judgement.verdict !== 'holds') print(render(result, 'terminal').trimEnd())
      printHeld(result, tally, own)
      if (outcome.doubt !== undefined) printCaveat(outcome.doubt)
      if (tally.covered && tally.covered.steps > 0 && isJudged)
        print(`${paint.dim('whole')}    ${coverage(tally.covered, sought)}`)
      break
    case 'found': {
      const { run = 0, invariant = '', shrunk = { fromSteps: 0, runs: 0, ms: 0 }, flaky } = result.origin ?? {}
      const steps = `${shrunk.fromSteps} steps to ${result.schedule.steps.length}`
      const after = quiet === undefined ? `, after ${seconds(tally.ms)}` : ''
      const how = flaky ? 'flaky' : `shrunk from ${steps} in ${shrunk.runs} runs, ${seconds(shrunk.ms)}`
      print(`${paint.red('found')}    ${invariant}, in run ${run}${after}; ${how}`)
      print(render(result, 'terminal').trimEnd())
      if (quiet !== undefined) print(`${paint.dim('hunted')}   ${describe(tally)}`)
      break
    }
    case 'harness-fault':
      print(`${paint.magenta('harness fault')} in run ${outcome.run}: this says nothing about the subject`)
      print(render(result, 'terminal').trimEnd())
  }
  if (ended === 'quiet') print(`${paint.dim('ended')}    ${whyQuiet(quiet)}`)
  const asked = cutShortOf(job, ended, tally)
  if (asked !== undefined) printCutShort(asked)
  if (ended === 'harness-fault' && outcome.kind === 'found') {
    print(`${paint.magenta('ended')}    the harness failed in the run after these`)
  }
}

const printCaveat = (says: string): void => print(`${paint.yellow('mind')}     ${printableLine(says)}`)

/** @param where the hunt lies, if there are several */
export function printCutShort(asked: number, where?: string): void {
  const which = where === undefined ? '' : `${printableLine(where)}: `
  print(
    `${paint.yellow('ended')}    ${which}its time was up before ${count(asked, 'schedule')}: --seconds gives it more`,
  )
}

/** The same of several hunts that were joined. */
export function printJoined(result: RunResult, hunts: number, worded: Worded): void {
  const { hunt, judgement } = result
  if (!hunt) return
  const tally = { ...hunt, judged: hunt.judged ?? {}, waiting: hunt.waiting ?? 0 }
  print(`${paint.dim('joined')}   ${count(hunts, 'hunt')}`)
  for (const what of hunt.missing ?? []) print(`${paint.red('missing')}  ${printableLine(what)}`)
  if (judgement.verdict === 'holds') {
    printHeld(result, tally, worded)
    for (const says of hunt.caveats ?? []) printCaveat(says)
    return
  }
  print(render(result, 'terminal').trimEnd())
  print(`${paint.dim('hunted')}   ${describe(tally)}`)
}

const coverage = ({ steps, situations }: Covered, sought: string): string =>
  `no schedule of up to ${count(steps, 'step')} breaks ${sought}, in ${count(situations, 'situation')} of the cluster`

const whyQuiet = (quiet: HuntJob['quiet']): string =>
  typeof quiet === 'object'
    ? `${count(quiet.patience, 'schedule')} in a row showed nothing new`
    : 'as many schedules again showed no other bug; --all hunts on until its time is up'

/** By `--without`, of all hunts that were joined. */
const isLeftOut = (kind: string, { hunt }: RunResult): boolean =>
  hunt?.shares?.every(({ options }) => /--without (\S+)/.exec(options)?.[1]?.split(',').includes(kind)) ?? false

/** Of kinds that no config here has, a tally does not tell whether they are faults or actions. */
function unknownInVain({ runs, steps, inVain = {} }: HuntTally): readonly string[] {
  const { faults = [], actions = [] } = addedKinds()
  const known = new Set([...faults, ...actions].map((kind) => kind.do))
  return Object.entries(inVain)
    .filter(([kind, times]) => !known.has(kind) && times >= (steps[kind] ?? 0))
    .map(([kind, times]) => `no step "${kind}" was seen to take effect in ${count(runs, 'schedule')}: ${times} applied`)
}

/** Ours in their order, then all others that were counted: the config of this folder may be another than the hunts', or none. */
const idsOf = (ours: readonly { readonly id: string }[], counted: object): readonly string[] => [
  ...new Set([...ours.map(({ id }) => id), ...Object.keys(counted)]),
]

/** Ids come from a file. */
const listed = (each: readonly string[]): string => printableLine(each.join(', '))

function printHeld(result: RunResult, tally: HuntTally, worded: Worded): void {
  const { judgement, hunt } = result
  const { except = [] } = judgement
  const promises = idsOf(invariants, tally.judged).filter((id) => !except.includes(id))
  const situations = idsOf(goals, tally.goals)
  const words = [...invariants, ...judgement.invariants, ...(worded.invariants ?? [])]
  const casesOf = (id: string): string => words.find((each) => each.id === id && each.cases)?.cases ?? 'case'
  const word = judgement.verdict === 'holds' ? `${paint.green('held')}  ` : paint.dim('hunted')
  const until = hunt?.ended === 'interrupted' ? ', until it was interrupted' : ''
  print(`${word}   ${describe(tally)}${until}`)
  print(`${paint.dim('platform')} ${printableLine(platformsOf(result))}`)
  const steps = Object.entries(tally.steps).toSorted(([, a], [, b]) => b - a)
  print(`${paint.dim('tried')}    ${steps.map(([kind, times]) => `${times} × ${kind}`).join(', ')}`)
  const broken = Object.entries(tally.broken ?? {}).map(([id, runs]) => `${id} (${count(runs, 'schedule')})`)
  if (broken.length > 0) print(`${paint.red('broken')}   ${listed(broken)}: a hunt without --invariant shows how`)
  const unbroken = promises.filter((id) => tally.broken?.[id] === undefined)
  const kept = unbroken.filter((id) => (tally.judged[id] ?? 0) > 0)
  const untried = unbroken.filter((id) => (tally.judged[id] ?? 0) === 0)
  print(`${paint.dim('kept')}     ${listed(kept.map((id) => `${id} (${count(tally.judged[id] ?? 0, casesOf(id))})`))}`)
  if (except.length > 0) print(`${paint.yellow('except')}   ${listed(except)}`)
  const { builtIn, own = [] } = Object.groupBy(untried, (id) =>
    invariants.some((each) => each.id === id) ? 'builtIn' : 'own',
  )
  if (builtIn) print(`${paint.yellow('untried')}  ${listed(builtIn)}`)
  for (const says of [
    ...own.map((id) => hadNoCase(id, tally.runs)),
    ...untriedKinds(tally, addedKinds(), (kind) => !isLeftOut(kind, result)),
    ...unknownInVain(tally),
  ])
    print(`${paint.yellow('untried')}  ${printableLine(says)}`)
  const met = situations.filter((id) => (tally.goals[id] ?? 0) > 0)
  const missed = situations.filter((id) => (tally.goals[id] ?? 0) === 0)
  print(`${paint.dim('met')}      ${listed(met.map((id) => `${id} (${tally.goals[id]})`))}`)
  if (missed.length > 0) print(`${paint.yellow('not met')}  ${listed(missed)}`)
  const { undecided, waiting, shortestUndecided: one } = tally
  if (undecided > waiting)
    print(
      `${paint.yellow('undecided')} ${count(undecided - waiting, 'schedule')} did not settle, or said nothing for another reason`,
    )
  if (one) print(`         the shortest is ${UNDECIDED}: ${one.invariant}, ${printableLine(one.why)}`)
  if (waiting > 0)
    print(`${paint.dim('waiting')}  in ${count(waiting, 'schedule')} machines still waited to reboot at the end`)
}
