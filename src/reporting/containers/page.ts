// The page that somebody with a red build reads: what broke, the smallest schedule that breaks it beside what the commands said,
// how often it came again, and what to type to see it again.

import type { VNode } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { type ContainerResult, type HuntedContainers, promisesOf } from '../../containers/trial/result.ts'
import { VERDICT_WORDS } from '../headline.ts'
import { drawDiagram } from '../html/diagram-drawing.ts'
import { documentOf } from '../html/document.ts'
import { type Child, el } from '../html/element.ts'
import { table, word } from '../html/judgement.ts'
import { printable, shortened } from '../printable.ts'
import { clock, count, spell } from '../time-words.ts'
import { againWords, cautions, containerHeadline } from './headline.ts'
import { pictureOf } from './picture.ts'
import { type Row, storyOf } from './story.ts'
import { shownRows } from './summary.ts'

/** Room for the red edge of what breaks a promise. */
const OWN_STYLE = '.story td:first-child,.story th:first-child{padding-left:12px}details+details{margin-top:8px}'
const MOST_ROWS = 200
const LONGEST_DETAIL = 4_000
const LONGEST_LOG = 20_000
/** In lines. */
const SHORT_LOG = 20

export const containerPage = (result: ContainerResult): string =>
  `<!doctype html>\n${printable(renderToString(page(result)))}\n`

function page(result: ContainerResult): VNode {
  const { verdict, trial, id, replay } = result
  const again = againWords(result)
  return documentOf(
    { title: `${VERDICT_WORDS[verdict]}: ${trial.services.join(', ')}`, style: OWN_STYLE },
    el(
      'main',
      {},
      el('span', { class: `badge ${verdict}` }, VERDICT_WORDS[verdict]),
      el('h1', {}, containerHeadline(result)),
      ...cautions(result).map((words) => el('p', {}, el('strong', {}, `${words}.`))),
      el('div', { class: 'muted mono' }, id),
      again === undefined ? null : el('p', {}, again),
      section('See it again', el('div', { class: 'panel replay' }, el('pre', {}, replay))),
      section('What happened', drawDiagram(pictureOf(trial), { id: 'diagram', title: 'the run', defines: true })),
      storySection(result),
      logsSection(result),
      promisesSection(result),
      aboutSection(result),
    ),
  )
}

const section = (title: string, ...children: readonly Child[]): VNode =>
  el('section', {}, el('h2', {}, title), ...children)

function storySection({ trial }: ContainerResult): VNode {
  const all = storyOf(trial)
  const rows = shownRows(all, MOST_ROWS)
  const left = all.length - rows.length
  const line = ({ at, done, said, detail = '', bad }: Row): VNode =>
    el(
      'tr',
      { class: bad ? 'bad' : undefined },
      el('td', { class: 'tight mono' }, `${at < 0 ? '-' : ''}${clock(Math.abs(at))}`),
      el('td', {}, done ?? '', done === undefined || detail === '' ? null : el('div', { class: 'outcome' }, detail)),
      el(
        'td',
        {},
        bad ? el('strong', {}, said ?? '') : (said ?? ''),
        bad && detail !== '' ? el('pre', {}, shortened(detail, LONGEST_DETAIL)) : null,
      ),
    )
  const heads = ['time', 'what was done', 'what the commands said']
  return el(
    'section',
    {},
    left > 0 ? el('p', { class: 'muted' }, `${count(left, 'row')} of commands that ended well are left out.`) : null,
    el(
      'div',
      { class: 'panel' },
      el(
        'table',
        { class: 'story' },
        el('thead', {}, el('tr', {}, ...heads.map((head) => el('th', { scope: 'col' }, head)))),
        el('tbody', {}, ...rows.map(line)),
      ),
    ),
  )
}

function promisesSection(result: ContainerResult): VNode | null {
  const words = {
    held: word('holds', '✔ holds'),
    violated: word('violated', '✘ violated'),
    'not-tried': word('unmet', '○ not tried'),
  }
  const rows = promisesOf(result).map(({ verdict, says, why }) => [
    words[verdict],
    el('div', {}, says, why === undefined ? null : el('div', { class: 'outcome' }, why)),
  ])
  const goals = (result.hunt ?? result.trial.judgement).goals.map(({ met, says }) => [
    met ? word('met', '● seen') : word('unmet', '○ never seen'),
    says,
  ])
  if (rows.length + goals.length === 0) return null
  return section('Promises', el('div', { class: 'panel' }, table(['verdict', 'promise'], [...rows, ...goals])))
}

function aboutSection({ compose, workload, trial, hunt, environment, wallMs }: ContainerResult): VNode {
  const rows = [
    ['compose file', compose.join(', ')],
    ['workload', workload],
    ['services', trial.services.join(', ')],
    ['seed of the run', String(trial.schedule.seed)],
    ['took', spell(wallMs)],
    ['started', environment.startedAt],
    ['seatrial', `${environment.seatrial}, node ${environment.node}`],
    ...(hunt ? [['hunt', `${count(hunt.runs, 'run')} of seed ${hunt.seed}`]] : []),
    ...(hunt ? [['its faults', faultsOf(hunt)]] : []),
    ...Object.entries(hunt?.refused ?? {}).map(([kind, why]) => [kind, `not tried: ${why}`]),
  ]
  return section('The trial', el('div', { class: 'panel' }, table(['', ''], rows)))
}

/** `cut 11 times, hang 2 times` */
const faultsOf = ({ faults }: HuntedContainers): string =>
  Object.entries(faults)
    .map(([kind, times]) => `${kind} ${count(times, 'time')}`)
    .join(', ') || 'none'

/** Why a promise broke is mostly there: what is short is open. */
function logsSection({ trial: { logs }, verdict }: ContainerResult): VNode | null {
  const printed = Object.entries(logs).filter(([, text]) => text.trim() !== '')
  if (printed.length === 0) return null
  return section(
    'What the services printed',
    ...printed.map(([service, text]) =>
      log(service, text, verdict !== 'holds' && text.split('\n').length <= SHORT_LOG),
    ),
  )
}

const log = (service: string, text: string, open: boolean): VNode =>
  el(
    'details',
    { class: 'panel', open },
    el('summary', {}, service),
    el('pre', {}, text.length > LONGEST_LOG ? `…${text.slice(-LONGEST_LOG)}` : text),
  )
