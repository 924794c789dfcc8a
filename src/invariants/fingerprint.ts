// Tells whether two finds are the same bug: by the promise that is nearest to the cause, and by the kinds of events that
// break it. Neither the cluster, nor its names and times, nor which fault brought the bug to light is part of it: one missing
// comparison shows after a cut link as after a hang.

import type { Event } from '../history/event.ts'
import type { InvariantVerdict, Judgement } from './verdict.ts'
import { failoverInTime } from './fleet/failover-in-time.ts'
import { minorityTolerated } from './fleet/minority-tolerated.ts'
import { unitsAtOnce } from './fleet/units-at-once.ts'
import { etcdQuorum } from './locks/etcd-quorum.ts'
import { neverAllRebooting } from './locks/never-all-rebooting.ts'
import { rebootLimit } from './locks/reboot-limit.ts'
import { machinesComeUp } from './machines-come-up.ts'
import { updatesArrive } from './updates/updates-arrive.ts'

/** What comes of it when another promise breaks. Which of them do depends on how large the cluster is, and on who waits for whom. */
const CONSEQUENCES = new Set(
  [neverAllRebooting, etcdQuorum, rebootLimit, machinesComeUp, updatesArrive].map(({ id }) => id),
)

/** They break at a moment, as safety does, but by what has not come about until then. */
const DEADLINES = new Set([unitsAtOnce, minorityTolerated, failoverInTime].map(({ id }) => id))

export interface Cause {
  /** Of the promises that are broken the one that is nearest to the cause. */
  readonly invariant: string
  /** `reboot-holds-lock: reboot.started, store.put` */
  readonly fingerprint: string
}

/**
 * @param invariant the one that was looked for; absent: any
 * @returns undefined: no promise is broken
 */
export function causeOf({ invariants }: Judgement, events: readonly Event[], invariant?: string): Cause | undefined {
  const broken = invariants.filter(({ verdict }) => verdict.kind === 'violated')
  const cause = broken.find(({ id }) => id === invariant) ?? broken.find(({ id }) => !CONSEQUENCES.has(id)) ?? broken[0]
  return cause && { invariant: cause.id, fingerprint: [cause.id, ...evidence(cause, events)].join(': ') }
}

/** Where something has not come about, the events only say since when: they are the fault's, and not the bug's. */
function evidence({ id, nature, verdict }: InvariantVerdict, events: readonly Event[]): readonly string[] {
  if (verdict.kind !== 'violated' || nature === 'liveness' || DEADLINES.has(id)) return []
  const named = new Set(verdict.violation.events)
  const kinds = new Set(events.flatMap((event) => (named.has(event.id) ? [kindOf(event)] : [])))
  return kinds.size === 0 ? [] : [[...kinds].toSorted().join(', ')]
}

/** Programs crash in many ways: where it was tells them apart, but for the line, which changes with any other. */
function kindOf(event: Event): string {
  if (event.kind !== 'program.crashed') return event.kind
  const [error = '', ...frames] = event.stack.split('\n').map((line) => line.trim())
  const [, name = ''] = /^([\w.]+)(?=:|$)/.exec(error) ?? []
  const [, place = ''] = /^at (?:async )?([\w.*<>#]+) \(/m.exec(frames.join('\n')) ?? []
  return [event.program, name, place].filter((part) => part !== '').join(' ')
}
