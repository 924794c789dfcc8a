// What happened to units and to the machines of fleet, by unit and machine, and searchable by time.

import { MACHINES, presenceKey } from '../../fleet/registry/keys.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { fleetIdOf } from './registry-history.ts'
import { timelinesOf } from '../history/timelines.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'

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
export const downsOn = timelinesOf('unit.down', placeByFleetId)

/** By the name of the machine, which may have a twin. */
export const joinsOf = timelinesOf('fleet.joined', toldBy)
