// A run or a hunt on people's own containers, for a terminal.

import { createColors } from 'picocolors'
import { cutShortIn } from '../../containers/trial/events.ts'
import { type ContainerResult, promisesOf } from '../../containers/trial/result.ts'
import { VERDICT_SIGNS, VERDICT_WORDS } from '../headline.ts'
import { printableLine, shortened } from '../printable.ts'
import { clock, count, spell } from '../time-words.ts'
import { againWords, cautions, containerHeadline } from './headline.ts'
import { type Row, storyOf } from './story.ts'

type Colours = ReturnType<typeof createColors>

const MOST_ROWS = 40
const MOST_LINES = 12
const LONGEST = 200

export function containerSummary(result: ContainerResult, { colour }: { readonly colour: boolean }): string {
  const colours = createColors(colour)
  const { verdict, trial, hunt, replay, wallMs } = result
  const tint = {
    holds: colours.green,
    violated: colours.red,
    undecided: colours.yellow,
    'harness-fault': colours.magenta,
  }
  const sign = tint[verdict](`${VERDICT_SIGNS[verdict]} ${VERDICT_WORDS[verdict].toUpperCase()}`)
  const what = [
    result.compose.join(', '),
    trial.services.join(', '),
    ...(hunt ? [`seed ${hunt.seed}`, count(hunt.runs, 'run')] : []),
    spell(wallMs),
  ]
  const again = againWords(result)
  const blocks = [
    [
      `${colours.bold(sign)}  ${colours.bold(printableLine(containerHeadline(result)))}`,
      ...cautions(result).map((words) => colours.yellow(`! ${printableLine(words)}`)),
      colours.dim(printableLine(what.join(' · '))),
    ],
    again === undefined ? [] : [again],
    verdict === 'violated' ? storyLines(result, colours) : [],
    promiseLines(result, colours),
    [...refusedLines(result), ...cutShortLines(result)],
    [`${colours.dim('replay')}   ${replay}`],
  ]
  return `${blocks
    .filter((block) => block.length > 0)
    .map((block) => block.join('\n'))
    .join('\n\n')}\n`
}

function storyLines({ trial }: ContainerResult, colours: Colours): readonly string[] {
  const all = storyOf(trial)
  const rows = shownRows(all, MOST_ROWS)
  const left = all.length - rows.length
  return [...(left > 0 ? [`  (${count(left, 'row')} left out)`] : []), ...rows.flatMap((row) => lines(row, colours))]
}

/** The end of a run says most; what breaks a promise is never left out. */
export const shownRows = (rows: readonly Row[], most: number): readonly Row[] =>
  rows.length <= most
    ? rows
    : rows.filter((row, index) => row.bad || row.done !== undefined || index >= rows.length - most)

function lines({ at, done, said, detail, bad }: Row, colours: Colours): readonly string[] {
  const time = colours.dim(`${at < 0 ? '-' : ' '}${clock(Math.abs(at))}`)
  const words = printableLine(done ?? said ?? '')
  if (!bad) return [`  ${time}  ${done === undefined ? `    ${words}` : colours.yellow(words)}`]
  const printed = (detail ?? '').split('\n').filter((line) => line.trim() !== '')
  return [
    `  ${time}  ${colours.red(`  ${VERDICT_SIGNS.violated} ${words}`)}`,
    ...printed.slice(-MOST_LINES).map((line) => `               | ${shortened(printableLine(line), LONGEST)}`),
  ]
}

function promiseLines(result: ContainerResult, colours: Colours): readonly string[] {
  const signs = {
    held: colours.green(VERDICT_SIGNS.holds),
    violated: colours.red(VERDICT_SIGNS.violated),
    'not-tried': colours.dim('○'),
  }
  const unmet = (result.hunt ?? result.trial.judgement).goals.filter(({ met }) => !met)
  return [
    ...promisesOf(result).map(({ verdict, says, why }) => {
      const because = why === undefined || verdict === 'held' ? '' : `  ${shortened(printableLine(why), LONGEST)}`
      return `  ${signs[verdict]} ${printableLine(says)}${colours.dim(because)}`
    }),
    ...unmet.map(({ says }) => `  ${colours.dim('○')} never seen: ${printableLine(says)}`),
  ]
}

/** What this host could not do was not put to the test. */
function refusedLines({ hunt, trial }: ContainerResult): readonly string[] {
  const refused = hunt
    ? Object.entries(hunt.refused)
    : trial.events.flatMap((event) =>
        event.kind === 'fault.refused' ? [[`step ${event.step}`, event.why] as const] : [],
      )
  return refused.map(([what, why]) => `  ! ${what} was not tried: ${shortened(printableLine(why), LONGEST)}`)
}

const cutShortLines = ({ trial }: ContainerResult): readonly string[] =>
  [...cutShortIn(trial.events)].map(
    ([step, by]) => `  ! step ${step} was cut short: ${shortened(printableLine(by), LONGEST)}`,
  )
