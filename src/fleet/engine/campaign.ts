// One attempt to become the leader. The leader's key is created, only if there is none, on a lease of the engine's own;
// the transaction also sees to the version of the engines (engine/version): it is raised to ours, and an engine that
// finds a higher one does not lead.
//
// A leader that may be replaced is deposed first: its key is deleted, unless it has changed since it was read. From then on
// the store refuses the old leader's writes, and the new one writes nothing while the old one may still believe that it
// leads. fleet took a lease over without that wait, and two engines were at work (coreos/fleet #924, #933).

import { now, type Program } from '../../runtime/operation.ts'
import { type KeyValue, leaseTimeToLive, txn } from '../../store/contract.ts'
import { ENGINE_VERSION, type FleetConfig } from '../config.ts'
import { decodeEngineVersion, decodeLeader, encodeLeader, type LeaderRecord } from '../registry/codecs.ts'
import { ifReadable } from '../registry/fields.ts'
import { ENGINE_VERSION_KEY, LEADER_KEY } from '../registry/keys.ts'
import { readKeys } from '../registry/read-keys.ts'
import { ensureLease, isGone, type LeaseHolder } from '../session/held-lease.ts'
import type { EngineRules } from './rules.ts'
import { isOutdated, type Term } from './term.ts'

export type Campaign =
  | { readonly kind: 'leads'; readonly term: Term }
  /** Another engine leads by right, or the leader's key cannot be read. The create revision is that key's. */
  | { readonly kind: 'follows'; readonly createRevision: number }
  /** The engines' version is higher than ours, or cannot be read. */
  | { readonly kind: 'outdated' }
  /** The outcome of a write is unknown: the next attempt will show it. */
  | { readonly kind: 'unsure' }

/** What one attempt of an engine passes on to the next. */
export interface Candidate extends LeaseHolder {
  /** Until then a leader that it has deposed may still believe that it leads; in milliseconds since the run began. */
  worksFrom: number
}

const UNSURE: Campaign = { kind: 'unsure' }

export function* campaign(config: FleetConfig, rules: EngineRules, candidate: Candidate): Program<Campaign> {
  const read = yield* readKeys(LEADER_KEY, ENGINE_VERSION_KEY)
  if (read.kind !== 'ok') return UNSURE
  const [leader, version] = read.value
  const engines = ifReadable(() => (version === undefined ? 0 : decodeEngineVersion(version.key, version.value)))
  if (engines === undefined || isOutdated(engines)) return { kind: 'outdated' }
  if (leader !== undefined) {
    const { lease } = candidate
    if (lease !== undefined && leader.lease === lease.id) return leads(candidate, leader.createRevision)
    const record = ifReadable(() => decodeLeader(leader.key, leader.value))
    if (record === undefined || !rules.mayLead(record, ownRecord(config))) {
      return { kind: 'follows', createRevision: leader.createRevision }
    }
    if (!(yield* depose(leader, record, rules, candidate))) return UNSURE
  }
  yield* ensureLease(candidate, rules.leaseSeconds(config))
  return yield* elect(config, candidate, version, engines)
}

const ownRecord = ({ machine }: FleetConfig): LeaderRecord => ({ machine, version: ENGINE_VERSION })

/** Removes the present leader's key; false: the key has changed meanwhile, or the outcome is unknown. */
function* depose(leader: KeyValue, record: LeaderRecord, rules: EngineRules, candidate: Candidate): Program<boolean> {
  let staleMs = 0
  if (record.version < ENGINE_VERSION && leader.lease !== undefined) {
    const status = yield* leaseTimeToLive(leader.lease)
    if (status.kind !== 'ok') return false
    staleMs = rules.staleMs(status.value.grantedTtlSeconds)
  }
  const removed = yield* txn({
    compares: [{ key: LEADER_KEY, target: 'mod-revision', relation: '=', operand: leader.modRevision }],
    then: [{ kind: 'delete', key: LEADER_KEY }],
    otherwise: [],
  })
  // also where the outcome is unknown: the key may be gone
  candidate.worksFrom = Math.max(candidate.worksFrom, (yield* now()) + staleMs)
  return removed.kind === 'ok' && removed.value.succeeded
}

function* elect(
  config: FleetConfig,
  candidate: Candidate,
  version: KeyValue | undefined,
  engines: number,
): Program<Campaign> {
  const { lease } = candidate
  if (lease === undefined) return UNSURE
  const put = { kind: 'put', key: LEADER_KEY, value: encodeLeader(ownRecord(config)), lease: lease.id } as const
  const raise = { kind: 'put', key: ENGINE_VERSION_KEY, value: String(ENGINE_VERSION) } as const
  const written = yield* txn({
    compares: [
      { key: LEADER_KEY, target: 'create-revision', relation: '=', operand: 0 },
      { key: ENGINE_VERSION_KEY, target: 'mod-revision', relation: '=', operand: version?.modRevision ?? 0 },
    ],
    then: engines < ENGINE_VERSION ? [put, raise] : [put],
    otherwise: [],
  })
  if (written.kind === 'ok' && written.value.succeeded) return leads(candidate, written.value.revision)
  if (isGone(written)) candidate.lease = undefined
  return UNSURE
}

function leads(candidate: Candidate, createRevision: number): Campaign {
  const { lease, worksFrom } = candidate
  if (lease === undefined) return UNSURE
  candidate.lease = undefined
  return { kind: 'leads', term: { createRevision, lease, worksFrom } }
}
