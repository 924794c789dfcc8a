// How a lease is got, kept and ended. What the store grants or prolongs counts from the moment at which it was asked, not
// from the answer.

import { now, type Program, sleep, sleepUntil } from '../../runtime/operation.ts'
import {
  FAILURES,
  fixedAt,
  type HeldLease,
  leaseDelegate,
  leaseGrant,
  type LeaseId,
  leaseKeepAlive,
  leaseRevoke,
  leaseTimeToLive,
} from '../../store/contract.ts'

/** Asks for a lease. Undefined: none was granted, or the answer was lost: then the lease expires unused. */
function* grantLease(ttlSeconds: number): Program<HeldLease | undefined> {
  const askedAt = yield* now()
  const granted = yield* leaseGrant(ttlSeconds)
  if (granted.kind !== 'ok') return undefined
  const ttlMs = 1000 * granted.value.ttlSeconds
  return { id: granted.value.lease, ttlMs, validUntil: () => askedAt + ttlMs }
}

/** Passed from one attempt to the next: the lease that they write with. A write whose answer was lost may have used it. */
export interface LeaseHolder {
  lease: HeldLease | undefined
}

/** Gets the holder a new lease, unless its lease has half of its lifetime left. */
export function* ensureLease(holder: LeaseHolder, ttlSeconds: number): Program<void> {
  const { lease } = holder
  if (lease !== undefined && lease.validUntil() - lease.ttlMs / 2 > (yield* now())) return
  holder.lease = yield* grantLease(ttlSeconds)
}

/**
 * Keeps a lease alive, and returns when the store has said that there is no such lease. It asks every third of the
 * lifetime; where no answer came, again after a twelfth, so that one lost answer does not cost the lease.
 *
 * Keep-alives may arrive whose answers are lost. A holder that can no longer count on its lease would then keep it from everybody
 * else for ever: so from then on it sends another one only when the store has been heard again.
 * @param callTimeoutMs the longest that one call waits; it waits a sixth of the lifetime at most
 * @param prolonged called after each success, with how long the lease would have been valid still, in milliseconds
 * @param ttlMs the lifetime that its holder goes by, where that is less than the store has granted
 */
export function* keepLease(
  lease: HeldLease,
  callTimeoutMs: number,
  prolonged?: (leftMs: number) => Program<void>,
  ttlMs = lease.ttlMs,
): Program<void> {
  const { id } = lease
  const withinMs = Math.min(callTimeoutMs, Math.ceil(ttlMs / 6))
  const everyMs = Math.ceil(ttlMs / 3)
  let dueAt = Math.ceil(lease.validUntil() - lease.ttlMs + ttlMs / 3)
  for (let isInDoubt = false; ;) {
    yield* sleepUntil(dueAt)
    while (isInDoubt && !(yield* isHeard(id, withinMs))) yield* sleep(Math.ceil(ttlMs / 12))
    const askedAt = yield* now()
    const answer = yield* leaseKeepAlive(id, { withinMs })
    const answeredAt = yield* now()
    isInDoubt = answer.kind === 'unknown' && lease.validUntil() <= answeredAt
    if (answer.kind === 'ok') {
      const leftMs = lease.validUntil() - answeredAt
      lease.ttlMs = 1000 * answer.value.ttlSeconds // whoever has only remembered the lease did not know
      lease.validUntil = fixedAt(askedAt + lease.ttlMs)
      if (prolonged) yield* prolonged(leftMs)
      const delegated = yield* leaseDelegate({ lease, dueAt: askedAt + everyMs, everyMs })
      dueAt = delegated.kind === 'ok' ? delegated.value : answeredAt
    } else {
      if (isGone(answer)) return
      dueAt = Math.ceil(answeredAt + ttlMs / 12)
    }
  }
}

/** Whether the store answers a question about the lease, which does not prolong it. */
function* isHeard(id: LeaseId, withinMs: number): Program<boolean> {
  const answer = yield* leaseTimeToLive(id, { withinMs })
  return answer.kind === 'ok' || isGone(answer)
}

/** Ends a lease, and with it the keys that hang on it. False: the store did not confirm it within `withinMs` milliseconds. */
export function* endLease(id: LeaseId, withinMs: number): Program<boolean> {
  const until = (yield* now()) + withinMs
  for (;;) {
    const leftMs = until - (yield* now())
    if (leftMs <= 0) return false
    const answer = yield* leaseRevoke(id, { withinMs: leftMs })
    if (answer.kind === 'ok' || isGone(answer)) return true
    yield* sleep(Math.min(Math.ceil(withinMs / 10), until - (yield* now())))
  }
}

/** The store has said that there is no such lease. */
export const isGone = (answer: { readonly kind: string; readonly reason?: string }): boolean =>
  answer.kind === 'fail' && answer.reason === FAILURES.leaseNotFound
