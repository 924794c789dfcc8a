// The units of a machine that are only to be loaded, and that systemd may start for others, by one version of the registry.

import { desiredOn } from '../../fleet/placement/desired.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { TargetState, UnitName } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { onCall } from '../rules/ties.ts'

/**
 * systemd goes by files, so a unit whose target state cannot be read takes part: others start it, and what it needs is needed still.
 * @param mayRun whether such a unit may be running there. Absent: each may
 */
export function onCallOn(
  snapshot: Snapshot,
  machine: MachineId,
  mayRun: (unreadable: UnitName) => boolean = () => true,
): ReadonlySet<UnitName> {
  const { units, unknown } = desiredOn(snapshot, machine)
  if (unknown.length === 0) return onCall(units)
  const unreadable = unknown.flatMap((name) => snapshot.jobs.get(name) ?? [])
  const calledWith = (jobs: readonly Job[], targetState: TargetState): ReadonlySet<UnitName> =>
    onCall(
      new Map([...jobs.flatMap(({ name, unit }) => (unit ? [[name, { unit, targetState }] as const] : [])), ...units]),
    )
  const placed = unreadable.filter(({ target }) => target === machine)
  const running = unreadable.filter(
    ({ name, unit, target, targetState }) =>
      targetState !== 'loaded' && (target === machine || unit?.requirements.global === true) && mayRun(name),
  )
  return new Set([...calledWith(placed, 'loaded'), ...calledWith(running, 'launched')])
}
