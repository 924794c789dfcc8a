// A unit may reboot its machine, past the lock. No world plays that, so a run in which it would have happened shows nothing.

import { type MachineOrder, ordersOf } from '../../fleet/manager/read/orders.ts'
import type { EventOf } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { failedOn, placeOf, statesOn } from './by-subject.ts'
import { isFailure } from './has-run.ts'
import { everyUnitOf } from './registry-history.ts'
import { isAtRest } from './shown-units.ts'

type State = EventOf<'unit.state'>

/** Half a sentence for each unit that has, or would have. */
export function ownReboots(view: View): readonly string[] {
  const said = new Map<string, string>()
  for (const unit of everyUnitOf(view)) {
    for (const { says, when } of ordersOf(unit).toMachine) {
      const state = eventsOf(view, 'unit.state').find(
        (each) => each.unit === unit.name && each.hash === unit.hash && SHOWS[when](view, each),
      )
      if (state === undefined || said.has(unit.name)) continue
      const what = `${when === 'runs' ? 'may take' : 'takes'} ${state.machine} down at ${clock(state.at)}`
      said.set(unit.name, `${unit.name} ${what} without the lock (${says}), which no trial plays`)
    }
  }
  return [...said.values()]
}

const SHOWS: Readonly<Record<MachineOrder['when'], (view: View, state: State) => boolean>> = {
  runs: (_, state) => !isAtRest(state) || isFailure(state),
  fails: (_, state) => isFailure(state),
  ends: (view, state) =>
    state.active === 'inactive' &&
    [...statesOn(view, placeOf(state)).between(0, state.at)].some((each) => !isAtRest(each)),
  'is at its start limit': (view, state) =>
    state.active === 'failed' &&
    [...failedOn(view, placeOf(state)).between(state.at - view.tuning.callTimeoutMs, Infinity)].some(
      ({ result, says }) => result === 'start-limit-hit' || /too often|too quickly/.test(says),
    ),
}
