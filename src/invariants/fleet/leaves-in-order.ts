import type { Snapshot } from '../../fleet/snapshot.ts'
import type { EventOf } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import type { Reboot, View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { offOf } from './by-subject.ts'
import { copiesAt } from './copies.ts'
import { isDisturbed } from './going-down.ts'
import { fleetIdOf, registryAsOf, sharesId } from './registry-history.ts'

interface Departure {
  readonly reboot: Reboot
  readonly id: string
  readonly off: EventOf<'machine.off'>
}

/**
 * Whoever goes without a word is waited for, and its units with it, until it has been away for two lifetimes of a lease. Judged
 * where nothing but the reboot happened, and every unit has stopped. Source: coreos/fleet #149 (units of a machine that was shut
 * down did not move).
 */
export const leavesInOrder: Invariant = {
  id: 'leaves-in-order',
  promise: 'Undisturbed, a machine that reboots by itself has left the registry before it is off, with all its claims.',
  nature: 'safety',
  cases: 'reboot',
  judge: (view) =>
    each(departures(view), ({ reboot: { machine, started }, id, off }) => {
      const left = leftIn(registryAsOf(view, off.at + CLOCK_SLACK_MS), id)
      if (left === undefined) return undefined
      return {
        says: `${machine} was off at ${clock(off.at)}, and ${left} still.`,
        at: off.at,
        events: [started.id, off.id],
      }
    }),
}

/** What the registry still has of the machine, as half a sentence. */
function leftIn(registry: Snapshot | undefined, id: string): string | undefined {
  if (registry === undefined) return undefined
  if (registry.machines.has(id)) return 'it was in the registry'
  const [claimed] = [...registry.claims].find(([, holder]) => holder === id) ?? []
  if (claimed !== undefined) return `it held the claim of ${claimed}`
  return registry.leader?.machine === id ? 'its engine had the lead' : undefined
}

function* departures(view: View): Generator<Departure> {
  for (const reboot of view.reboots) {
    const { machine, started } = reboot
    const id = fleetIdOf(view, machine)
    if (id === undefined || sharesId(view, machine)) continue
    const off = offOf(view, id).firstFrom(started.at)
    if (off?.why !== 'reboot' || isDisturbed(view, reboot, off.at)) continue
    if ([...copiesAt(view, machine).around(off.at)].some(({ end }) => end === undefined || end === off)) continue
    yield { reboot, id, off }
  }
}
