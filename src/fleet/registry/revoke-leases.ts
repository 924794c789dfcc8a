// What the store does to a machine when it ends leases that were being kept alive.

import type { MachineId } from '../../history/event.ts'
import { ok, type Outcome, type Program } from '../../runtime/operation.ts'
import { leaseRevoke } from '../../store/contract.ts'
import { leaderIn } from './codecs.ts'
import { LEADER_KEY, presenceKey } from './keys.ts'
import { readKeys } from './read-keys.ts'

export type Revoked = 'session' | 'lead'

/** Ends the lease of the machine's session, and that of its engine if it leads. Says which there were. */
export function* revokeLeasesOf(machine: MachineId): Program<Outcome<readonly Revoked[]>> {
  const read = yield* readKeys(presenceKey(machine), LEADER_KEY)
  if (read.kind !== 'ok') return { ...read, kind: 'fail' } // a read changes nothing, whatever became of it
  const [presence, leader] = read.value
  const held = [
    ['session', presence?.lease],
    ['lead', leader && leaderIn(leader.value) === machine ? leader.lease : undefined],
  ] as const
  const revoked: Revoked[] = []
  for (const [what, lease] of held) {
    if (!lease) continue
    const answer = yield* leaseRevoke(lease)
    if (answer.kind === 'ok') revoked.push(what)
    else if (answer.kind === 'unknown') return answer
    else if (revoked.length === 0) return answer
  }
  return ok(revoked)
}
