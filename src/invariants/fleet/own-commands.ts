// A start takes as long as the unit's own commands do: a job, a large pull, a loop that waits for something. A stop takes as
// long as its file allows. No platform can hurry either.

import { tiesOf } from '../../fleet/manager/read/ties.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import { BY_UNIT } from '../../machine/reboot.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { type Settling, toleratedMs } from '../history/settling.ts'
import type { View } from '../history/view.ts'
import { circleOf, withItsNeeds } from '../rules/ties.ts'
import { downsOn, failedOn, lastStates, offOf, placeOf, statesOn } from './by-subject.ts'
import { isOwnEnd } from './copies.ts'
import { registryOf, unitOf } from './registry-history.ts'
import { isAtRest, isStarting, isStartingOrStopping } from './shown-units.ts'

type State = EventOf<'unit.state'>

/**
 * Half a sentence about a unit that is still at it when the run ends, for long or again and again; undefined: none is.
 * @param only absent: any unit
 */
export function busyWithItself(view: View, settling: Settling, only?: string): string | undefined {
  for (const state of lastStates(view).values()) {
    const { unit, hash, machine, at } = state
    const file = unit === (only ?? unit) && isStartingOrStopping(state) ? unitOf(view, unit, hash) : undefined
    if (file === undefined || offOf(view, machine).hasBetween(at, Infinity)) continue
    const how =
      forLong(view, state, file, settling) ??
      againAndAgain(view, state, file, settling) ??
      inACircle(view, state, file, settling)
    if (how !== undefined) return `${unit} ${how}`
  }
  return only === undefined ? (keepsRebooting(view, settling) ?? calledOff(view, settling)) : undefined
}

/** More than once while the cluster was to settle, and so late that what is wrong at the end may come of it. */
function keepsRebooting(view: View, { settle, judged }: Settling): string | undefined {
  const ordered = eventsOf(view, 'reboot.started').filter(({ strategy, at }) => strategy === BY_UNIT && at >= settle.at)
  const last = ordered.at(-1)
  if (last === undefined || ordered.length < 2 || last.at < judged.at - toleratedMs(view)) return undefined
  return `${last.orderedBy ?? 'a unit'} reboots machines until the run ends`
}

/** A unit whose start does not get through: each time that fleet asks for it, one that it needs ends before that. */
function calledOff(view: View, { settle, judged }: Settling): string | undefined {
  const jobs = registryOf(view).at(-1)?.snapshot.jobs
  for (const state of lastStates(view).values()) {
    const { unit: file, targetState } = jobs?.get(state.unit) ?? {}
    if (file === undefined || targetState !== 'launched' || !isAtRest(state)) continue
    const ending = withItsNeeds(file, (name) => jobs?.get(name)?.unit).find(({ name }) => {
      const ends = [...downsOn(view, placeOf({ ...state, unit: name })).between(settle.at, Infinity)].filter(isOwnEnd)
      return name !== file.name && ends.length >= 3 && ends.some(({ at }) => at >= judged.at - toleratedMs(view))
    })
    if (ending)
      return `${file.name} does not start on ${state.machine}: ${ending.name}, which it needs, ends again and again`
  }
  return undefined
}

function forLong(view: View, state: State, file: Unit, { judged }: Settling): string | undefined {
  const { machine, active, at } = state
  const isLong = (since: number): boolean => judged.at - since >= toleratedMs(view) / 2
  if (active === 'deactivating' && has(file, OWN_STOP) && isLong(at)) {
    return `has been stopping on ${machine} since ${clock(at)}: its file allows for longer than the run`
  }
  const since = hasCommands(file) ? startingSince(view, state) : Infinity
  return isLong(since)
    ? `has been starting on ${machine} since ${clock(since)}: its own commands take longer than the run`
    : undefined
}

function againAndAgain(view: View, state: State, file: Unit, { settle, judged }: Settling): string | undefined {
  const secondFailure = (unit: string) =>
    [...failedOn(view, placeOf({ ...state, unit })).between(settle.at, judged.at)][1]
  const again = secondFailure(state.unit)
  if (again === undefined) {
    const failing = tiesOf(file).follows.find(secondFailure)
    return failing && `is started anew on ${state.machine} with ${failing}, which fails again and again`
  }
  const where = `on ${state.machine} again and again (${again.result})`
  if (hasCommands(file)) return `fails to start ${where}`
  if (has(file, OWN_END)) return `is ended by systemd ${where}`
  return has(file, NO_LIMIT) ? `fails ${where}` : undefined
}

/** A circle of units that are only loaded is fleet's to end. */
function inACircle(view: View, state: State, file: Unit, { settle, judged }: Settling): string | undefined {
  const jobs = registryOf(view).at(-1)?.snapshot.jobs
  const circle = circleOf(file, (name) => jobs?.get(name)?.unit)
  const isWanted = circle.some(({ name }) => jobs?.get(name)?.targetState === 'launched')
  if (!isWanted || !circle.some((unit) => has(unit, AT_ITS_END))) return undefined
  const states = [...statesOn(view, placeOf(state)).between(settle.at, judged.at)]
  const rounds = states.filter((each, i) => isStarting(each) && !isStarting(states[i - 1])).length
  if (rounds < 3) return undefined
  const names = circle.map(({ name }) => name).join(', ')
  return `is started on ${state.machine} again and again: ${names} start each other in a circle`
}

/** With these its end starts others. */
const AT_ITS_END = /^On(?:Success|Failure)$/

/** With these it may take longer to stop than the cluster's `stopTimeoutMs`. */
const OWN_STOP = /^(?:Timeout(?:Stop|Abort)?Sec|SendSIGKILL)$/

/** With these systemd stops it without being told to. */
const OWN_END = /^(?:RuntimeMax|Watchdog)Sec$/

/** With this it may be restarted for ever, and hardly be seen to wait in between. */
const NO_LIMIT = /^StartLimitInterval(?:Sec)?$/

const has = ({ options }: Unit, settings: RegExp): boolean => options.some(({ name }) => settings.test(name))

/** Whether its start is more than that of one process. */
const hasCommands = ({ options }: Unit): boolean =>
  options.some(({ name, value }) => /^ExecStart(?:Pre|Post)$/.test(name) || (name === 'Type' && value !== 'simple'))

/** Also through starts that failed, and that systemd has begun anew. Infinity: it is not starting. */
function startingSince(view: View, state: State): number {
  let since = Infinity
  let hasFailed = false
  for (const each of [...statesOn(view, placeOf(state)).between(-Infinity, Infinity)].toReversed()) {
    if (each.sub === 'auto-restart') hasFailed = true
    else if (isStarting(each)) [since, hasFailed] = [each.at, false]
    else if (!hasFailed || each.active !== 'deactivating') break
  }
  return since
}
