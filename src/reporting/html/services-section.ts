// For how long each service was there, how soon after each reboot, and what else is to be known of the units: tables for the
// section of the units.

import type { VNode } from 'preact'
import type { Event } from '../../history/event.ts'
import { presencesOf } from '../presence.ts'
import { shortened } from '../printable.ts'
import { type Return, returnsOf, servicesOf, serviceWords } from '../services.ts'
import { clock, count, spell } from '../time-words.ts'
import { unitNotes } from '../unit-notes.ts'
import { type Child, el } from './element.ts'
import { table } from './judgement.ts'

const MOST_ROWS = 60
const LONGEST_NAME = 80
const LONGEST_NOTE = 1200

/** @param end of the history, in milliseconds */
export function servicesPart(events: readonly Event[], end: number): VNode | null {
  const presences = presencesOf(events)
  const services = servicesOf(presences, end)
  const returns = returnsOf(events, presences)
  const notes = unitNotes(events).filter(({ about }) => ['assumed', 'failed', 'only loaded'].includes(about))
  if (services.length + returns.length + notes.length === 0) return null
  return el(
    'div',
    { id: 'services' },
    part(
      'For how long each service was there',
      ['service', 'of its instances'],
      services.map((service) => [shortened(service.name, LONGEST_NAME), serviceWords(service)]),
    ),
    part(
      'How soon its units were there again after a reboot',
      ['machine', 'began', 'units', 'all again after'],
      returns.map(returnRow),
    ),
    part(
      'What else is to be known of them',
      ['', ''],
      notes.map(({ about, says }) => [about, shortened(says, LONGEST_NOTE)]),
    ),
  )
}

function part(title: string, heads: readonly string[], rows: readonly (readonly Child[])[]): VNode | null {
  if (rows.length === 0) return null
  const more = rows.length - MOST_ROWS
  return el(
    'div',
    {},
    el('h3', {}, title),
    el(
      'div',
      { class: 'panel' },
      table(
        heads,
        rows.slice(0, MOST_ROWS),
        heads.slice(1).map((_, column) => column),
      ),
    ),
    more > 0 ? el('p', { class: 'muted' }, `… and ${count(more, 'more row')}`) : null,
  )
}

const returnRow = ({ machine, at, units, ms }: Return): readonly Child[] => [
  machine,
  el('span', { class: 'mono' }, clock(at)),
  String(units),
  ms === undefined ? 'not all came back' : spell(ms),
]
