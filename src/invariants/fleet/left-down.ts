// A unit that ran once may not come back: its container's name is still taken after a reboot, or its port on the machine that it
// was moved to. fleet leaves a unit where it is once it has started it, so the cluster comes to rest without it.

import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf } from '../../history/event.ts'
import type { Tuning } from '../../machine/tuning.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { activeTimesOf } from './active-times.ts'
import { byFleetId, failedOn, lastStatesOf, offOf, placeOf, statesOn } from './by-subject.ts'
import { containerLeftDown, containerStoppedAtOnce, lostContainer } from './detached.ts'
import { stoppedWith } from './for-another.ts'
import { failedLast, isFailure, isJob, ranFrom, START_MS, type Stay, wentWithAnother } from './has-run.ts'
import { changesOf, registryOf } from './registry-history.ts'
import { answeringOf } from './serving.ts'
import { whyNotRun } from './why-not-run.ts'

type State = EventOf<'unit.state'>

/** Why it is not up in the end where it is to be, as half a sentence; undefined: it is, it is on its way, or it need not be. */
export function leftDown(view: View, name: string): string | undefined {
  const registry = registryOf(view).at(-1)?.snapshot
  const job = registry?.jobs.get(name)
  if (registry === undefined || job?.unit === undefined || job.targetState !== 'launched') return undefined
  for (const last of lastStatesOf(view, name)) {
    const { machine, load, at } = last
    const off = offOf(view, machine).lastUntil(Infinity)?.at ?? -1
    if (load === 'not-found' || at <= off || (job.target !== machine && !job.unit.requirements.global)) continue
    if (last.sub === 'running' && isSilentAtEnd(view, last)) return `does not answer in the end on ${machine}`
    const lost = withoutContainer(view, job.unit, last)
    if (lost !== undefined) return lost
    if (last.active === 'active' && !hasFailed(view, last, off)) continue
    const stay = { machine, since: Math.max(askedSince(view, job), off) }
    if (!isDown(view, registry, job.unit, last, stay)) continue
    const how = last.active === 'active' ? 'has not lasted since it was started anew' : 'is down in the end'
    return `${how}: it ${whyNotRun(view, name, stay)}`
  }
  return undefined
}

function withoutContainer(view: View, unit: Unit, last: State): string | undefined {
  if (last.active === 'inactive') return containerStoppedAtOnce(view, unit, last)
  return last.active === 'active' ? (lostContainer(view, last) ?? containerLeftDown(view, unit, last)) : undefined
}

function isDown(view: View, { jobs }: Snapshot, unit: Unit, last: State, stay: Stay): boolean {
  const failed = hasFailed(view, last, stay.since)
  const rests = last.active === 'inactive' || last.active === 'failed'
  if (isJob(view, unit) && failedLast(view, unit, stay)) return true
  if (!rests || isJob(view, unit)) return failed && ranFrom(view, unit, stay) === undefined
  const time = activeTimesOf(view)
    .get(unit.name)
    ?.findLast(({ from }) => from.machine === stay.machine && from.at >= stay.since)
  if (time === undefined) return failed
  const isLeftAlone = stoppedWith(view, unit).some((other) => jobs.get(other)?.targetState !== 'launched')
  if (isLeftAlone && wentWithAnother(view, unit, time)) return false // an operator has stopped what it goes with
  // who has answered requests is a server, whose work is never done
  const hasDoneItsWork =
    last.active === 'inactive' && last.at - time.from.at >= START_MS && !answeringOf(view).has(unit.name)
  return !hasDoneItsWork || wentWithAnother(view, unit, time)
}

/** A start may fail before systemd shows anything of it. */
function hasFailed(view: View, state: State, since: number): boolean {
  const place = placeOf(state)
  return (
    [failedOn, refusedOn].some((told) => told(view, place).firstAfter(since) !== undefined) ||
    [...statesOn(view, place).between(since + 1, Infinity)].some(isFailure)
  )
}

const refusedOn = timelinesOf('unit.task-failed', (failed) => (failed.task === 'start' ? placeOf(failed) : undefined))

/** How long a unit may take to answer, given the longest that it took before. Generous: a host may be busier by now. */
export const answersWithinMs = (slowestMs: number, { callTimeoutMs }: Tuning): number =>
  2 * slowestMs + 5 * callTimeoutMs

/** It has answered before from this file, and now has not for far longer than a start of it ever took. */
function isSilentAtEnd(view: View, { unit, machine, hash, at }: State): boolean {
  const spans =
    answeringOf(view)
      .get(unit)
      ?.filter((span) => span.hash === hash) ?? []
  const here = spans.findLast((span) => byFleetId(span, view) === machine)
  if (spans.length === 0 || here?.until === Infinity) return false
  const slowest = spans.reduce((most, { up, from }) => Math.max(most, from - up), 0)
  return view.endedAt - Math.max(at, here?.until ?? 0) > answersWithinMs(slowest, view.tuning)
}

/** Since when the registry has asked for this file, state and place without a break. */
function askedSince(view: View, { name, targetState, target, unit }: Job): number {
  let since: number | undefined
  for (const { at, snapshot } of changesOf(view, name)) {
    const then = snapshot.jobs.get(name)
    const isSame = then?.targetState === targetState && then?.target === target && then?.unit?.hash === unit?.hash
    since = isSame ? (since ?? at) : undefined
  }
  return since ?? 0
}
