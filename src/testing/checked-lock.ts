// The lock and the reboot as the package hands them out. They record their arguments: with a wrong one the history would not open again.

import type { LockFact } from '../history/event.ts'
import * as plain from '../locksmith/lock.ts'
import { reboot as plainReboot } from '../machine/reboot.ts'
import { record } from '../runtime/operation.ts'
import { checked, fields, is, optional, TEXT } from '../runtime/shapes.ts'

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0

const SLOT = { group: TEXT, machine: TEXT }

/** The reference's daemon says by itself when it goes by an answer. Promises and steps wait for that, so for others it is said here. */
export const acquire: typeof plain.acquire = checked(function* acquire(group: string, machine: string) {
  const attempt = yield* plain.acquire(group, machine)
  if (attempt.kind !== 'done' || !attempt.changed) return attempt
  yield* record<LockFact>({ kind: 'lock.granted', group, holder: machine, revision: attempt.revision })
  return attempt
}, SLOT)
export const release: typeof plain.release = checked(plain.release, SLOT)
export const unlock: typeof plain.unlock = checked(plain.unlock, SLOT)
export const setMax: typeof plain.setMax = checked(plain.setMax, { group: TEXT, max: is('a count', isCount) })
export const status: typeof plain.status = checked(plain.status, { group: TEXT })
export const reboot: typeof plainReboot = checked(plainReboot, {
  context: fields({ spec: fields({}) }, 'the context that the piece was given'),
  revision: is('the revision at which it holds the lock, or null', (value) => value === null || isCount(value)),
  strategy: optional(TEXT),
})
