// A unit that ran once may not come back: its container's name is still taken after a reboot, or its port on the machine that it
// was moved to. fleet leaves a failed unit where it is, so the cluster comes to rest without it.

import type { Job } from '../../fleet/snapshot.ts'
import type { EventOf } from '../../history/event.ts'
import type { View } from '../history/view.ts'
import { lastStates, offOf, placeOf, timelinesOf } from './by-subject.ts'
import { ranFrom, type Stay } from './has-run.ts'
import { registryOf } from './registry-history.ts'

/** Where it is to run in the end, has failed, and has not run since it was last to begin there. */
export function leftDown(view: View, name: string): Stay | undefined {
  const failures = [...failuresOf(view, name).between(0, Infinity)]
  const job = failures.length === 0 ? undefined : registryOf(view).at(-1)?.snapshot.jobs.get(name)
  if (job?.unit === undefined || job.targetState !== 'launched') return undefined
  const asked = askedSince(view, job)
  for (const [machine, failure] of new Map(failures.map((each) => [each.machine, each]))) {
    const isThere = lastStates(view).get(placeOf(failure))?.load !== 'not-found'
    if (!isThere || (job.target !== machine && !job.unit.requirements.global)) continue
    const stay = { machine, since: Math.max(asked, offOf(view, machine).lastUntil(Infinity)?.at ?? 0) }
    if (failure.at > stay.since && ranFrom(view, job.unit, stay) === undefined) return stay
  }
  return undefined
}

const isFailure = ({ active, sub }: EventOf<'unit.state'>): boolean => active === 'failed' || sub === 'auto-restart'

/** By unit. */
const failuresOf = timelinesOf('unit.state', (state) => (isFailure(state) ? state.unit : undefined))

/** Since when the registry has asked for this file, state and place without a break. */
function askedSince(view: View, { name, targetState, target, unit }: Job): number {
  let since: number | undefined
  for (const { at, jobs, snapshot } of registryOf(view)) {
    if (!jobs.some((job) => job.name === name)) continue
    const then = snapshot.jobs.get(name)
    const isSame = then?.targetState === targetState && then?.target === target && then?.unit?.hash === unit?.hash
    since = isSame ? (since ?? at) : undefined
  }
  return since ?? 0
}
