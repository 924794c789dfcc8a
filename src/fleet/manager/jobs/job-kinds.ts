// The kinds of systemd's jobs: how two for one unit go together, and which of two for ordered units comes first.
//
// Source: src/core/job.c, job_merging_table and job_compare.

import type { UnitName } from '../../unit.ts'
import type { Links } from './links.ts'

/** `verify`: it has to be up already. A `restart` turns into a `start` once its unit is down. */
export type JobKind = 'start' | 'stop' | 'restart' | 'verify'

/** Each does all that those before it do. */
const UPWARDS: readonly (JobKind | undefined)[] = ['verify', 'start', 'restart']

export const contradict = (one: JobKind, other: JobKind): boolean => (one === 'stop') !== (other === 'stop')

/** The job that a unit has after it was given a new one. */
export const merged = (old: JobKind | undefined, kind: JobKind): JobKind =>
  old !== undefined && kind !== 'stop' && UPWARDS.indexOf(old) > UPWARDS.indexOf(kind) ? old : kind

export const takesDown = (kind: JobKind | undefined): boolean => kind === 'stop' || kind === 'restart'

/** Whose jobs that of a unit waits for: a start for all of those that come before it, and any for the stops of those that come after. */
export function waitsFor(
  unit: UnitName,
  links: Links,
  jobOf: (unit: UnitName) => JobKind | undefined,
): readonly UnitName[] {
  const later = links.of('before', unit).filter((other) => takesDown(jobOf(other)))
  if (takesDown(jobOf(unit))) return later
  return [...links.of('after', unit).filter((other) => jobOf(other) !== undefined), ...later]
}

const TYPES = ['.path', '.timer', '.automount', '.socket', '.target', '.swap', '.mount', '.service']

const rank = (unit: UnitName): number => TYPES.findIndex((type) => unit.endsWith(type))

/** Jobs that may begin at once do so in this order. Source: compare_job_priority in src/core. */
export const byPriority = (a: UnitName, b: UnitName): number => rank(a) - rank(b) || (a < b ? -1 : 1)
