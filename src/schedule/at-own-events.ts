// Faults just after the events that somebody's platform records. Of its programs nothing else is known, not even how long their leases
// last. So each such schedule has a scale of time of its own, from seconds to minutes, whatever its pace.

import type { OwnTrigger, Trigger } from '../history/triggers.ts'
import { pickingBy } from './chance.ts'
import { troubles } from './own-troubles.ts'
import { type Schedule, type Step, stepProblems, stepSchema, type When } from './schedule.ts'
import { withinFleetLock } from './within-fleetlock.ts'

/** A long fault lasts for one to two of these. The last outlasts the 60 s of a session in etcd's own client. */
const SCALES_MS = [4_000, 8_000, 16_000, 16_000, 32_000, 64_000]

/** So many of them the storm lasts: time for a fault, for a second one at what the first brought about, and for the harm to show. */
const SCALES_IN_STORM = 4

/** How many instants are struck. With many the store is mostly without a quorum, and then no lease ends. */
const HITS = [1, 2, 3, 4, 6, 8]

/** For each kind of event, who has recorded it in a run like this one. */
type Seen = readonly (readonly Trigger<OwnTrigger>[])[]

/**
 * The schedule with more faults after its own steps.
 * @param next gives one number after the other, each below a limit
 * @param isFixed its times are somebody's own: the storm is made no longer
 */
export function atOwnEvents(
  schedule: Schedule,
  seen: Seen,
  next: (most: number) => number,
  isFixed: boolean,
): Schedule {
  const { topology, tuning } = schedule
  const pick = pickingBy(next)
  const scaleMs = Math.min(pick(SCALES_MS) ?? 0, isFixed ? Math.ceil(tuning.stormMs / 3) : Infinity)
  const swarm = [1, 2, 3].map(() => pick(troubles())) // one kind can hide what another would show
  const hits = Array.from({ length: pick(HITS) ?? 1 }).flatMap(() => {
    const instant = instantAmong(seen, schedule, next)
    if (instant === undefined) return []
    const when = next(5) === 0 ? { at: next(scaleMs) } : instant.when // some events come only once something has gone wrong
    return pick(swarm)?.({ ...instant, when, setting: schedule, forMs: scaleMs + next(scaleMs), next }) ?? []
  })
  const playable = hits.filter(
    (step) => stepSchema.safeParse(step).success && stepProblems(step, topology).length === 0,
  )
  const struck = withinFleetLock({ ...schedule, steps: [...schedule.steps, ...playable] })
  return lasting(struck, isFixed, SCALES_IN_STORM * scaleMs)
}

/** With a storm that goes on though the cluster is at rest: nobody knows when a program of somebody's own is. */
export function lasting(
  schedule: Schedule,
  isFixed: boolean,
  forMs = SCALES_IN_STORM * Math.max(...SCALES_MS),
): Schedule {
  const { tuning, steps } = schedule
  const stormMs = isFixed ? tuning.stormMs : Math.max(tuning.stormMs, forMs)
  const end: Step = { when: { at: Math.min(forMs, stormMs - 1) }, do: 'wait' }
  return { ...schedule, tuning: { ...tuning, stormMs }, steps: [...steps, end] }
}

/** Each kind is as likely as any other, however often it comes. Now and then it is waited for on a machine that may take over. */
function instantAmong(
  seen: Seen,
  { topology, tuning }: Schedule,
  next: (most: number) => number,
): { readonly when: When; readonly machine: string } | undefined {
  const pick = pickingBy(next)
  const machines = topology.machines.flatMap(({ id, spare }) => (spare ? [] : id))
  const trigger = pick(pick(seen) ?? [])
  const recorder = machines.find((id) => id === trigger?.machine) // else it is a server
  const machine = (next(4) > 0 ? recorder : undefined) ?? pick(machines)
  if (trigger === undefined || machine === undefined) return undefined
  const nth = pick([1, 1, 1, 2, 3, 5]) ?? 1
  const plusMs = next(pick([1, 1, 5, 10, 30, tuning.callTimeoutMs]) ?? 1)
  return {
    machine,
    when: { on: trigger.on, ...(recorder !== undefined && { machine }), ...(nth > 1 && { nth }), plusMs },
  }
}
