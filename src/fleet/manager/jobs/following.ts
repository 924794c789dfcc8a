// The orders that systemd gives itself when a unit changes without a job. Each is worked out only when the one before has been taken.
//
// Source: src/core/unit.c, retroactively_stop_dependencies and retroactively_start_dependencies.

import type { UnitName } from '../../unit.ts'
import type { Link, Links } from './links.ts'
import { isUp } from './state.ts'
import type { Order, Units } from './transaction.ts'

/** Stops those that end with a unit. */
export const afterEnd = (name: UnitName, links: Links, units: Units): Iterable<Order> =>
  stopsOf(links.of('endsWith', name), units)

/** A unit that waits for its restart counts as one that is starting: those that it need not wait for are seen to now. */
export function* beforeRestart(name: UnitName, links: Links, units: Units): Iterable<Order> {
  const of = (link: Link): readonly UnitName[] => links.of(link, name)
  for (const unit of [...of('requires'), ...of('wants')]) {
    if (isUp(units.state(unit)) || of('after').includes(unit)) continue
    yield { unit, kind: 'start', yields: !of('requires').includes(unit) }
  }
  yield* stopsOf([...of('conflicts'), ...of('conflictedBy')], units)
}

function* stopsOf(names: readonly UnitName[], units: Units): Iterable<Order> {
  for (const unit of names) if (isUp(units.state(unit))) yield { unit, kind: 'stop' }
}
