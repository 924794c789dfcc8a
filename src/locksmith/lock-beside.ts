// Another lock in the same etcd that an operator may take for the one of a group: what is done to this one does not hold back the
// machines of that one.

import type { Program } from '../runtime/operation.ts'
import { range } from '../store/contract.ts'
import { understandAirlock } from './fleetlock/airlock.ts'
import { airlockKey } from './fleetlock/airlock-document.ts'
import { semaphoreKey } from './semaphore.ts'

/** Zincati's machines are of this group where nothing else is configured. FleetLock cannot name locksmith's, which has no name. */
export const ZINCATI_GROUP = 'default'

/** As a sentence; undefined: there is none, or the store does not tell. */
export function* lockBeside(group: string): Program<string | undefined> {
  const read = yield* range({ key: group === '' ? semaphoreKey(ZINCATI_GROUP) : airlockKey(group) })
  const [kv] = read.kind === 'ok' ? read.value.kvs : []
  if (kv === undefined) return undefined
  if (group === '') return `zincati's machines have a lock of their own: --group ${ZINCATI_GROUP}`
  const found = understandAirlock(kv)
  const isServed = found.kind === 'found' && found.airlock?.kind === 'open'
  return isServed ? `airlock has a lock of its own for ${group}, and its machines do not look at this one` : undefined
}
