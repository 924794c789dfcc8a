// Events of one kind, grouped by what they are about and searchable by time, for judges that often ask what came before or
// after.

import { MACHINES, presenceKey } from '../../fleet/registry/keys.ts'
import type { EventOf, FactKind, MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { fleetIdOf } from './registry-history.ts'
import { Timeline } from '../history/timeline.ts'
import type { View } from '../history/view.ts'

/** @param subjectOf undefined: nobody asks for the event */
export function timelinesOf<K extends FactKind>(
  kind: K,
  subjectOf: (event: EventOf<K>, view: View) => string | undefined,
  timeOf: (event: EventOf<K>) => number = ({ at }) => at,
): (view: View, subject: string) => Timeline<EventOf<K>> {
  const none = new Timeline<EventOf<K>>([], timeOf)
  const bySubject = memoised((view): ReadonlyMap<string | undefined, Timeline<EventOf<K>>> => {
    const groups = Map.groupBy(eventsOf(view, kind), (event) => subjectOf(event, view))
    return new Map([...groups].map(([subject, events]) => [subject, new Timeline(events, timeOf)]))
  })
  return (view, subject) => bySubject(view).get(subject) ?? none
}

export interface OfUnit {
  readonly unit: string
  readonly machine: MachineId
}

/** One unit on one machine, as a subject. */
export const placeOf = ({ unit, machine }: OfUnit): string => `${unit} ${machine}`

/** The same for what the world saw, which calls a machine by its name and not by its id in the registry. */
export const placeByFleetId = ({ unit, machine }: OfUnit, view: View): string =>
  placeOf({ unit, machine: fleetIdOf(view, machine) ?? machine })

/** The id under which the machine's fleet is registered, as a subject. */
export const byFleetId = ({ machine }: { readonly machine: MachineId }, view: View): MachineId | undefined =>
  fleetIdOf(view, machine)

/** By unit and machine. */
export const claimsOn = timelinesOf('unit.claimed', placeOf)
export const statesOn = timelinesOf('unit.state', placeOf)
export const lastStates = memoised(
  (view): ReadonlyMap<string, EventOf<'unit.state'>> =>
    new Map(eventsOf(view, 'unit.state').map((state) => [placeOf(state), state])),
)

/** What each machine has shown last of the unit. */
export const lastStatesOf = (view: View, unit: string): readonly EventOf<'unit.state'>[] =>
  lastByUnit(view).get(unit) ?? []

const lastByUnit = memoised((view) => Map.groupBy(lastStates(view).values(), ({ unit }) => unit))

/** By the machine's id in the registry. */
export const statesAt = timelinesOf('unit.state', ({ machine }) => machine)
export const fencedOf = timelinesOf('fleet.fenced', ({ machine }) => machine)
export const joinedOf = timelinesOf('fleet.joined', ({ machine }) => machine)
export const offOf = timelinesOf('machine.off', byFleetId)

const putsOf = timelinesOf('store.put', ({ key }) => (key.startsWith(MACHINES) ? key : undefined))

/**
 * When the store got the presence with which the machine had joined last by then. It has heard of all that was before, since it knows
 * itself to be there; not so of what came while the answer was on its way.
 */
export function registeredAt(view: View, id: MachineId, until: number): number | undefined {
  const joined = joinedOf(view, id).lastUntil(until)?.at
  return joined && (putsOf(view, presenceKey(id)).lastUntil(joined + CLOCK_SLACK_MS)?.at ?? joined)
}

export const failedOn = timelinesOf('unit.failed', placeByFleetId)
export const upsOn = timelinesOf('unit.up', placeByFleetId)
