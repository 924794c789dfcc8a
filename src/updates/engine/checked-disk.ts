// A machine's disk as the package hands it out: a wrong argument throws in the program that gave it, and not in the world.

import { checked, fields, is, NUMBER, oneOf, optional, TEXT } from '../../runtime/shapes.ts'
import { ATTRIBUTE_MAX } from '../boot/gpt-attributes.ts'
import { SLOT_NAMES } from '../boot/slots.ts'
import * as order from './boot-order.ts'
import * as plain from './ports.ts'
import { writeSlot as plainWriteSlot } from './write-slot.ts'

const FILE = oneOf('engine', 'slots', 'update.conf', 'probe')
const SLOT = oneOf(...SLOT_NAMES)
const TRIES = is(
  `a whole number up to ${ATTRIBUTE_MAX}`,
  (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= ATTRIBUTE_MAX,
)

export { readSlotTable } from './boot-order.ts'
export { discardPayloads } from './ports.ts'
export const readFile: typeof plain.readFile = checked(plain.readFile, { file: FILE })
export const writeFile: typeof plain.writeFile = checked(plain.writeFile, { file: FILE, text: TEXT })
export const fetchPayload: typeof plain.fetchPayload = checked(plain.fetchPayload, {
  url: TEXT,
  sha256: TEXT,
  size: NUMBER,
  withinMs: NUMBER,
})
export const measurePayload: typeof plain.measurePayload = checked(plain.measurePayload, {
  sha256: TEXT,
  signature: optional(TEXT),
})
export const readSlot: typeof plain.readSlot = checked(plain.readSlot, { slot: SLOT })
export const writeSlot: typeof plainWriteSlot = checked(plainWriteSlot, {
  machine: TEXT,
  slot: SLOT,
  offer: fields({ version: TEXT, sha256: TEXT }),
})
/** Takes the slot that does not run out of the boot order. Returns why that was not done; undefined: it is out. */
export const takeOutOther: typeof order.takeOut = checked(order.takeOut, { running: SLOT })
export const putOnTop: typeof order.putOnTop = checked(order.putOnTop, { slot: SLOT, tries: TRIES })
