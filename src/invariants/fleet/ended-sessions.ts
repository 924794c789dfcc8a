// The sessions that ended under a fleet daemon which went on running: by the store, whatever the machine says.

import { MACHINES } from '../../fleet/registry/keys.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { wasRevoked } from '../history/revocations.ts'
import { Timeline } from '../history/timeline.ts'
import { toldBy } from '../history/told-by.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { offOf, registeredAt } from './by-subject.ts'
import { goesDown } from './going-down.ts'
import { behindMs, sharesId } from './registry-history.ts'

export interface EndedSession {
  readonly kind: 'session ended'
  /** Its id in the registry. */
  readonly machine: MachineId
  readonly at: number
  /** Of the write that took its presence away. */
  readonly id: string
}

/** A new daemon may end the session of the last one, a machine that goes down its own, and of two with one id either may be meant. */
export const endedSessionsIn = memoised((view): readonly EndedSession[] =>
  view.writes.flatMap(({ kind, key, at, id }) => {
    const subject = kind === 'store.deleted' && key.startsWith(MACHINES) ? parseKey(key) : undefined
    if (subject?.kind !== 'presence') return []
    const ended = { kind: 'session ended' as const, machine: subject.machine, at, id }
    return isOwnAndRunning(view, ended) ? [ended] : []
  }),
)

function isOwnAndRunning(view: View, { machine, at }: EndedSession): boolean {
  const [since, until] = [registeredAt(view, machine, at), at + CLOCK_SLACK_MS]
  if (since === undefined || offOf(view, machine).hasBetween(since, until)) return false
  const daemon = daemonsOf(view, machine).lastUntil(until)
  return (
    daemon !== undefined &&
    daemon.at <= Math.max(since, at - behindMs(view)) &&
    !sharesId(view, toldBy(daemon)) &&
    !goesDown(view, { machine, at })
  )
}

const daemonsOf = timelinesOf('fleet.started', ({ machine }) => machine)

/** A leader of the store that stood still, and goes on, may end leases that were kept alive (etcd-io/etcd #15247), and so may a step. */
export function mayBeEarly(view: View, { machine, at }: EndedSession): boolean {
  const ttlMs = 1_000 * (view.tuning.fleet?.ttlSeconds ?? 0)
  return wasRevoked(view, machine, at) || wakingsIn(view).hasBetween(at - ttlMs, at + view.tuning.callTimeoutMs)
}

/** Other boots disturb a cluster. These cost nobody a session, a claim or the lead. */
export const afterFirstBoots = ({ phases }: View): number => (phases.get('storm')?.at ?? 0) + 1

/** What went on since then may still cost a machine its claims: two lifetimes of a lease earlier. */
export const leasesBefore = (view: View, at: number): number =>
  Math.max(afterFirstBoots(view), at - 2_000 * (view.tuning.fleet?.ttlSeconds ?? 0))

const wakingsIn = memoised(
  (view) => new Timeline(eventsAmong(view, 'store.member', 'store.leader', 'step.mended'), ({ at }) => at),
)
