// For a CI job's summary or a comment on a pull request: what broke, by which promise, through which steps, and the one
// command that shows it again. What held is a number.

import { chosenSteps, gapWords } from '../chosen-steps.ts'
import { durationWords, shrunkWords } from '../durations.ts'
import { describeEvent } from '../event-words.ts'
import { headline, VERDICT_SIGNS, VERDICT_WORDS } from '../headline.ts'
import { casesWords, heldIn, NOTHING } from '../judged.ts'
import { findsWords, otherFinds } from '../other-finds.ts'
import type { RunResult } from '../result.ts'
import { settingWords } from '../setting-words.ts'
import { outcomeWords } from '../steps.ts'
import { capital, clock, count } from '../time-words.ts'
import { unitNotes } from '../unit-notes.ts'
import { unitPlaces, unitsSummary } from '../units-summary.ts'
import { versionsAtEnd } from '../versions.ts'
import { foundFirst, type ReportedViolation, violations } from '../violations.ts'
import type { Format } from './format.ts'
import { code, fenced, plain, tableOf } from './markdown-text.ts'

/** A comment may have 65,536 characters. */
const MOST_STEPS = { brief: 8, full: 40 }
const MOST_EVENTS = 20
const MOST_VIOLATIONS = 10

export const markdownFormat: Format = {
  id: 'markdown',
  about: "for a job's summary, or a comment on a pull request",
  fileName: 'report.md',
  render: renderMarkdown,
}

function renderMarkdown(result: RunResult): string {
  const broken = violations(result)
  const blocks: readonly (readonly string[])[] = [
    opening(result),
    (result.hunt?.caveats ?? []).map((caveat) => `- **Mind:** ${plain(caveat)}`),
    verdicts(result),
    others(result),
    schedule(result),
    ...broken.slice(0, MOST_VIOLATIONS).map(events),
    broken.length > MOST_VIOLATIONS ? [`and ${count(broken.length - MOST_VIOLATIONS, 'more broken promise')}`] : [],
    atEnd(result),
    ['### See it again', '', fenced(result.replay)],
  ]
  return `${blocks
    .filter((block) => block.length > 0)
    .map((block) => block.join('\n'))
    .join('\n\n')}\n`
}

function opening(result: RunResult): readonly string[] {
  const { judgement, schedule: played, id, world, platform, origin } = result
  const verdict = `${VERDICT_SIGNS[judgement.verdict]} ${VERDICT_WORDS[judgement.verdict]}`
  const shrunk = origin?.shrunk
  const what = [
    code(played.name ?? id),
    plain(`${world}, ${platform}`),
    count(played.topology.machines.length, 'machine'),
    `seed ${played.seed}`,
    durationWords(result),
    ...(shrunk ? [shrunkWords(shrunk)] : []),
  ]
  return [`## ${verdict}: ${plain(headline(result))}`, '', what.join(' · ')]
}

/** A row for every promise that does not simply hold. */
function verdicts(result: RunResult): readonly string[] {
  const { judgement } = result
  const broken = judgement.assumptions.flatMap(({ id, says, broken: how }) =>
    how ? [[`${VERDICT_SIGNS['harness-fault']} broken`, `${plain(says)} ${code(id)}`, plain(how.why)]] : [],
  )
  const rows = foundFirst(result).flatMap(({ id, promise, verdict }) => {
    if (verdict.kind === 'holds') return []
    const how = verdict.kind === 'violated' ? verdict.violation.says : verdict.why
    return [[`${VERDICT_SIGNS[verdict.kind]} ${verdict.kind}`, `${plain(promise)} ${code(id)}`, plain(how)]]
  })
  // What broke comes before what nobody can say of.
  const shown = [
    ...broken,
    ...rows.toSorted(([a = ''], [b = '']) => (a.endsWith('violated') ? 0 : 1) - (b.endsWith('violated') ? 0 : 1)),
  ]
  const holding = heldIn(result).tried.length
  const held = [`${count(holding, 'promise')} ${holding === 1 ? 'holds' : 'hold'}.`, ...onHowMuch(result)].join('\n\n')
  if (shown.length === 0) return [judgement.invariants.length === 0 ? 'Nothing was judged.' : held]
  return [...tableOf(['verdict', 'promise', 'what was seen'], shown), '', held]
}

function others(result: RunResult): readonly string[] {
  const rows = otherFinds(result).map((find) => [code(find.invariant), plain(find.says), code(find.folder ?? '')])
  return rows.length === 0 ? [] : [findsWords(result), '', ...tableOf(['promise', 'what was seen', 'where'], rows)]
}

/** Of the promises that hold: on how many cases each, and by which there was nothing to judge. */
function onHowMuch(result: RunResult): readonly string[] {
  const { tried, untried } = heldIn(result)
  const counted = tried.flatMap((invariant) => {
    const cases = casesWords(result, invariant)
    return cases === undefined ? [] : [`${code(invariant.id)} (${plain(cases)})`]
  })
  return [
    ...(counted.length === 0 ? [] : [`Judged on: ${counted.join(', ')}`]),
    ...(untried.length === 0 ? [] : [`${capital(NOTHING)}: ${untried.map(({ id }) => code(id)).join(', ')}`]),
  ]
}

function schedule(result: RunResult): readonly string[] {
  const shown = chosenSteps(result, result.judgement.verdict === 'holds' ? MOST_STEPS.brief : MOST_STEPS.full)
  const setting = settingWords(result)
  if (shown.length + setting.length === 0) return []
  return [
    '### Schedule',
    '',
    ...setting.flatMap((words) => [plain(words), '']),
    ...shown.flatMap((step) =>
      typeof step === 'number'
        ? ['', gapWords(step), ''] // what follows is a list of its own, which begins at its own number
        : [`${step.number}. ${plain(step.words)}<br>${plain(outcomeWords(step))}`],
    ),
  ]
}

function events({ id, events: all, missing }: ReportedViolation): readonly string[] {
  const shown = all.slice(0, MOST_EVENTS)
  const more = all.length - shown.length + missing
  if (shown.length + more === 0) return []
  return [
    `### The events that break ${code(id)}`,
    '',
    ...shown.map((event, place) => `${place + 1}. ${clock(event.at)} ${plain(describeEvent(event))} ${code(event.id)}`),
    ...(more > 0 ? ['', `and ${count(more, 'more event')}`] : []),
  ]
}

function atEnd(result: RunResult): readonly string[] {
  const all = [
    ['versions', versionsAtEnd(result)],
    ['units', unitsSummary(result.events)],
    ['where', unitPlaces(result.events)],
    ...unitNotes(result.events).map(({ about, says }) => [about, says] as const),
  ] as const
  const lines = all.flatMap(([name, words]) => (words === undefined ? [] : [`- ${name}: ${plain(words, 600)}`]))
  return lines.length === 0 ? [] : ['### At the end', '', ...lines]
}
