// The FleetLock server: answers one request by working on locksmith's own semaphore of that group, so that machines of
// both kinds share the slots, and `locksmithctl` shows and frees them. It has no state; many may run on one store.
//
// What it does differently from airlock (internal/lock, internal/server), and why:
// - it compares the document's mod revision, not its version, which begins at 1 again after a delete;
// - a conflict is tried again a few times: airlock answers 500, and the client comes back minutes later;
// - steady-state by a machine that holds nothing writes nothing: airlock writes, and so makes others conflict;
// - pre-reboot by a machine that holds a slot writes it again, before it is granted: see `acquire` in ../lock.ts.

import type { LockFact, LockOperation } from '../../history/event.ts'
import { now, type Program, record } from '../../runtime/operation.ts'
import { type Attempt, attempt, type Intent, release, reacquired } from '../lock.ts'
import { FRESH, resized, type Semaphore } from '../semaphore.ts'
import { sleepJittered } from '../jitter.ts'
import {
  type AirlockRule,
  claim,
  isKnownToAirlock,
  type Ours,
  releaseEither,
  type Theirs,
  type Unsure,
} from './airlock.ts'
import { type Asked, type FleetLockReply, type FleetLockRequest, GRANTED, parseRequest, refusal } from './protocol.ts'

export interface FleetLockGroup {
  readonly name: string
  /**
   * How many of its machines may reboot at once, 0 or more. It is written where the group has no document yet; a document
   * that is there keeps its maximum, which an operator may have set since (airlock does so too).
   */
  readonly slots: number
}

export interface FleetLockConfig {
  /** The groups that are served; all others are refused. */
  readonly groups: readonly FleetLockGroup[]
  /** How long after the first attempt at a request another may begin, in milliseconds; absent: 5 s. */
  readonly tryForMs?: number
  /**
   * What to do where airlock serves a group from the same etcd. `take-over`: that group is served too, though it is not
   * configured. Absent: there can be no airlock, and nobody looks for it.
   */
  readonly airlock?: AirlockRule
}

/** How often an attempt is made until the request has failed. */
const MOST_TRIES = 5

/** Gives up early when the store is down, instead of using up all tries. */
const TRY_FOR_MS = 5_000

/** The first pause between attempts, then twice as long each time. A write takes a few milliseconds. */
const PAUSE_MS = 20

/** Answers a request. Both operations are idempotent, so whoever misses the answer may ask again. */
export function* answer(request: FleetLockRequest, config: FleetLockConfig): Program<FleetLockReply> {
  const parsed = parseRequest(request)
  if (parsed.kind === 'refused') return parsed.reply
  const { asked } = parsed
  const group = config.groups.find(({ name }) => name === asked.group) ?? (yield* fromAirlock(asked.group, config))
  if (group === undefined) return refusal('unknown_group', `the group "${asked.group}" is not configured`)
  if ('reason' in group) return refusal('failed_sem_init', group.reason)
  return yield* asked.operation === 'pre-reboot' ? lock(asked, group, config) : unlock(asked, config)
}

/** A group that is not configured, and that we have from airlock. Without a document it begins with one slot, as any. */
function* fromAirlock(name: string, { airlock }: FleetLockConfig): Program<FleetLockGroup | Unsure | undefined> {
  if (airlock !== 'take-over') return undefined
  const known = yield* isKnownToAirlock(name)
  if (typeof known !== 'boolean') return known
  return known ? { name, slots: 1 } : undefined
}

function* lock({ id, group }: Asked, { slots }: FleetLockGroup, config: FleetLockConfig): Program<FleetLockReply> {
  const { tryForMs, airlock } = config
  const begun = yield* retry(tryForMs, () => begin(group, slots, airlock))
  if (begun.kind === 'theirs') return isTheirs(group)
  if (begun.kind === 'unsure') return refusal('failed_sem_init', begun.reason)
  let max = slots
  const asked: LockOperation = { operation: 'acquire', holder: id }
  const intend = (semaphore: Semaphore): Intent => {
    max = semaphore.max
    return reacquired(semaphore, id)
  }
  const locked = yield* retry(tryForMs, () => attempt(group, id, asked, intend, begun.while))
  if (locked.kind === 'done') return GRANTED
  if (locked.kind === 'unsure') return refusal('failed_lock', locked.reason)
  yield* record<LockFact>({ kind: 'lock.busy', group, by: id, holders: locked.holders })
  return refusal('failed_lock', `all ${max} semaphore slots currently locked`)
}

/** Frees the slot of this id, and of no other. */
function* unlock({ id, group }: Asked, { tryForMs, airlock }: FleetLockConfig): Program<FleetLockReply> {
  const unlocked = yield* retry(tryForMs, () => releaseOnce(group, id, airlock))
  if (unlocked.kind === 'theirs') return isTheirs(group)
  return unlocked.kind === 'unsure' ? refusal('failed_lock', unlocked.reason) : GRANTED
}

function* releaseOnce(group: string, id: string, airlock: AirlockRule | undefined): Program<Attempt | Theirs> {
  const released = airlock === undefined ? undefined : yield* releaseEither(group, id, airlock)
  return released === undefined || isHidden(released, airlock) ? yield* release(group, id) : released
}

const ALONE: Ours = { kind: 'ours', while: [], taken: undefined }

/**
 * Whether etcd does not let its user see if there is an airlock, as many a user who was made for these locks. Then nobody is
 * refused for it.
 */
const isHidden = (outcome: Attempt | Ours | Theirs | Unsure, rule: AirlockRule | undefined): boolean =>
  rule === 'refuse' && 'hidden' in outcome

/** Makes sure that a group is ours, and has a document. */
export function* begin(group: string, slots: number, rule: AirlockRule | undefined): Program<Ours | Theirs | Unsure> {
  const claimed = rule === undefined ? ALONE : yield* claim(group, rule)
  if (claimed.kind !== 'ours' && !isHidden(claimed, rule)) return claimed
  const ensured = yield* ensureGroup(group, slots)
  if (ensured.kind === 'unsure') return ensured
  return claimed.kind === 'ours' ? claimed : ALONE
}

/** Writes the configured number of slots where there is no document. One slot is what such a group has anyway. */
const ensureGroup = (group: string, slots: number): Program<Attempt> =>
  attempt(group, 'operator', { operation: 'set-max', max: slots }, (semaphore) =>
    // compared by identity: `FRESH` means that there is no document, while an equal one from the store must be kept
    semaphore === FRESH ? resized(semaphore, slots) : { kind: 'already' },
  )

/** Retries an attempt with an unknown outcome, within limits. Retrying is safe: the next attempt sees what the last one did. */
export function* retry<Tried extends { readonly kind: string }>(
  tryForMs: number | undefined,
  once: () => Program<Tried>,
): Program<Tried> {
  const until = (yield* now()) + (tryForMs ?? TRY_FOR_MS)
  for (let tries = 1, waitMs = PAUSE_MS; ; tries++, waitMs *= 2) {
    const tried = yield* once()
    if (tried.kind !== 'unsure' || tries === MOST_TRIES) return tried
    yield* sleepJittered(waitMs)
    if ((yield* now()) > until) return tried
  }
}

const isTheirs = (group: string): FleetLockReply =>
  refusal('failed_lock', `airlock serves the group "${group}" from the same etcd, and has not been replaced`)
