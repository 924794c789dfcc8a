// What the store does to a machine when it ends leases that were being kept alive.

import type { MachineId } from '../../history/event.ts'
import { ok, type Outcome, type Program } from '../../runtime/operation.ts'
import { type KeyValue, leaseRevoke, type RangeAnswer, txn } from '../../store/contract.ts'
import { decodeLeader } from './codecs.ts'
import { RecordUnreadable } from './fields.ts'
import { LEADER_KEY, presenceKey } from './keys.ts'

export type Revoked = 'session' | 'lead'

/** Ends the lease of the machine's session, and that of its engine if it leads. Says which there were. */
export function* revokeLeasesOf(machine: MachineId): Program<Outcome<readonly Revoked[]>> {
  const read = yield* txn({
    compares: [],
    then: [presenceKey(machine), LEADER_KEY].map((key) => ({ kind: 'range', key })),
    otherwise: [],
  })
  if (read.kind !== 'ok') return { ...read, kind: 'fail' } // a read changes nothing, whatever became of it
  const [presence, leader] = read.value.answers.map((answer) => (answer as RangeAnswer).kvs[0]) // both are ranges
  const held = [
    ['session', presence?.lease],
    ['lead', leader && leads(machine, leader) ? leader.lease : undefined],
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

function leads(machine: MachineId, { key, value }: KeyValue): boolean {
  try {
    return decodeLeader(key, value).machine === machine
  } catch (error) {
    if (error instanceof RecordUnreadable) return false
    throw error
  }
}
