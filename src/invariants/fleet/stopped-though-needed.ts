import { jobKey } from '../../fleet/registry/keys.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import type { Tuning } from '../../machine/tuning.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { statesAt } from './by-subject.ts'
import { copiesOf, type Copy, endOf } from './copies.ts'
import { leftBy } from './pending-on.ts'
import { fleetIdOf, registryAt, registryDuring, sharesId, unitOf } from './registry-history.ts'
import { wantedOn } from './wanted-on.ts'

/** An order to stop a unit that ran as it was to, and that another one on its machine has systemd start. */
interface Order {
  readonly written: EventOf<'store.put'>
  readonly copy: Copy
  /** Of the machine in the registry. */
  readonly id: MachineId
  /** By then the machine has had time to begin. */
  readonly dueAt: number
}

/**
 * A unit that is only to be loaded may run for the sake of another, so the other promises let it. That is no reason to go on with
 * one that an operator has stopped: fleet hands the order to systemd, which takes down what requires the unit.
 */
export const stoppedThoughNeeded: Invariant = {
  id: 'stopped-though-needed',
  promise: 'Undisturbed, a running unit that an operator stops is stopped, also where another one needs it.',
  nature: 'safety',
  cases: 'stop',
  judge: (view) =>
    each(ordersIn(view), (order) => {
      const { written, copy, dueAt } = order
      if (endOf(copy) <= dueAt || mayBeUnderWay(view, order)) return undefined
      return {
        says: `${copy.unit} was to stop from ${clock(written.at)} on, and at ${clock(dueAt)} it still ran on ${copy.machine}, which had done nothing about that${leftBy(unitOf(view, copy.unit, copy.up.hash))}.`,
        at: dueAt,
        events: [copy.up.id, written.id],
      }
    }),
}

/** So long after the order a machine has begun. */
export const stopWithinMs = ({ callTimeoutMs, fleet }: Tuning): number =>
  4 * callTimeoutMs + (fleet?.agentIntervalMs ?? 0)

function* ordersIn(view: View): Generator<Order> {
  const writes = eventsOf(view, 'store.put').filter(({ value }) => value === 'loaded')
  if (writes.length === 0) return
  const copies = Map.groupBy(copiesOf(view), ({ unit }) => jobKey(unit, 'target-state'))
  for (const written of writes) {
    const [since, dueAt] = [written.at - 2 * view.tuning.callTimeoutMs, written.at + stopWithinMs(view.tuning)]
    if (dueAt > view.endedAt || !isCalm(view, since, dueAt)) continue
    for (const copy of copies.get(written.key) ?? []) {
      const id = fleetIdOf(view, copy.machine)
      if (id === undefined || sharesId(view, copy.machine) || copy.up.at > since || endOf(copy) < written.at) continue
      const order = { written, copy, id, dueAt }
      if (turnsAtOrder(view, order, since)) yield order
    }
  }
}

/** It was to run for long enough that its machine knew, and has been on call ever since the order. */
function turnsAtOrder(view: View, { written, copy, id, dueAt }: Order, since: number): boolean {
  const place = { unit: copy.unit, machine: id, hash: copy.up.hash }
  const after = registryAt(view, written.revision)
  if (after === undefined || wantedOn(after, place) !== 'on call') return false
  return registryDuring(view, since, dueAt).every(
    (registry) => wantedOn(registry, place) === (registry.revision < written.revision ? 'yes' : 'on call'),
  )
}

/** systemd first stops the units that come after it, which may take as long as their files say. */
function mayBeUnderWay(view: View, { written, copy, id, dueAt }: Order): boolean {
  const states = statesAt(view, id)
  if (states.hasBetween(written.at, dueAt)) return true
  const last = new Map([...states.between(copy.up.at, written.at)].map(({ unit, active }) => [unit, active]))
  return [...last.values()].includes('deactivating')
}
