// What else a report says of the units of a run, a line for each: how long they were there, how soon after reboots, what was
// assumed of them, why some failed, why some had no place, and which ones nothing started.

import type { Event, EventOf } from '../history/event.ts'
import { assumptionWords } from './fleet-words.ts'
import { names, reasonWords } from './placement-words.ts'
import { presencesOf } from './presence.ts'
import { returnsOf, returnWords, servicesOf, serviceWords } from './services.ts'
import { count } from './time-words.ts'

const MOST = 6

export interface UnitNote {
  readonly about: 'services' | 'back after reboots' | 'assumed' | 'failed' | 'no place' | 'only loaded'
  readonly says: string
}

export function unitNotes(events: readonly Event[]): readonly UnitNote[] {
  const presences = presencesOf(events)
  const services = servicesOf(presences, events.at(-1)?.at ?? 0)
  const notes: readonly UnitNote[] = [
    { about: 'services', says: listed(services.map((service) => `${service.name}: ${serviceWords(service)}`)) },
    { about: 'back after reboots', says: returnWords(returnsOf(events, presences)) },
    { about: 'assumed', says: listed(assumptionsOf(events)) },
    { about: 'failed', says: listed(failuresOf(events)) },
    { about: 'no place', says: listed(withoutPlaceIn(events)) },
    { about: 'only loaded', says: neverStartedIn(events) },
  ]
  return notes.filter(({ says }) => says !== '')
}

function listed(all: readonly string[]): string {
  const more = all.length - MOST
  return [...all.slice(0, MOST), ...(more > 0 ? [`and ${more} more`] : [])].join('; ')
}

/** `taken for an app that runs: /opt/shop/serve (shop@1.service, shop@2.service)` */
function assumptionsOf(events: readonly Event[]): readonly string[] {
  const programs = new Map<string, Set<string>>()
  for (const event of events) {
    if (event.kind !== 'unit.assumed') continue
    const says = assumptionWords(event)
    programs.set(says, (programs.get(says) ?? new Set()).add(event.unit))
  }
  return [...programs].map(([says, units]) => `${says} (${names([...units])})`)
}

/** The units of which the engine's last word is that no machine can take them. */
function withoutPlaceIn(events: readonly Event[]): readonly string[] {
  const reasons = new Map<string, string>()
  for (const event of events) {
    if (event.kind === 'unit.unplaceable') reasons.set(event.unit, reasonWords(event.why))
    else if (event.kind === 'unit.placed') reasons.delete(event.unit)
  }
  return [...reasons].map(([unit, why]) => `${unit} (${why})`)
}

/** A pass says nothing of these, such as the job of a timer that has not elapsed. */
function neverStartedIn(events: readonly Event[]): string {
  const [loaded, started] = [new Set<string>(), new Set<string>()]
  for (const event of events) {
    if (event.kind === 'unit.asked' && event.targetState === 'loaded') loaded.add(event.unit)
    else if (tellsOfAStart(event)) started.add(event.unit)
  }
  const idle = [...loaded.difference(started)]
  return idle.length === 0 ? '' : `nothing started ${names(idle)} in this run`
}

const tellsOfAStart = (event: Event): event is EventOf<'unit.asked' | 'unit.state' | 'unit.up' | 'unit.failed'> =>
  event.kind === 'unit.up' ||
  event.kind === 'unit.failed' ||
  (event.kind === 'unit.asked' && event.targetState === 'launched') ||
  (event.kind === 'unit.state' && event.active !== 'inactive')

/** The last failure of each unit. */
function failuresOf(events: readonly Event[]): readonly string[] {
  const failures = new Map<string, { readonly last: EventOf<'unit.failed'>; readonly times: number }>()
  for (const event of events) {
    if (event.kind !== 'unit.failed') continue
    failures.set(event.unit, { last: event, times: (failures.get(event.unit)?.times ?? 0) + 1 })
  }
  return [...failures].map(([unit, { last, times }]) => {
    const often = times === 1 ? '' : `, ${count(times, 'time')} in all`
    return `${unit} on ${last.machine} (${last.result}${often})${last.says === '' ? '' : `: ${last.says}`}`
  })
}
