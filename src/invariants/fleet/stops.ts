// When a machine stopped a unit that was running: by its own word, and by what the world saw where it said nothing.

import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { Settings } from '../../fleet/manager/read/settings.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { failedOn, offOf, placeOf, statesOn } from './by-subject.ts'
import { copiesOf, copiesOn, type Copy } from './copies.ts'
import { isLed, isStoppedForAnother } from './for-another.ts'
import { everyUnitOf, fleetIdOf, sharesId, unitOf } from './registry-history.ts'

export interface Stop {
  readonly unit: string
  readonly hash: string
  /** Its id in the registry. */
  readonly machine: MachineId
  /** Of the process that is stopped. */
  readonly up: EventOf<'unit.up'>
  readonly at: number
  /** The event that shows it. */
  readonly id: string
}

export function* stopsIn(view: View): Generator<Stop> {
  /** What was shown last of each copy as it was stopped. */
  const told = new Map<Copy, string>()
  for (const event of eventsOf(view, 'unit.state')) {
    const { unit, hash, machine, sub, at, id } = event
    if (!STOPS.has(sub)) continue
    // of two machines with one id each stops its own
    const copy = [...copiesOn(view, unit, machine).around(at, at - CLOCK_SLACK_MS)].find(
      (each) => !sharesId(view, each.machine) || each.machine === toldBy(event),
    )
    if (copy === undefined || told.get(copy) === sub) continue // a new daemon tells again of a stop that takes long
    // systemd goes through the same states, and runs its ExecStop=, once the process has ended by itself or was killed, as the
    // fence does. An end that was asked for may be noted before the stop that asked.
    const { up, end } = copy
    const isOver = end?.kind === 'unit.down' && end.at <= at && (told.has(copy) || !wasAsked(end))
    told.set(copy, sub)
    if (!isOver) yield { unit, hash, machine, up, at, id }
  }
  for (const copy of copiesOf(view)) if (!told.has(copy)) yield* untold(view, copy)
}

/** Running units that their machine killed without asking them to end, as a fence does. */
export function* killsIn(view: View): Generator<EventOf<'unit.state'>> {
  for (const event of eventsOf(view, 'unit.state')) {
    if (event.sub !== 'stop-sigkill') continue
    const [copy] = copiesOn(view, event.unit, event.machine).around(event.at)
    if (copy?.end?.kind !== 'unit.down' || copy.end.asked === true || copy.end.at < event.at) continue
    const file = unitOf(view, event.unit, event.hash)
    if (file !== undefined && isLeftAlone(view, file)) yield event
  }
}

/** systemd itself ends what has run for long enough or fails to start, and stops units for the sake of others. */
export const isSystemdsOwn = (view: View, stop: Stop): boolean =>
  unitOf(view, stop.unit, stop.hash)?.options.some(({ name }) => name === 'RuntimeMaxSec') === true ||
  startFailed(view, stop) ||
  isStoppedForAnother(view, stop)

/** It took too long, or a command after the start failed. */
function startFailed(view: View, stop: Stop): boolean {
  const shown = [...statesOn(view, placeOf(stop)).between(stop.up.at - CLOCK_SLACK_MS, stop.at)]
  if (shown.some(({ active }) => active === 'active')) return false
  // systemd tells why only when the stop is over, and the machine or the run may end first
  const until = offOf(view, stop.machine).firstFrom(stop.at)?.at ?? Infinity
  const states = statesOn(view, placeOf(stop))
  const isStopping = states.between(stop.at, until).every(({ active }) => active === 'deactivating')
  if (isStopping && states.hasBetween(stop.at, until)) return true
  const result = failedOn(view, placeOf(stop)).firstFrom(stop.at)?.result
  return result === 'timeout' || (result === 'exit-code' && shown.some(({ sub }) => sub === 'start-post'))
}

/** When the unit was last shown at rest before the process came up: its start was ordered no earlier. */
export function restedAt(view: View, stop: Stop): number {
  const states = statesOn(view, placeOf(stop))
  for (let shown = states.lastUntil(stop.up.at); shown; shown = states.lastBefore(shown.at)) {
    const atOnce = [...states.between(shown.at, shown.at)]
    if (atOnce.some(({ active }) => active === 'inactive' || active === 'failed')) return shown.at
  }
  return stop.up.at
}

/** What systemd shows while it stops a unit. */
const STOPS: ReadonlySet<string> = new Set(['stop', 'stop-sigterm'])

/** In a history that does not say who was asked, only the signal tells. */
const wasAsked = ({ asked, how }: EventOf<'unit.down'>): boolean => asked === true || how === 'killed by SIGTERM'

/** A machine that goes down tells of no stop any more, however long that takes. So one that is off later is left out. */
function* untold(view: View, { unit, machine: host, up, end }: Copy): Generator<Stop> {
  if (end?.kind !== 'unit.down' || !wasAsked(end)) return
  const [machine, file] = [fleetIdOf(view, host), unitOf(view, unit, up.hash)]
  if (machine === undefined || file === undefined || offOf(view, machine).hasBetween(end.at, Infinity)) return
  if (isLeftAlone(view, file)) yield { unit, hash: up.hash, machine, up, at: end.at, id: end.id }
}

/** What makes systemd stop nothing by itself. */
const HARMLESS: ReadonlySet<string> = new Set(['Description', 'ExecStart', 'Restart', 'TimeoutStopSec'])

/** Whether systemd stops the unit only when it is told to. */
export const isLeftAlone = (view: View, file: Unit): boolean =>
  isPlain(file) &&
  !isLed(view, file.name) &&
  !everyUnitOf(view).some((other) => tiesOf(other).rivals.includes(file.name))

/** No more than a process, which is gone when the unit is at rest. */
export const isPlain = ({ options }: Unit): boolean =>
  options.every(({ section, name }) => section.startsWith('X-') || HARMLESS.has(name))

/** How long such a unit has to end once it is asked. To systemd 0 is no limit. */
export function stopTimeoutOf({ tuning }: View, { options }: Unit): number {
  const own = new Settings(options).span('Service', 'TimeoutStopSec')
  return own === 0 ? Infinity : (own ?? tuning.fleet?.stopTimeoutMs ?? 0)
}

/** A name with a specifier of the machine, such as %H, may be any. */
export const isStartedByAny = (view: View, name: string): boolean =>
  everyUnitOf(view).some((other) => tiesOf(other).starts.some((started) => started === name || started.includes('%')))
