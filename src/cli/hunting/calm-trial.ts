// Before a hunt with one's own units on one's own cluster: do they run at all? Schedules in which one does not are undecided, and
// the hunt would not say why.

import type { DrawnUnit } from '../../actions/units-arbitrary.ts'
import { runTrialNow } from '../../harness/trial.ts'
import { steadyState } from '../../invariants/fleet/steady-state.ts'
import { whyNotRun } from '../../invariants/fleet/why-not-run.ts'
import { eventsOf } from '../../invariants/history/kinds.ts'
import { type View, viewOf } from '../../invariants/history/view.ts'
import { reference } from '../../machine/reference.ts'
import { REALISTIC } from '../../machine/tuning.ts'
import { fleetTimes } from '../../schedule/fleet-arbitrary.ts'
import { withUnits } from '../../schedule/with-units.ts'
import { simWorld } from '../../worlds/sim/sim-world.ts'
import type { OwnCluster } from '../topologies.ts'

export interface NotRunning {
  readonly why: string
  /** No other one runs either. */
  readonly isAll: boolean
}

/** Starts them on the reference, without any fault. Undefined: all run. */
export function notRunning(
  { topology, tuning = REALISTIC, startsAt, apps }: OwnCluster,
  units: readonly DrawnUnit[],
): NotRunning | undefined {
  const setting = { topology, tuning: tuning.fleet ? tuning : fleetTimes(tuning), startsAt, apps }
  const calm = withUnits({ seatrial: 'schedule', version: 1, seed: 1, ...setting, steps: [] }, units)
  if (calm === undefined) return undefined
  const { judgement, recording } = runTrialNow(simWorld, calm, reference)
  const verdict = judgement.invariants.find(({ id }) => id === steadyState.id)?.verdict
  const view = viewOf(calm, recording.events)
  const why = verdict?.kind === 'undecided' ? verdict.why : withoutPlace(view)
  return why === undefined ? undefined : { why, isAll: eventsOf(view, 'unit.up').length === 0 }
}

/** The promise excuses such a unit as long as others run. */
function withoutPlace(view: View): string | undefined {
  const placed = new Set(eventsOf(view, 'unit.placed').map(({ unit }) => unit))
  const unit = eventsOf(view, 'unit.unplaceable').find((event) => !placed.has(event.unit))?.unit
  return unit && `${unit} ${whyNotRun(view, unit)}`
}
