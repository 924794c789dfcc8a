// A claim is a key in the registry: only its holder may run the unit. Global units need none. A machine gets the claim only
// if no other machine holds it, the unit is still scheduled here with the same file, and the machine's presence is on its
// current lease. When the unit is to run here no longer, the machine deletes the claim, but only once the unit has stopped.
// So the engine can move a unit without waiting, and two copies never run.
//
// The claim's key has no lease: etcd may end a lease that is being kept alive, and another machine could then get the claim
// before this one noticed. The engine deletes the claims of machines that are gone for good (engine/lost-machines.ts).
//
// Historically the key was a heartbeat that anybody overwrote, and a unit ran twice while its old machine was slow or cut
// off (coreos/fleet #1690).

import type { FleetFact, MachineId } from '../../history/event.ts'
import { fail, type Outcome, type Program, record } from '../../runtime/operation.ts'
import { type Compare, type KeyValue, type LeaseId, range, type TxnAnswer, txn } from '../../store/contract.ts'
import { jobKey, lastPresenceKey, presenceKey } from '../registry/keys.ts'
import type { Snapshot } from '../snapshot.ts'
import type { Unit, UnitName } from '../unit.ts'
import type { Claim } from './memory.ts'
import type { DesiredUnit } from '../placement/desired.ts'

/** The machine that asks for a claim, and the lease of its session. */
export interface Claimant {
  readonly machine: MachineId
  readonly lease: LeaseId
}

export type ClaimAnswer =
  | { readonly kind: 'held'; readonly claim: Claim }
  /** Another machine holds it, or a key that the request depends on has changed. */
  | { readonly kind: 'refused' }
  /** The write failed, or its outcome is unknown. */
  | { readonly kind: 'failed'; readonly reason: string }

const REFUSED: ClaimAnswer = { kind: 'refused' }

/**
 * Asks for the claim once. If the machine holds it already (an answer was lost, or the daemon or the machine restarted),
 * the key is written again: its new mod revision makes every older request to delete it fail.
 */
export function* claim(claimant: Claimant, wanted: DesiredUnit, snapshot: Snapshot): Program<ClaimAnswer> {
  const { machine } = claimant
  const { unit } = wanted
  const key = jobKey(unit.name, 'job-state')
  const required = guards(claimant, wanted, snapshot)
  const first = yield* txn({
    compares: [{ target: 'create-revision', key, relation: '=', operand: 0 }, ...required],
    then: [{ kind: 'put', key, value: machine }],
    otherwise: [{ kind: 'range', key }],
  })
  if (first.kind !== 'ok' || first.value.succeeded) return yield* answered(claimant, unit.name, unit.hash, first)
  const found = onlyKey(first.value)
  if (found === undefined || !isOwn(claimant, found)) return REFUSED
  const again = yield* txn({
    compares: [{ target: 'mod-revision', key, relation: '=', operand: found.modRevision }, ...required],
    then: [{ kind: 'put', key, value: machine }],
    otherwise: [],
  })
  return yield* answered(claimant, unit.name, unit.hash, again)
}

function* answered(
  { machine }: Claimant,
  unit: UnitName,
  hash: string,
  outcome: Outcome<TxnAnswer>,
): Program<ClaimAnswer> {
  if (outcome.kind !== 'ok') return { kind: 'failed', reason: outcome.reason }
  if (!outcome.value.succeeded) return REFUSED
  const { revision } = outcome.value
  yield* record<FleetFact>({ kind: 'unit.claimed', unit, machine, hash, revision })
  return { kind: 'held', claim: { hash, revision } }
}

/** The transaction's guards: the unit's file and target, its peers and the machine's presence are still as assumed. */
function guards(claimant: Claimant, { unit, job }: DesiredUnit, snapshot: Snapshot): readonly Compare[] {
  const isTarget = (name: UnitName): Compare => ({
    target: 'value',
    key: jobKey(name, 'target'),
    relation: '=',
    operand: claimant.machine,
  })
  const isSeen = (name: UnitName, seen: number): Compare => ({
    target: 'mod-revision',
    key: jobKey(name, 'object'),
    relation: '=',
    operand: seen,
  })
  const peers = unit.requirements.peers.map((name) => {
    const peer = snapshot.jobs.get(name)
    return peer?.unit?.requirements.global ? isSeen(name, peer.revision) : isTarget(name)
  })
  return [isSeen(unit.name, job.revision), isTarget(unit.name), ...peers, isPresent(claimant)]
}

/** Whether the guards for the unit's peers would hold, by this snapshot. */
export const hasItsPeers = ({ requirements }: Unit, machine: MachineId, { jobs }: Snapshot): boolean =>
  requirements.peers.every((name) => jobs.get(name)?.unit?.requirements.global || jobs.get(name)?.target === machine)

const isPresent = ({ machine, lease }: Claimant): Compare => ({
  target: 'lease',
  key: presenceKey(machine),
  relation: '=',
  operand: lease,
})

/** The id is enough: no other host can register it while this one's last presence is there (session/registration.ts). */
const isOwn = ({ machine }: Claimant, kv: KeyValue): boolean => kv.value === machine

function onlyKey({ answers: [read] }: TxnAnswer): KeyValue | undefined {
  return read?.kind === 'range' ? read.kvs[0] : undefined
}

/** Why a claim that is known only from a snapshot was not deleted. */
export const SESSION_ENDED = 'the session has ended'

/**
 * Deletes the machine's claim. `ok`: the machine does not hold it any more.
 * @param held the claim as this agent got it; undefined: it is known only from a snapshot
 * @param hash of the file that it was held for
 */
export function* unclaim(
  claimant: Claimant,
  unit: UnitName,
  hash: string,
  held: Claim | undefined,
): Program<Outcome<void>> {
  const key = jobKey(unit, 'job-state')
  let revision = held?.revision
  if (revision === undefined) {
    const read = yield* range({ key })
    if (read.kind !== 'ok') return read
    const [found] = read.value.kvs
    if (found === undefined || !isOwn(claimant, found)) return { kind: 'ok', value: undefined }
    revision = found.modRevision
  }
  const { machine } = claimant
  const removed = yield* txn({
    compares: [
      { target: 'value', key, relation: '=', operand: machine },
      { target: 'mod-revision', key, relation: '=', operand: revision },
      // once its session has ended, a claim in its name may be that of another host with the same id
      ...(held === undefined ? [isPresent(claimant)] : []),
    ],
    then: [{ kind: 'delete', key }],
    otherwise: [{ kind: 'range', key }],
  })
  if (removed.kind !== 'ok') return removed
  const left = removed.value.succeeded ? undefined : onlyKey(removed.value)
  if (left?.modRevision === revision && isOwn(claimant, left)) return fail(SESSION_ENDED)
  if (left === undefined || !isOwn(claimant, left)) {
    // deleted by this attempt, or by an earlier one whose answer was lost
    yield* record<FleetFact>({ kind: 'unit.unclaimed', unit, machine, hash, revision: removed.value.revision })
  }
  return { kind: 'ok', value: undefined }
}

/** Deletes claims of a machine that has left, trying once. Not if a host has its id again: they may be that one's. */
export function* unclaimAfterLeaving(machine: MachineId, units: readonly UnitName[]): Program<void> {
  const keys = units.map((unit) => jobKey(unit, 'job-state'))
  yield* txn({
    compares: [
      { target: 'create-revision', key: lastPresenceKey(machine), relation: '=', operand: 0 },
      ...keys.map((key): Compare => ({ target: 'value', key, relation: '=', operand: machine })),
    ],
    then: keys.map((key) => ({ kind: 'delete', key })),
    otherwise: [],
  })
}
