// The first line of every report: what happened, in plain words.

import type { Wait } from '../invariants/verdict.ts'
import { notAsExpected } from './not-as-expected.ts'
import { nowhere } from './nowhere.ts'
import { shortened } from './printable.ts'
import type { RunResult } from './result.ts'
import { heldIn } from './judged.ts'
import { leftOut } from './left-out.ts'
import { capital, count, spell, thousands, unstopped } from './time-words.ts'
import { tried } from './tried.ts'
import { foremost } from './violations.ts'

const LONGEST = 400

const FLAKY =
  'This is flaky: played once more, the schedule did not break that promise. ' +
  'The platform may keep something from one trial to the next, or use Date, Math.random or timers.'

export const VERDICT_WORDS: Readonly<Record<RunResult['judgement']['verdict'], string>> = {
  holds: 'holds',
  violated: 'violated',
  undecided: 'undecided',
  'harness-fault': 'harness fault',
}

/** They tell verdicts apart where colours do not. */
export const VERDICT_SIGNS: typeof VERDICT_WORDS = { holds: '✔', violated: '✘', undecided: '?', 'harness-fault': '!' }

export function headline(result: RunResult): string {
  const inVain = result.judgement.verdict === 'harness-fault' ? [] : notAsExpected(result)
  const { except } = result.judgement
  const unjudged = except ? [`Not judged, as asked: ${shortened(except.join(', '), LONGEST)}.`] : []
  return [verdictWords(result), ...inVain.map((what) => `Expected ${what}.`), ...unjudged].join(' ')
}

function verdictWords(result: RunResult): string {
  switch (result.judgement.verdict) {
    case 'violated':
      return result.origin?.flaky ? `${violated(result)} ${FLAKY}` : violated(result)
    case 'harness-fault':
      return harnessFault(result)
    case 'undecided':
      return undecided(result)
    case 'holds':
      return result.hunt === undefined ? [held(result), ...nowhere(result)].join(' ') : hunted(result, result.hunt)
  }
}

const violated = (result: RunResult): string =>
  foremost(result)?.says ?? 'A promise broke, but the judgement does not say which.'

function harnessFault({ judgement, hunt }: RunResult): string {
  if (hunt?.missing) {
    const missing = shortened(hunt.missing.join('; '), LONGEST)
    return `Only a part of the hunt was looked at, ${count(hunt.runs, 'schedule')}. Missing: ${missing}.`
  }
  const [first, ...others] = judgement.assumptions.flatMap(({ id, broken }) => (broken ? { id, ...broken } : []))
  const why = first === undefined ? 'no assumption is named' : unstopped(first.why)
  const host = others.find(({ id }) => id === 'host-kept-up')
  const busy = host ? ` The host was busy: ${unstopped(host.why)}.` : ''
  return `The trial itself failed and says nothing about the cluster: ${why}.${busy}`
}

function undecided({ judgement }: RunResult): string {
  const waits = (judgement.waits ?? []).filter(({ forGood }) => !forGood)
  for (const { id, verdict, promise } of judgement.invariants) {
    if (verdict.kind !== 'undecided') continue
    if (id === 'put-to-the-test') return `${shortened(capital(unstopped(verdict.why)), LONGEST)}.` // that speaks for itself
    const isWait = waits.some(({ says }) => verdict.why.includes(says))
    return isWait
      ? `The run ended too early to say: ${waits.map(waitWords).join('; ')}.`
      : `No grounds to say whether “${unstopped(promise)}”: ${unstopped(verdict.why)}.`
  }
  return 'The run ended before there were grounds to say anything.'
}

/** What was tried, then what the schedule asked for that did not come to pass, and who waits for ever. */
function held(result: RunResult): string {
  const waits = (result.judgement.waits ?? []).map((wait) => `${waitWords(wait)}.`)
  return [`Held${tried(result)}.`, ...waits, ...leftOut(result)].join(' ')
}

const waitWords = ({ says, remedy }: Wait): string => (remedy === undefined ? says : `${says} (“${remedy}” frees it)`)

function hunted(result: RunResult, hunt: NonNullable<RunResult['hunt']>): string {
  const goals = result.judgement.goals.map((goal) => goal.id)
  const ids = [...new Set([...goals, ...Object.keys(hunt.goals)])]
  const met = ids.filter((id) => (hunt.goals[id] ?? 0) > 0).length
  const { waiting = 0 } = hunt
  const open = [
    ...(hunt.undecided === waiting ? [] : [`${thousands(hunt.undecided - waiting)} of them undecided`]),
    ...(waiting === 0 ? [] : [`${thousands(waiting)} of them over while machines still waited to reboot`]),
    ...(hunt.ended === 'interrupted' ? ['until the hunt was interrupted'] : []),
  ]
  const broken = Object.keys(hunt.broken ?? {})
  const others = broken.length === 0 ? '' : ` Not looked for, and broken: ${broken.join(', ')}.`
  const undecided = open.map((each) => `, ${each}`).join('')
  const reached = ids.length === 0 ? '' : `; ${met} of ${count(ids.length, 'goal')} met`
  const { untried } = heldIn(result)
  const missed = untried.length === 0 ? '' : `; nothing put ${count(untried.length, 'promise')} to the test`
  return `Held in ${count(hunt.runs, 'schedule')}${undecided}: ${spell(hunt.virtualMs)} of cluster time in ${spell(hunt.ms)}${reached}${missed}.${others}`
}
