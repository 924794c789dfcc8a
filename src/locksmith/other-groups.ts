// A machine that is moved to another reboot group may still hold a slot of the old one, from a reboot that was under way. Its new
// configuration does not name that group, and nobody else gives the slot back: locksmithd looks only at the group that it is in.

import type { LockFact, MachineId } from '../history/event.ts'
import { Mailbox } from '../runtime/mailbox.ts'
import { now, type Program, receiveUntil, record, sleep } from '../runtime/operation.ts'
import { nextLook, prefixEnd, range } from '../store/contract.ts'
import { release } from './lock.ts'
import { groupOfKey, lists, ROOT } from './semaphore.ts'

interface Member {
  readonly machine: MachineId
  /** The group that it is in. */
  readonly group: string
  /** How soon it looks for the first time, and how often from then on: a late write may take such a slot, too. */
  readonly backoffMs: number
  readonly reconcileMs: number
  /** It soaks with such a slot as with one of its own group. */
  readonly soakMs?: number | undefined
}

const ALL = { key: ROOT, rangeEnd: prefixEnd(ROOT) }

/** Gives back what the machine holds in groups that it is not in. To be run once the boot is good; it goes on for ever. */
export function* leaveOtherGroups(member: Member): Program<never> {
  const concerns = (value: string | undefined, key: string): boolean => holdsElsewhere(member, key, value)
  const everyMs = member.reconcileMs
  if (member.soakMs !== undefined) yield* sleep(member.soakMs)
  for (let firstMs = member.backoffMs; ;) {
    const asked = yield* nextLook({ ...ALL, firstMs, everyMs, concerns })
    const dueAt = (yield* now()) + firstMs
    yield* receiveUntil(new Mailbox(), asked.kind === 'ok' ? asked.value : () => dueAt)
    const isLeft = yield* giveBackElsewhere(member)
    firstMs = isLeft ? Math.min(2 * firstMs, everyMs) : everyMs
  }
}

/** Says whether a slot that it has found may be left, as after a lost race: others wait for that one. */
function* giveBackElsewhere(member: Member): Program<boolean> {
  const read = yield* range(ALL)
  if (read.kind !== 'ok') return false // as where etcd lets its user see the keys of one group alone
  const { machine: holder } = member
  let isLeft = false
  for (const { key, value } of read.value.kvs) {
    const group = groupOfKey(key)
    if (group === undefined || !holdsElsewhere(member, key, value)) continue
    const attempt = yield* release(group, holder)
    isLeft ||= attempt.kind !== 'done'
    if (attempt.kind !== 'done' || !attempt.changed) continue
    yield* record<LockFact>({ kind: 'lock.released', group, holder, revision: attempt.revision })
  }
  return isLeft
}

const holdsElsewhere = ({ group, machine }: Member, key: string, value: string | undefined): boolean =>
  value !== undefined && lists(value, machine) === true && groupOfKey(key) !== group
