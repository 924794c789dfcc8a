// Whether a machine's applications are back: only then does it mark its boot good, and gives the reboot lock on.

import type { MachineId } from '../../history/event.ts'
import type { FleetParts } from '../daemon.ts'
import type { ManagedUnit } from '../manager/manager.ts'
import { orderCircleOf } from '../manager/read/order.ts'
import { owed } from '../placement/owed.ts'
import { desiredOn, type DesiredUnit } from '../placement/desired.ts'
import { lacksUnit, startedBy } from '../placement/ties.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Unit } from '../unit.ts'
import { withUnknown } from './called.ts'

/**
 * How far the desired units have come. `away`: one is not scheduled or not started yet. `silent`: all of them run, but one
 * does not answer requests yet, as far as is known, or may never start.
 */
export type Readiness = 'away' | 'silent' | 'back'

/** The least advanced of several: `away`, then `silent`, then `back`. */
export const together = (each: readonly Readiness[]): Readiness =>
  each.includes('away') ? 'away' : each.includes('silent') ? 'silent' : 'back'

/**
 * The machine is present, no unit waits to be given to a machine that can take it, and everything that is to be here has
 * come as far as it will: one that has failed counts too, or that needs a unit of another machine or one that cannot be used, for waiting does not mend it.
 */
export function readinessOf({ cache, config, session, manager }: FleetParts): Readiness {
  const { snapshot } = cache
  if (snapshot === undefined || session.lease === undefined) return 'away'
  if (snapshot.machines.get(config.machine)?.session !== session.lease) return 'away'
  if (owed(snapshot).commands.some(({ kind }) => kind === 'schedule')) return 'away'
  const here = new Map(manager.units().map((unit) => [unit.name, unit]))
  const wanted = desiredOn(snapshot, config.machine)
  const { units, unknown } = wanted
  const all = withUnknown(wanted, snapshot, config.machine).units
  // its start may wait for the claim or the file of a unit that is left as it is
  const isHeldUp = (unit: Unit): boolean =>
    unknown.length > 0 &&
    here.get(unit.name)?.started !== true &&
    [...startedBy(unit, (name) => all.get(name)?.unit)].some((name) => unknown.includes(name))
  const usable = (name: string): Unit | undefined => {
    const [unit, managed] = [units.get(name)?.unit, here.get(name)]
    return managed && managed.hash === unit?.hash && isRefused(managed.state) ? undefined : unit
  }
  return together(
    [...units].map(([name, desired]) => {
      if (lacksUnit(desired.unit, usable) || isHeldUp(desired.unit)) return 'back'
      const managed = here.get(name)
      const readiness = readinessHere(desired, managed)
      return readiness === 'away' && mayNeverStart(managed?.state, snapshot, config.machine) ? 'silent' : readiness
    }),
  )
}

/**
 * Where units of a machine are ordered in a circle, systemd may refuse a start there, or let it wait for ever. Whether it does depends
 * on which came first. So a unit at rest is waited for as one that does not answer is: for a while.
 */
export function mayNeverStart(
  state: { readonly active: string } | undefined,
  snapshot: Snapshot,
  machine: MachineId,
): boolean {
  if (state?.active !== 'inactive' && state?.active !== 'failed') return false
  return orderCircleOf(Array.from(desiredOn(snapshot, machine).units.values(), ({ unit }) => unit)) !== undefined
}

/** systemd does not start a unit whose file it cannot use, however long one waits. */
export const isRefused = ({ load }: { readonly load: string }): boolean => load === 'bad-setting' || load === 'error'

function readinessHere({ unit, targetState }: DesiredUnit, here: ManagedUnit | undefined): Readiness {
  if (here?.hash !== unit.hash) return 'away'
  if (targetState === 'loaded') return 'back'
  if (isRefused(here.state)) return 'back'
  const { active, sub } = here.state
  if (active === 'inactive' || active === 'failed') return here.started ? 'back' : 'away' // it has had its turn
  if (active === 'active') return here.answers === false || here.answers === 'not-seen' ? 'silent' : 'back'
  return sub === 'auto-restart' ? 'back' : 'away'
}
