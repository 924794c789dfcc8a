import type { MachineId, SlotName, UpdateFact } from '../../history/event.ts'
import { type Outcome, type Program, record } from '../../runtime/operation.ts'
import type { Offer } from '../omaha/accept.ts'
import { type SlotContent, unpackPayload } from './ports.ts'

/** Unpacks the payload of an offer into a slot, and tells the history: judges know from nowhere else what a slot holds. */
export function* writeSlot(
  machine: MachineId,
  slot: SlotName,
  { version, sha256 }: Pick<Offer, 'version' | 'sha256'>,
): Program<Outcome<SlotContent>> {
  yield* record<UpdateFact>({ kind: 'slot.writing', machine, slot, version })
  const unpacked = yield* unpackPayload(sha256, slot)
  if (unpacked.kind !== 'ok') return unpacked
  yield* record<UpdateFact>({ kind: 'slot.written', machine, slot, version, payload: unpacked.value.payload ?? sha256 })
  return unpacked
}
