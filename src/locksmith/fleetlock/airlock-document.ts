// The document that airlock, another FleetLock server, keeps of a group in etcd v3. Source: airlock's internal/lock.
//
// In place of it we write one that airlock cannot read: then it fails at every request of its machines, so it grants no slot
// and confirms no release that we would not know of. It never writes over a document that it cannot read.

import { type Semaphore, SemaphoreCorrupt } from '../semaphore.ts'

export const AIRLOCK_ROOT = 'com.coreos.airlock/groups/'
const END = '/v1/semaphore'

/** Airlock escapes a group's name as in a query; what a FleetLock group may be called needs no escape. */
export const airlockKey = (group: string): string => `${AIRLOCK_ROOT}${group}${END}`

/** The group as it is escaped in this key; undefined: the key is none of a group. */
export const groupOfAirlockKey = (key: string): string | undefined =>
  key.startsWith(AIRLOCK_ROOT) && key.endsWith(END) ? key.slice(AIRLOCK_ROOT.length, -END.length) : undefined

/** Keeps airlock out of a group. No slots either, should some airlock read it after all; the words are for people. */
export const SHUT = JSON.stringify({ total_slots: 0, holders: 'seatrial fleetlock serves this group' })

/** What airlock says of a group. */
export type AirlockLock =
  | { readonly kind: 'shut' }
  | { readonly kind: 'open'; readonly slots: number; readonly holders: readonly string[] }

/** @throws SemaphoreCorrupt */
export function decodeAirlock(document: string): AirlockLock {
  const { total_slots: slots, holders } = fieldsOf(document)
  if (slots === 0 && typeof holders === 'string') return { kind: 'shut' }
  const list = holders ?? []
  if (!isCount(slots) || !Array.isArray(list) || !list.every((holder) => typeof holder === 'string')) {
    throw new SemaphoreCorrupt(document, 'of airlock is not {"total_slots":<number>,"holders":[<text>…]}')
  }
  return { kind: 'open', slots, holders: list }
}

/** As airlock writes it. It looks for a holder by halves, so they must be in order, as those of a `Semaphore` are. */
export const encodeAirlock = ({ max, holders }: Pick<Semaphore, 'max' | 'holders'>): string =>
  JSON.stringify({ total_slots: max, holders })

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0

function fieldsOf(document: string): Readonly<Record<string, unknown>> {
  try {
    const value: unknown = JSON.parse(document)
    return typeof value === 'object' && value !== null ? (value as Readonly<Record<string, unknown>>) : {}
  } catch (cause) {
    throw new SemaphoreCorrupt(document, 'of airlock is not JSON', cause)
  }
}
