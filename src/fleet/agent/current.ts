// How a unit stands on its machine: by what the manager shows, and by what this agent asked of the manager since the file
// was loaded. Historically an agent went by its own memory alone, and one that was restarted let a unit run on that was to
// be stopped (coreos/fleet #993).
//
// A unit that failed or has exited stays launched for the agent that started it (coreos/fleet #1091) or saw it run (adopt.ts).
// One that a new agent finds ended is started once more, as in fleet: it cannot tell whether a start ever was under way.

import type { ManagedUnit } from '../manager/manager.ts'
import { startedBy } from '../placement/ties.ts'
import type { UnitName } from '../unit.ts'

export interface Current {
  readonly name: UnitName
  readonly hash: string
  readonly state: 'loaded' | 'launched'
  /**
   * Whether it may run here. `no`: it needs a claim, and the machine holds none. `unsure`: the snapshot shows a claim of
   * this machine, but this agent has not acquired it itself.
   */
  readonly entitled: 'yes' | 'no' | 'unsure'
}

/** @param asked what this agent last asked of it, if it asked anything */
export function stateOf(unit: ManagedUnit, asked: 'start' | 'stop' | undefined): Current['state'] {
  return asked === 'start' || isUp(unit) ? 'launched' : 'loaded'
}

/** It runs, or is being started. */
export const isUp = ({ state: { active } }: ManagedUnit): boolean => active === 'active' || active === 'activating'

/** Nothing of it runs, and nothing of it will run unless somebody starts it. */
export const isAtRest = (unit: ManagedUnit): boolean =>
  !unit.alive && (unit.state.active === 'inactive' || unit.state.active === 'failed')

/** A process of it may be alive, or will be started without another order. */
export const mayRun = (unit: ManagedUnit): boolean => unit.alive || unit.state.active === 'activating'

/**
 * What systemd may yet start because of units that are on their way out: one that has to be killed has failed, and its `OnFailure=` is
 * started. Their claims are kept until then.
 */
export function calledAtLast(
  units: ReadonlyMap<UnitName, ManagedUnit>,
  isLeaving: (unit: ManagedUnit) => boolean,
): ReadonlySet<UnitName> {
  const leaving = [...units.values()].filter((unit) => !isAtRest(unit) && isLeaving(unit))
  return new Set(leaving.flatMap((unit) => [...startedBy(unit, (name) => units.get(name))]))
}
