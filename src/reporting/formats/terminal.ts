// The summary that a terminal shows: what happened, what it was judged by, and how to see it again.

import { createColors } from 'picocolors'
import { chosenSteps, gapWords } from '../chosen-steps.ts'
import { durationWords, shrunkWords } from '../durations.ts'
import { describeEvent } from '../event-words.ts'
import { headline, VERDICT_SIGNS, VERDICT_WORDS } from '../headline.ts'
import { casesWords, heldIn, NOTHING } from '../judged.ts'
import { findsWords, findWords, otherFinds } from '../other-finds.ts'
import { shortened } from '../printable.ts'
import type { RunResult } from '../result.ts'
import { settingWords } from '../setting-words.ts'
import { outcomeWords } from '../steps.ts'
import { clock, count, unstopped } from '../time-words.ts'
import { unitNotes } from '../unit-notes.ts'
import { unitPlaces, unitsSummary } from '../units-summary.ts'
import { rolloutEnds, versionsAtEnd } from '../versions.ts'
import { violations } from '../violations.ts'
import type { Format } from './format.ts'
import { line, type Shown, type Tint, tint } from './shown.ts'
import { commaLines } from './wrapping.ts'

type Colours = Readonly<Record<'bold' | 'dim' | 'green' | 'red' | 'yellow' | 'magenta', Tint>>

function coloursOf(colour: boolean): Colours {
  const { bold, dim, green, red, yellow, magenta } = createColors(colour)
  return {
    bold: tint(bold),
    dim: tint(dim),
    green: tint(green),
    red: tint(red),
    yellow: tint(yellow),
    magenta: tint(magenta),
  }
}

/** A run that held is shown briefly; one that did not, with all that bears on it. */
const MOST_STEPS = { brief: 8, full: 40 }
const MOST_EVENTS = 20
const LONGEST_WORDS = 300
/** Lines of promises that hold. */
const MOST_HOLDING = 8

export const terminalFormat: Format = {
  id: 'terminal',
  about: 'the summary',
  fileName: 'summary.txt',
  render: (result, { colour }) => renderTerminal(result, coloursOf(colour)),
}

function renderTerminal(result: RunResult, colours: Colours): string {
  const blocks: readonly (readonly Shown[])[] = [
    opening(result, colours),
    (result.hunt?.caveats ?? []).map((caveat) => line`  ${colours.yellow('mind')}  ${caveat}`),
    broken(result, colours),
    judged(result, colours),
    schedule(result, colours),
    versions(result, colours),
    units(result, colours),
    others(result, colours),
    [line`${colours.dim('replay')}  ${result.replay}`],
  ]
  return `${blocks
    .filter((block) => block.length > 0)
    .map((block) => block.map(({ shown }) => shown).join('\n'))
    .join('\n\n')}\n`
}

function opening(result: RunResult, colours: Colours): readonly Shown[] {
  const { judgement, schedule, world, platform, origin } = result
  const tinted = tintOf(judgement.verdict, colours)
  const sign = `${VERDICT_SIGNS[judgement.verdict]} ${VERDICT_WORDS[judgement.verdict].toUpperCase()}`
  const shrunk = origin?.shrunk
  const what = [
    schedule.name ?? result.id,
    `${world}, ${platform}`,
    count(schedule.topology.machines.length, 'machine'),
    `seed ${schedule.seed}`,
    durationWords(result),
    ...(shrunk ? [shrunkWords(shrunk)] : []),
  ]
  return [line`${colours.bold(tinted(sign))}  ${colours.bold(headline(result))}`, colours.dim(what.join(' · '))]
}

function broken(result: RunResult, colours: Colours): readonly Shown[] {
  return violations(result).flatMap((violation) => {
    const shown = violation.events.slice(0, MOST_EVENTS)
    const lines = shown.flatMap((event) =>
      event.kind === 'harness.fault'
        ? [line`    ${clock(event.at)}  ${event.what}  ${colours.dim(event.id)}`, ...logLines(event.evidence)]
        : [line`    ${clock(event.at)}  ${describeEvent(event)}  ${colours.dim(event.id)}`],
    )
    const more = violation.events.length - shown.length + violation.missing
    const title = line`  ${colours.red(VERDICT_SIGNS.violated)} ${colours.bold(violation.id)}  ${violation.promise}`
    // The headline has said it already.
    const says = headline(result).startsWith(violation.says) ? [] : [line`    ${violation.says}`]
    return [title, ...says, ...lines, ...(more > 0 ? [line`    and ${count(more, 'more event')}`] : [])]
  })
}

