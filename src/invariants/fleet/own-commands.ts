// A start takes as long as the unit's own commands do: a job, a large pull, a loop that waits for something. A stop takes as
// long as its file allows. No platform can hurry either.

import type { Unit } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { type Settling, toleratedMs } from '../history/settling.ts'
import type { View } from '../history/view.ts'
import { failedOn, lastStates, offOf, placeOf, statesOn } from './by-subject.ts'
import { unitOf } from './registry-history.ts'
import { isStarting, isStartingOrStopping } from './shown-units.ts'

/** Half a sentence about a unit that is still at them when the run ends, for long or again and again; undefined: none is. */
export function busyWithItself(view: View, { settle, judged }: Settling): string | undefined {
  for (const [place, state] of lastStates(view)) {
    const { unit, hash, machine, at } = state
    const file = unitOf(view, unit, hash)
    if (!isStartingOrStopping(state) || !file || offOf(view, machine).hasBetween(at, Infinity)) continue
    if (state.active === 'deactivating' && hasOwnStop(file) && judged.at - at >= toleratedMs(view) / 2) {
      return `${unit} has been stopping on ${machine} since ${clock(at)}: its file allows for longer than the run`
    }
    if (!hasCommands(file)) continue
    const since = startingSince(view, state)
    if (judged.at - since >= toleratedMs(view) / 2) {
      return `${unit} has been starting on ${machine} since ${clock(since)}: its own commands take longer than the run`
    }
    const [, again] = failedOn(view, place).between(settle.at, judged.at)
    if (again) return `${unit} fails to start on ${machine} again and again (${again.result})`
  }
  return undefined
}

/** Whether its start is more than that of one process. */
const hasCommands = ({ options }: Unit): boolean =>
  options.some(({ name, value }) => /^ExecStart(?:Pre|Post)$/.test(name) || (name === 'Type' && value !== 'simple'))

/** Whether it may take longer to stop than the cluster's `stopTimeoutMs`. */
const hasOwnStop = ({ options }: Unit): boolean =>
  options.some(({ name }) => /^(?:Timeout(?:Stop|Abort)?Sec|SendSIGKILL)$/.test(name))

/** Infinity: it is not starting. */
function startingSince(view: View, state: EventOf<'unit.state'>): number {
  const all = [...statesOn(view, placeOf(state)).between(-Infinity, Infinity)]
  return all[all.findLastIndex((each) => !isStarting(each)) + 1]?.at ?? Infinity
}
