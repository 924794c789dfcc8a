// Wrong on purpose: a slot that is being written loses its tries, and keeps a place in the boot order. An engine that starts before the
// slot is on top takes it for one that has used them up.

import type { Platform } from '../../src/machine/platform.ts'
import { engineConfig, reference } from '../../src/machine/reference.ts'
import type { Call, Program } from '../../src/runtime/operation.ts'
import type { SlotAttributes } from '../../src/updates/boot/gpt-attributes.ts'
import { encodeSlotTable } from '../../src/updates/boot/slots-codec.ts'
import { readSlotTable } from '../../src/updates/engine/boot-order.ts'
import { updateEngine } from '../../src/updates/engine/engine.ts'
import { DISK_PORT, type DiskRequest } from '../../src/updates/engine/ports.ts'
import { withCalls } from './engine-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'untried-counts-as-failed',
  updateEngine: (context, desk) => withCalls(updateEngine(engineConfig(context), desk), misreading),
}

export default platform

function misreading({ port, request }: Call<unknown>): Program<unknown> | undefined {
  if (port !== DISK_PORT) return undefined
  const asked = request as DiskRequest // the disk is asked nothing else
  return asked.kind === 'read-file' && asked.file === 'slots' ? bothInOrder() : undefined
}

function* bothInOrder(): Program<string> {
  const { a, b } = yield* readSlotTable()
  const inOrder = (slot: SlotAttributes): SlotAttributes => ({ ...slot, priority: Math.max(1, slot.priority) })
  return encodeSlotTable({ a: inOrder(a), b: inOrder(b) })
}
