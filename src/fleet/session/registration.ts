// One attempt to create a machine's presence in the registry. The session decides when to try again (lease-session.ts).
//
// If there is a presence already, its host and boot tell whose it is:
// - this host's, of an earlier boot, or of this boot but forgotten: its lease is revoked, which deletes its keys. fleet
//   waited until they expired, and every fast reboot lost its units (coreos/fleet #1561, #1622). A revoke that arrives
//   late does no harm, since no two leases have one id.
// - this host's, of a later boot: this attempt is outdated, and changes nothing.
// - another host's, with the same id: this attempt changes nothing.
// If the answer to an attempt was lost, the next one finds the presence on the lease that both use, and is registered.
//
// The presence is also written to the key `last`, without a lease. That key outlives the session, and reserves the id and
// the claims for this host: another host with the same id can register only once this one has left, or the engine has given
// it up (engine/lost-machines.ts). Where no engine is left to do so, the other host takes the key over after a longer wait.

import { now, type Program } from '../../runtime/operation.ts'
import {
  type Compare,
  type HeldLease,
  type KeyValue,
  type LeaseId,
  leaseRevoke,
  range,
  txn,
} from '../../store/contract.ts'
import { FLEET_VERSION, type FleetConfig } from '../config.ts'
import { decodeMachine, encodeMachine } from '../registry/codecs.ts'
import { ifReadable } from '../registry/fields.ts'
import { lastPresenceKey, presenceKey } from '../registry/keys.ts'
import { readKeys } from '../registry/read-keys.ts'
import type { FleetMachine } from '../snapshot.ts'
import { ensureLease, isGone, type LeaseHolder } from './held-lease.ts'

export type Registration =
  | { readonly kind: 'registered'; readonly lease: HeldLease }
  /** Another host has registered this machine's id. `lostAs`: its session has ended, and its key `last` has this mod revision. */
  | { readonly kind: 'taken'; readonly other: string; readonly lostAs?: number }
  /** Not registered yet, or the outcome is unknown. */
  | { readonly kind: 'unsure' }

const UNSURE: Registration = { kind: 'unsure' }

/** @param givenUp the `lostAs` of another host that has been lost for so long that it runs nothing any more */
export function* register(config: FleetConfig, holder: LeaseHolder, givenUp?: number): Program<Registration> {
  const { machine } = config
  const read = yield* readKeys(presenceKey(machine), lastPresenceKey(machine))
  if (read.kind !== 'ok') return UNSURE
  const [there, last] = read.value
  const found = there ?? (last?.modRevision === givenUp ? undefined : last)
  if (found !== undefined) {
    if (holder.lease !== undefined && found.lease === holder.lease.id)
      return { kind: 'registered', lease: holder.lease }
    const owner = ownerOf(found, config)
    if (owner.kind === 'other')
      return { kind: 'taken', other: owner.host, ...(!there && { lostAs: found.modRevision }) }
    if (owner.kind === 'later') return UNSURE
    const ended = there && (yield* leaseRevoke(owner.session))
    if (ended && ended.kind !== 'ok' && !isGone(ended)) return UNSURE
  }
  yield* ensureLease(holder, config.tuning.ttlSeconds)
  return holder.lease === undefined ? UNSURE : yield* announce(config, holder, holder.lease, last?.modRevision ?? 0)
}

/** @param seen the mod revision of the machine's key `last`; 0: there is none */
function* announce(config: FleetConfig, holder: LeaseHolder, lease: HeldLease, seen: number): Program<Registration> {
  const [key, lastKey] = [presenceKey(config.machine), lastPresenceKey(config.machine)]
  const value = encodeMachine(presence(config, lease.id))
  const written = yield* txn({
    compares: [
      { target: 'create-revision', key, relation: '=', operand: 0 },
      { target: 'mod-revision', key: lastKey, relation: '=', operand: seen },
    ],
    then: [
      { kind: 'put', key, value, lease: lease.id },
      { kind: 'put', key: lastKey, value },
    ],
    otherwise: [],
  })
  if (written.kind === 'ok' && written.value.succeeded) return { kind: 'registered', lease }
  if (isGone(written)) holder.lease = undefined
  return UNSURE
}

/**
 * Deletes the machine's key `last` after its session has ended: the machine runs nothing any more, so others may have its
 * units and its id at once. If that fails, the next boot takes the key over, or the engine deletes it.
 * @param deadline in milliseconds since the run began
 */
export function* withdraw(config: FleetConfig, deadline: number): Program<void> {
  const key = lastPresenceKey(config.machine)
  const read = yield* range({ key }, { withinMs: deadline - (yield* now()) })
  const last = read.kind === 'ok' ? read.value.kvs[0] : undefined
  const withinMs = deadline - (yield* now())
  if (last === undefined || withinMs <= 0 || ownerOf(last, config).kind !== 'own') return
  const seen: Compare = { target: 'mod-revision', key, relation: '=', operand: last.modRevision }
  yield* txn({ compares: [seen], then: [{ kind: 'delete', key }], otherwise: [] }, { withinMs })
}

const presence = (config: FleetConfig, session: LeaseId): FleetMachine => ({
  id: config.machine,
  host: config.host,
  boot: config.boot,
  session,
  metadata: new Map(Object.entries(config.metadata).toSorted(([a], [b]) => (a < b ? -1 : 1))),
  publicIp: config.publicIp,
  version: FLEET_VERSION,
})

type Owner =
  /** An earlier session of this host. */
  | { readonly kind: 'own'; readonly session: LeaseId }
  | { readonly kind: 'later' }
  | { readonly kind: 'other'; readonly host: string }

/** A presence that cannot be read counts as another host's. */
function ownerOf(kv: KeyValue, { machine, host, boot }: FleetConfig): Owner {
  const there = ifReadable(() => decodeMachine(kv.key, machine, kv.value))
  if (there?.host !== host) return { kind: 'other', host: there?.host ?? 'unknown' }
  return there.boot > boot ? { kind: 'later' } : { kind: 'own', session: there.session }
}
