// The lock and the reboot as the package hands them out. They record their arguments: with a wrong one the history would not open again.

import type { LockFact, MachineId } from '../history/event.ts'
import * as loops from '../locksmith/daemon.ts'
import * as plain from '../locksmith/lock.ts'
import { reboot as plainReboot } from '../machine/reboot.ts'
import { type Program, record } from '../runtime/operation.ts'
import { checked, fieldOf, fields, FUNCTION, is, MAILBOX, optional, type Shape, TEXT } from '../runtime/shapes.ts'

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0

const SLOT = { group: TEXT, machine: TEXT }

/** The reference's loops say by themselves how they fared at the lock. Promises, goals and steps go by that, so for others it is said here. */
function* told(group: string, machine: MachineId, taking: Program<plain.Attempt>): Program<plain.Attempt> {
  const taken = yield* taking
  if (taken.kind === 'done')
    yield* record<LockFact>({ kind: 'lock.granted', group, holder: machine, revision: taken.revision })
  if (taken.kind === 'full') yield* record<LockFact>({ kind: 'lock.busy', group, by: machine, holders: taken.holders })
  return taken
}

export const attempt: typeof plain.attempt = (group, by, asked, ...how) => {
  const made = plain.attempt(group, by, asked, ...how)
  return asked.operation === 'acquire' && asked.holder === by ? told(group, by, made) : made
}

export const acquire: typeof plain.acquire = checked(function acquire(group: string, machine: MachineId) {
  return told(group, machine, plain.acquire(group, machine))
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

/** The usual slip is the context in its place, with which a loop would go on for a machine that has no name. */
const configWith = (field: keyof loops.LocksmithConfig): Shape =>
  is('locksmithConfig(context)', (value) => fieldOf(value, field) !== undefined)

const config = configWith('machine')

export const acquireInWindow: typeof loops.acquireInWindow = checked(loops.acquireInWindow, { config })
export const acquireUntilHeld: typeof loops.acquireUntilHeld = checked(loops.acquireUntilHeld, { config })
export const releaseUntilSure: typeof loops.releaseUntilSure = checked(loops.releaseUntilSure, { config })
export const untilOpen: typeof loops.untilOpen = checked(loops.untilOpen, { config: configWith('reconcileMs') })
export const bootGood: typeof loops.bootGood = checked(loops.bootGood, { notices: MAILBOX })
export const lockDaemon: typeof loops.lockDaemon = checked(loops.lockDaemon, {
  config,
  notices: MAILBOX,
  reboot: FUNCTION,
})
