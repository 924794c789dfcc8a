// The states of a machine's units, as they are published in the registry. Changes are also recorded in the history.

import type { FleetFact, MachineId } from '../../history/event.ts'
import { type Program, record } from '../../runtime/operation.ts'
import type { ManagedUnit } from '../manager/manager.ts'
import type { UnitState } from '../registry/codecs.ts'
import type { UnitName } from '../unit.ts'

/** Brings `latest` up to date with what the manager shows. */
export function* note(
  latest: Map<UnitName, UnitState>,
  units: readonly ManagedUnit[],
  machine: MachineId,
  isLaunched: (unit: ManagedUnit) => boolean,
): Program<void> {
  const gone = new Set(latest.keys())
  for (const unit of units) {
    const { name, hash } = unit
    const [launched, silent] = [isLaunched(unit), unit.answers === false]
    const early = launched && isEarly(unit)
    const state = {
      unit: name,
      machine,
      ...unit.state,
      hash,
      launched,
      ...(silent && { silent }),
      ...(early && { early }),
    }
    const before = latest.get(name)
    gone.delete(name)
    latest.set(name, state)
    if (before === undefined || shownOf(before) !== shownOf(state)) yield* record(factOf(state))
  }
  for (const name of gone) {
    const before = latest.get(name) as UnitState
    latest.delete(name)
    yield* record(factOf({ ...before, load: 'not-found', active: 'inactive', sub: 'dead' }))
  }
}

/** To other machines it would look like one that has run and ended, or like one that answers. */
const isEarly = ({ state, started, answers }: ManagedUnit): boolean =>
  state.active === 'inactive' || state.active === 'failed'
    ? !started
    : state.active === 'active' && answers === 'not-seen'

/** A unit's state has to be published again only if this text has changed. */
export const textOf = (state: UnitState): string =>
  `${shownOf(state)} ${state.launched} ${state.silent === true} ${state.early === true}`

const shownOf = ({ load, active, sub, hash }: UnitState): string => `${load} ${active} ${sub} ${hash}`

const factOf = ({ unit, machine, load, active, sub, hash }: UnitState): FleetFact => ({
  kind: 'unit.state',
  unit,
  machine,
  load,
  active,
  sub,
  hash,
})
