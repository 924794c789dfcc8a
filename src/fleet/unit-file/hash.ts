// What tells one content from another: SHA-1 of the serialised options. Comments and layout do not matter, order does.

import { sha1 } from '@noble/hashes/legacy.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { remembered } from '../../runtime/remembered.ts'
import { serialiseUnitFile } from './serialise.ts'
import type { UnitOption } from './unit-file.ts'

/** 40 hex digits. */
export const hashOf = (options: readonly UnitOption[]): string => sha1Of(serialiseUnitFile(options))

/** Each machine reads a unit's file, and again at each boot. */
const sha1Of = remembered((text) => bytesToHex(sha1(utf8ToBytes(text))))

/** What is shown to people: the first 7 digits. */
export const shortHash = (hash: string): string => hash.slice(0, 7)
