// A unit may take its machine down, past the lock. A run in which that was due and was not played shows nothing, nor does
// one in which a machine never stayed up.

import { machineOrdersOf, type Occasion } from '../../fleet/manager/read/machine-orders.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { BY_UNIT } from '../../machine/reboot.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import type { Reboot, View } from '../history/view.ts'
import { failedOn, placeOf, statesOn } from './by-subject.ts'
import { isFailure } from './has-run.ts'
import { everyUnitOf } from './registry-history.ts'
import { isAtRest } from './shown-units.ts'

type State = EventOf<'unit.state'>

/** Half a sentence for each unit that would have. */
export function unplayedReboots(view: View): readonly string[] {
  const said = new Map<string, string>()
  for (const unit of everyUnitOf(view)) {
    for (const { says, when, kind } of machineOrdersOf(unit)) {
      // an action is played whenever it is due, and a command only if the unit comes so far
      if (kind !== 'other' && ((kind === 'reboot' && when !== 'runs') || hasRebooted(view, unit.name))) continue
      const state = eventsOf(view, 'unit.state').find(
        (each) => each.unit === unit.name && each.hash === unit.hash && SHOWS[when](view, each),
      )
      if (state === undefined || said.has(unit.name)) continue
      const what = `${kind === 'other' && when !== 'runs' ? 'takes' : 'may take'} ${state.machine} down at ${clock(state.at)}`
      const why = kind === 'other' ? 'no trial plays' : 'this run has not tried'
      said.set(unit.name, `${unit.name} ${what} without the lock (${says}), which ${why}`)
    }
  }
  return [...said.values()]
}

/** Half a sentence for each unit that has rebooted a machine twice with no good boot between. */
export function rebootLoops(view: View): readonly string[] {
  const said = new Map<string, string>()
  const last = new Map<MachineId, Reboot>()
  for (const reboot of view.reboots) {
    const { machine, started, ended } = reboot
    if (started.strategy !== BY_UNIT) continue
    const [before, unit] = [last.get(machine), started.orderedBy ?? 'a unit']
    if (before && before.ended === ended && !said.has(unit))
      said.set(unit, `${unit} reboots ${machine} again and again, before its boot is good`)
    last.set(machine, reboot)
  }
  return [...said.values()]
}

const hasRebooted = (view: View, unit: string): boolean =>
  view.reboots.some(({ started }) => started.orderedBy === unit)

const SHOWS: Readonly<Record<Occasion, (view: View, state: State) => boolean>> = {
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
