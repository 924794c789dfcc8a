// What one version of the registry wants of a unit on a machine.

import { desiredOn } from '../../fleet/placement/desired.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { OfUnit } from './by-subject.ts'
import { onCallOn } from './on-call.ts'

/**
 * On call: it is only to be loaded, and one that is to run, or may be, has systemd start it. Absent: the machine is not in the registry, and so
 * nothing there is about it.
 */
export type Wanted = 'yes' | 'on call' | 'no' | 'absent'

/** @param mayRun as `onCallOn` has it */
export function wantedOn(
  snapshot: Snapshot,
  { unit, machine, hash }: OfUnit & { readonly hash: string },
  mayRun?: (unreadable: string) => boolean,
): Wanted {
  if (!snapshot.machines.has(machine)) return 'absent'
  const job = snapshot.jobs.get(unit)
  if (job?.unit?.hash !== hash) return 'no'
  if (job.targetState === 'loaded') return onCallOn(snapshot, machine, mayRun).has(unit) ? 'on call' : 'no'
  if (job.targetState !== 'launched') return 'no'
  // what the machine makes of all its units takes much longer to find out
  if (job.target !== machine && !job.unit.requirements.global) return 'no'
  return desiredOn(snapshot, machine).units.has(unit) ? 'yes' : 'no'
}
