import { LEADER_KEY } from '../../fleet/registry/keys.ts'
import type { MachineId } from '../../history/event.ts'
import { hasFleet } from '../../machine/topology.ts'
import { type Chance, firstChance } from '../history/chances.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { writesOf } from '../history/writes-of-key.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { type FailoverStep, failoverStepsIn } from './failover-steps.ts'
import { fleetIdOf, registryAt, registryDuring, sharedIdsIn } from './registry-history.ts'

/**
 * These times are how long an app is down when its machine dies. `minority-tolerated` allows for the worst case of all of them together,
 * and so lets a single one take twice as long; nor does it speak of two machines that are out.
 */
export const failoverInTime: Invariant = {
  id: 'failover-in-time',
  promise: 'When machines die, their leases end, another engine leads and their units are set free, each in its time.',
  nature: 'safety',
  cases: 'failover step',
  judge(view) {
    // who is meant by an id that two machines have, the registry does not say
    if (!hasFleet(view.topology) || sharedIdsIn(view.topology).size > 0) return held(0)
    let judged = 0
    for (const step of failoverStepsIn(view)) {
      const withinMs = step.ownMs + 2 * view.tuning.callTimeoutMs
      if (step.until - step.since.at <= withinMs) judged++
      else {
        const violation = overdue(view, step, withinMs)
        if (violation) return violated(violation)
      }
    }
    return held(judged)
  },
}

function overdue(
  view: View,
  { since, until, by, cause, pending }: FailoverStep,
  withinMs: number,
): Violation | undefined {
  const open = { from: since.at, until: Math.min(until, view.endedAt) }
  for (const machine of by ?? [undefined]) {
    const chance = firstChance(view, machine, open, withinMs)
    if (chance === undefined || (machine !== undefined && !mayLead(view, machine, chance))) continue
    const who = machine === undefined ? 'the store' : `the engine of ${machine}`
    const says = `${cause}, and at ${clock(chance.until)} ${pending}; nothing had disturbed ${who} since ${clock(chance.from)}.`
    return { says, at: chance.until, events: [since.id] }
  }
  return undefined
}

/** It has its session, and no record stands in its way: all engines have the version that the first leader wrote. */
function mayLead(view: View, machine: MachineId, { from, until }: Chance): boolean {
  const id = fleetIdOf(view, machine) ?? ''
  const version = registryAt(view, writesOf(view, LEADER_KEY)[0]?.revision ?? 0)?.engineVersion ?? 0
  return registryDuring(view, from, until).every(({ machines, unreadable, engineVersion }) => {
    const own = machines.get(id)
    return own !== undefined && !own.lost && unreadable.length === 0 && engineVersion <= version
  })
}