/** The evidence of a harness fault is the end of a log: a line each, and not too wide. */
const logLines = (evidence: string): readonly Shown[] =>
  evidence.split('\n').map((text) => line`      | ${shortened(text, LONGEST_WORDS)}`)

function judged(result: RunResult, colours: Colours): readonly Shown[] {
  const { judgement, hunt } = result
  const { tried, untried } = heldIn(result)
  const holding = tried.map((invariant) => {
    const cases = casesWords(result, invariant)
    return cases === undefined ? invariant.id : `${invariant.id} (${cases})`
  })
  const sound = judgement.assumptions.filter((assumption) => !assumption.broken).map(({ id }) => id)
  const undecided = judgement.invariants.flatMap(({ id, verdict }) =>
    verdict.kind === 'undecided'
      ? [line`  ${colours.yellow(VERDICT_SIGNS.undecided)} undecided ${colours.bold(id)}  ${verdict.why}`]
      : [],
  )
  // a find is told by itself: what other schedules of its hunt met has no part in it
  const ofHunt = judgement.verdict === 'violated' ? undefined : hunt?.goals
  const wasMet = (id: string, met: boolean): boolean => met || (ofHunt?.[id] ?? 0) > 0
  const met = judgement.goals.filter((goal) => wasMet(goal.id, goal.met)).map((goal) => goal.says)
  // One run cannot meet every goal; a hunt should.
  const unmet = ofHunt ? judgement.goals.filter((goal) => !wasMet(goal.id, goal.met)).map((goal) => goal.says) : []
  return [
    ...undecided,
    ...commaLines(line`  ${colours.green(VERDICT_SIGNS.holds)} holds      `, 15, holding, MOST_HOLDING),
    ...commaLines(
      line`  ${colours.dim('○')} ${NOTHING}: `,
      22,
      untried.map(({ id }) => id),
    ),
    ...commaLines(line`  ${colours.green(VERDICT_SIGNS.holds)} sound      `, 15, sound),
    ...commaLines(line`  ${colours.green('●')} met        `, 15, met),
    ...commaLines(line`  ${colours.dim('○')} not met    `, 15, unmet),
  ]
}

function schedule(result: RunResult, colours: Colours): readonly Shown[] {
  const most = result.judgement.verdict === 'holds' ? MOST_STEPS.brief : MOST_STEPS.full
  const steps = chosenSteps(result, most).map((step) =>
    typeof step === 'number'
      ? line`      ${gapWords(step)}`
      : line`  ${String(step.number).padStart(2)}. ${step.words}  ${colours.dim(outcomeWords(step))}`,
  )
  return [...settingWords(result).map((words) => line`  ${words}`), ...steps]
}

/** What ran at the end, and how rollouts ended: a line or two, where machines update themselves. */
function versions(result: RunResult, colours: Colours): readonly Shown[] {
  const atEnd = versionsAtEnd(result)
  if (atEnd === undefined) return []
  const ends = rolloutEnds(result).map(unstopped).join('; ')
  return [
    line`${colours.dim('at the end:')} ${atEnd}`,
    ...(ends === '' ? [] : [line`${colours.dim('rollouts:')} ${shortened(ends, LONGEST_WORDS)}`]),
  ]
}

/** How many units run at the end of those that are to run, and where; then for how long they were there, and why not. */
function units({ events }: RunResult, colours: Colours): readonly Shown[] {
  const [words, places] = [unitsSummary(events), unitPlaces(events)]
  if (words === undefined) return []
  return [
    line`${colours.dim('units:')} ${shortened(words, LONGEST_WORDS)}`,
    ...(places === undefined ? [] : [line`${colours.dim('where:')} ${shortened(places, LONGEST_WORDS)}`]),
    ...unitNotes(events).map(({ about, says }) => line`${colours.dim(`${about}:`)} ${shortened(says, LONGEST_WORDS)}`),
  ]
}

function others(result: RunResult, colours: Colours): readonly Shown[] {
  const finds = otherFinds(result)
  if (finds.length === 0) return []
  return [
    line`${findsWords(result)}`,
    ...finds.flatMap((find) => [
      line`  ${colours.red(VERDICT_SIGNS.violated)} ${colours.bold(find.invariant)}  ${shortened(find.says, LONGEST_WORDS)}`,
      line`    ${find.folder ?? ''}  ${colours.dim(findWords(find))}`,
    ]),
  ]
}

function tintOf(verdict: RunResult['judgement']['verdict'], colours: Colours): Tint {
  switch (verdict) {
    case 'holds':
      return colours.green
    case 'violated':
      return colours.red
    case 'undecided':
      return colours.yellow
    case 'harness-fault':
      return colours.magenta
  }
}
