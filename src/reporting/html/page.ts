// The report as one page: a headline, what the run was, the judgement, the schedule, the picture, the history, and how to
// see it again.

import type { VNode } from 'preact'
import { durationsOf } from '../durations.ts'
import { headline, VERDICT_WORDS } from '../headline.ts'
import { stepOutcomes } from '../steps.ts'
import { restsOnTheShortest } from '../left-open.ts'
import type { RunResult } from '../result.ts'
import { count, spell } from '../time-words.ts'
import { unitLives } from '../unit-lives.ts'
import { unitsSummary } from '../units-summary.ts'
import { versionsAtEnd } from '../versions.ts'
import { violations } from '../violations.ts'
import { drawDiagram } from './diagram-drawing.ts'
import { layoutDiagram } from './diagram-layout.ts'
import { documentOf } from './document.ts'
import { el, raw } from './element.ts'
import { historyScript, historySection } from './history.ts'
import { historyDataOf } from './history-data.ts'
import { instantData } from './instant-data.ts'
import { assumptionsSection, goalsSection, verdictSection } from './judgement.ts'
import { environmentSection, findsSection, huntSection, replaySection } from './particulars.ts'
import { semaphoreSection } from './semaphore-table.ts'
import { circledEvents, scheduleSection } from './schedule-list.ts'
import { SCRIPT } from './script.ts'
import { legend } from './symbols.ts'
import { endOf } from './timeline.ts'
import { unitTints } from './unit-tints.ts'
import { unitsSection } from './units-section.ts'

/** A fact of so many characters is given two columns. */
const WIDE = 40
const SCRIPTS = "; script-src 'unsafe-inline'; img-src data:"

export function page(result: RunResult, wayToRun = ''): VNode {
  const diagram = layoutDiagram(result)
  const broken = violations(result)
  const steps = stepOutcomes(result)
  const first = broken[0]
  const data = historyDataOf(result.events, first?.indexes[0] ?? 0)
  const { held } = data
  const view = {
    events: result.events,
    offending: new Set(first?.indexes ?? []),
    focus: first?.indexes[0],
    scale: diagram.scale,
    data,
    instants: (range: readonly [number, number]) =>
      instantData(result.events, result.schedule.topology, unitTints(unitLives(result.events).keys()), range),
  }
  const named = result.schedule.name ?? result.id
  return documentOf(
    { title: `${VERDICT_WORDS[result.judgement.verdict]}: ${named}`, allows: SCRIPTS },
    el(
      'main',
      {},
      opening(result),
      facts(result),
      verdictSection(result),
      findsSection(result, wayToRun),
      scheduleSection(result, aboutSchedule(result)),
      el(
        'section',
        {},
        el('h2', {}, 'What happened'),
        drawDiagram(diagram, { id: 'diagram', title: 'space-time diagram', defines: true }),
        diagram.leftOut.length === 0
          ? null
          : el(
              'p',
              { class: 'muted' },
              `Not drawn: ${count(diagram.leftOut.length, 'machine')}. Those that the violation, a step or a failed update is about are the last to be left out.`,
            ),
        legend(
          diagram.tints,
          diagram.lanes.some(({ kind }) => kind === 'fleet'),
        ),
        circledEvents(first, held),
      ),
      unitsSection(result.events, endOf(result), first, diagram),
      semaphoreSection(result.events, first?.at, held),
      goalsSection(result, held),
      assumptionsSection(result, steps),
      historySection(view),
      environmentSection(result),
      huntSection(result),
      replaySection(result),
    ),
    el(
      'aside',
      { class: 'bar', id: 'bar', hidden: true, 'aria-live': 'polite' },
      el('div', { id: 'bar-words' }),
      el('input', { id: 'slider', type: 'range', 'aria-label': 'the instant that is shown' }),
      el('div', { id: 'state' }),
      el('pre', { id: 'bar-raw' }),
    ),
    historyScript(view),
    raw('script', {}, SCRIPT),
  )
}

function opening(result: RunResult): VNode {
  const { verdict } = result.judgement
  return el(
    'header',
    {},
    el(
      'div',
      {},
      el('span', { class: `badge ${verdict}` }, VERDICT_WORDS[verdict]),
      el('h1', {}, headline(result)),
      el(
        'div',
        { class: 'muted' },
        result.schedule.name ?? '',
        result.schedule.name ? ' · ' : '',
        el('span', { class: 'mono' }, result.id),
      ),
      ...(result.hunt?.caveats ?? []).map((caveat) => el('p', {}, el('strong', {}, 'Mind: '), caveat)),
    ),
    el('button', { id: 'theme', type: 'button', hidden: true, title: 'light or dark' }, 'light / dark'),
  )
}

function facts(result: RunResult): VNode {
  const { world, platform, schedule, origin, environment, events } = result
  const { cluster, wall } = durationsOf(result)
  const { machines } = schedule.topology
  const shrunk = origin?.shrunk
  const atEnd = versionsAtEnd(result)
  const units = unitsSummary(events)
  const all: readonly (readonly [string, string])[] = [
    ['world', world === 'sim' ? 'simulation' : 'containers (Docker)'],
    ['platform', platform],
    [
      'cluster',
      `${count(machines.length, 'machine')}, ${machines.filter((machine) => machine.roles.includes('etcd')).length} with etcd`,
    ],
    ['seed', String(schedule.seed)],
    ['cluster time', cluster],
    ...(wall ? [[wall.of === 'run' ? 'wall time' : 'wall time of the hunt', spell(wall.ms)] as const] : []),
    ['history', count(events.length, 'event')],
    ['started', environment.startedAt],
    ...(atEnd === undefined ? [] : [['at the end', atEnd] as const]),
    ...(units === undefined ? [] : [['units', units] as const]),
    ...(origin ? [['found by', `run ${origin.run} of seed ${origin.seed}`] as const] : []),
    ...(shrunk && shrunk.runs > 0
      ? [
          [
            'shrunk',
            `from ${count(shrunk.fromSteps, 'step')} in ${count(shrunk.runs, 'run')}, ${spell(shrunk.ms)}`,
          ] as const,
        ]
      : []),
  ]
  return el(
    'dl',
    { class: 'facts' },
    ...all.map(([name, value]) =>
      el('div', { class: value.length > WIDE ? 'wide' : undefined }, el('dt', {}, name), el('dd', {}, value)),
    ),
  )
}

/** A hunt without a find shows one of its runs, and says which. */
function aboutSchedule({ schedule, hunt, judgement }: RunResult): string | undefined {
  const which = 'One of the schedules of the hunt: the run that met the most goals.'
  if (restsOnTheShortest(judgement)) return `${which} It held; the one that did not is undecided.json.`
  if (!hunt || judgement.verdict !== 'holds') return schedule.about
  return hunt.broken || hunt.undecided > 0 ? which : `${which} All others held too.`
}
