// The daemon of the reboot lock, one on each machine. It gives back what its machine still holds once the boot is good;
// then it waits until a reboot is wanted, takes the lock, and reboots.
//
// What it does differently from locksmithd, and why:
// - it releases only after the boot was marked good, not when the daemon starts (coreos/bugs #1782, #257);
// - while idle it looks again now and then: a write that an earlier boot gave up on can still arrive and take a slot;
// - it reboots only on a recent answer that it holds the lock: after a pause it asks again, since an operator may have freed
//   the slot meanwhile;
// - it looks at its window again once it has the lock, and gives the lock back when the window has closed;
// - its waits have jitter, so that machines which lost the same race do not stay in step.

import type { LockFact, MachineId } from '../history/event.ts'
import { Mailbox } from '../runtime/mailbox.ts'
import { now, type Program, receive, receiveUntil, record, sleep, spawn, wallClock } from '../runtime/operation.ts'
import { nextLook } from '../store/contract.ts'
import type { InFlightRequests } from './fleetlock/in-flight.ts'
import { sleepJittered } from './jitter.ts'
import { acquire, release, status } from './lock.ts'
import { isHolder, mayHold, semaphoreKey } from './semaphore.ts'
import { leaveOtherGroups } from './other-groups.ts'
import { isOpen, openAround, type RebootWindow } from './window.ts'

/** What the machine tells its daemon. */
export type Notice = 'boot-good' | 'reboot-wanted'

/** Outlives the daemons of a boot. Once it is over in a group, a slot that a daemon finds there is not the one that the machine booted with. */
export interface Soak {
  readonly overIn: Set<string>
}

export interface LocksmithConfig {
  readonly machine: MachineId
  readonly group: string
  readonly backoffMs: number
  readonly backoffMaxMs: number
  /** How old the answer that the machine holds the lock may be when it starts a reboot. */
  readonly freshMs: number
  readonly reconcileMs: number
  /** How long it keeps a slot that it had while it booted; absent: not at all. */
  readonly soakMs?: number
  /** Absent: each daemon soaks anew. */
  readonly soak?: Soak | undefined
  /** Asked before each attempt at the lock, and once it has it: false while others come first. Absent: none do. */
  readonly isItsTurn?: () => Program<boolean>
  /** What the machine asked of a FleetLock server under an earlier configuration may still free its slot. */
  readonly underway?: Pick<InFlightRequests, 'over'> | undefined
  /** It can be configured to be in another group. */
  readonly mayMove?: boolean
  /** Absent: it may reboot at any time. */
  readonly window?: RebootWindow
  /** What the calendar showed when the run's clock stood at 0, Unix time in milliseconds. */
  readonly startsAt: number
}

export function* lockDaemon(
  config: LocksmithConfig,
  notices: Mailbox<Notice>,
  reboot: (revision: number) => Program<void>,
): Program<void> {
  const wanted = yield* bootGood(notices)
  yield* beforeRelease(config)
  yield* wanted ? releaseUntilSure(config) : keepReleased(config, notices)
  if (config.underway) yield* config.underway.over()
  yield* reboot(yield* acquireInWindow(config))
}

/** Waits until the boot is marked good; says whether a reboot was asked for in the meantime. */
export function* bootGood(notices: Mailbox<Notice>): Program<boolean> {
  let wanted = false
  for (;;) {
    const notice = yield* receive(notices)
    if (notice.kind !== 'message') continue
    if (notice.message === 'boot-good') return wanted
    wanted = true
  }
}

/**
 * Waits until a reboot is asked for.
 * @param meanwhile done until then, whenever it is time: `next` says when
 */
export function* rebootWanted(
  notices: Mailbox<Notice>,
  next: () => Program<() => number> = never,
  meanwhile: () => Program<unknown> = nothing,
): Program<void> {
  for (;;) {
    const notice = yield* receiveUntil(notices, yield* next())
    if (notice.kind === 'deadline') yield* meanwhile()
    else if (notice.message === 'reboot-wanted') return
  }
}

/** What comes between a good boot and giving back the slot that it was for. */
export function* beforeRelease(config: LocksmithConfig): Program<void> {
  if (config.mayMove) yield* spawn('other groups', leaveOtherGroups(config))
  yield* soak(config, () => hasSlot(config))
}

/**
 * Lets a machine prove itself before the next one may reboot: its slot is the pause. So whoever knows the lock sees it, an operator's
 * unlock ends it, and it holds while the machine is down. After a crash in its middle it begins anew.
 */
export function* soak(
  { group, soakMs, soak: ofBoot }: Pick<LocksmithConfig, 'group' | 'soakMs' | 'soak'>,
  mayHaveSlot?: () => Program<boolean>,
): Program<void> {
  if (soakMs === undefined || ofBoot?.overIn.has(group)) return
  if (mayHaveSlot === undefined || (yield* mayHaveSlot())) yield* sleep(soakMs)
  ofBoot?.overIn.add(group)
}

function* hasSlot({ group, machine, backoffMs }: LocksmithConfig): Program<boolean> {
  for (;;) {
    const read = yield* status(group)
    if (read.kind === 'done') return isHolder(read.semaphore, machine)
    yield* sleepJittered(backoffMs)
  }
}

/** Tries until the store has said that the machine holds no slot. */
export function* releaseUntilSure(config: LocksmithConfig): Program<void> {
  for (let waitMs = config.backoffMs; ; waitMs = Math.min(2 * waitMs, config.backoffMaxMs)) {
    const attempt = yield* release(config.group, config.machine)
    if (attempt.kind === 'done') {
      if (!attempt.changed) return
      const { group, machine: holder } = config
      yield* record<LockFact>({ kind: 'lock.released', group, holder, revision: attempt.revision })
      return
    }
    yield* sleepJittered(waitMs)
  }
}

/**
 * Gives back what the machine holds, and looks again now and then: a write that an earlier boot or an operator's reboot
 * gave up on can still arrive and take a slot. Returns when a reboot is asked for.
 * @param notices absent: it goes on for ever
 */
export function* keepReleased(config: LocksmithConfig, notices = new Mailbox<Notice>()): Program<void> {
  yield* releaseUntilSure(config)
  yield* rebootWanted(
    notices,
    () => nextLookAt(config),
    () => release(config.group, config.machine),
  )
}

/** When to look whether the machine holds a slot that it does not know of. The time may move to later. */
function* nextLookAt({ group, machine, reconcileMs }: LocksmithConfig): Program<() => number> {
  const asked = yield* nextLook({
    key: semaphoreKey(group),
    everyMs: reconcileMs,
    concerns: (document) => mayHold(document, machine),
  })
  return asked.kind === 'ok' ? asked.value : yield* after(reconcileMs)
}

/** Does it the first time, and from then on only when it is time again: `next` says when. */
export function whenDue(next: () => Program<() => number>, look: () => Program<unknown>): () => Program<void> {
  const chore = { next, look, dueAt: () => -Infinity }
  return () => doIfDue(chore)
}

interface Chore {
  readonly next: () => Program<() => number>
  readonly look: () => Program<unknown>
  dueAt: () => number
}

function* doIfDue(chore: Chore): Program<void> {
  if (chore.dueAt() > (yield* now())) return
  yield* chore.look()
  chore.dueAt = yield* chore.next()
}

/** A time that does not move. */
export function* after(ms: number): Program<() => number> {
  const at = (yield* now()) + ms
  return () => at
}

/**
 * Like `acquireUntilHeld`, but inside the window: it does not ask before that opens, and a slot that came after it has
 * closed is given back. Historically the window was looked at once, before the wait for the lock, and machines rebooted
 * hours after it had closed (coreos/bugs #1886); a slot held without rebooting keeps everybody waiting (SUSE/rebootmgr #4).
 */
export function* acquireInWindow(config: LocksmithConfig): Program<number> {
  const look = whenDue(
    () => nextLookAt(config),
    () => release(config.group, config.machine),
  )
  for (;;) {
    yield* untilOpen(config, look)
    const revision = yield* acquireWhileOpen(config)
    if (revision !== undefined && (yield* isOpenNow(config))) return revision
    yield* record<LockFact>({ kind: 'lock.window-closed', machine: config.machine, held: revision !== undefined })
    yield* releaseUntilSure(config)
  }
}

/** Tries until a recent answer says that the machine holds a slot; returns the semaphore's revision in that answer. */
export function* acquireUntilHeld({ window: _, ...config }: LocksmithConfig): Program<number> {
  for (;;) {
    const revision = yield* acquireWhileOpen(config)
    if (revision !== undefined) return revision
  }
}

/** Tries for as long as the window is open, whatever happens to the clock meanwhile; undefined: it has closed. */
function* acquireWhileOpen(config: LocksmithConfig): Program<number | undefined> {
  const { group, machine } = config
  let waitMs = config.backoffMs
  while (yield* isOpenNow(config)) {
    if (config.isItsTurn && !(yield* config.isItsTurn())) {
      yield* releaseUntilSure(config) // an attempt that was not answered may have taken a slot
      yield* sleepJittered(config.backoffMaxMs)
      continue
    }
    if (config.isItsTurn && !(yield* isOpenNow(config))) break // asking for its turn took a call
    const attempt = yield* acquire(group, machine)
    if (attempt.kind === 'done') {
      if (config.isItsTurn && !(yield* config.isItsTurn())) continue // a newer release was installed meanwhile
      if ((yield* now()) - attempt.askedAt <= config.freshMs) {
        yield* record<LockFact>({ kind: 'lock.granted', group, holder: machine, revision: attempt.revision })
        return attempt.revision
      }
      continue
    }
    if (attempt.kind === 'full') {
      yield* record<LockFact>({ kind: 'lock.busy', group, by: machine, holders: attempt.holders })
    }
    yield* sleepJittered(waitMs)
    waitMs = Math.min(2 * waitMs, config.backoffMaxMs)
  }
  return undefined
}

/** Whether the machine may reboot at this moment: the clock may have been set since the window was looked at. */
export function* isOpenNow({ window, startsAt }: Pick<LocksmithConfig, 'window' | 'startsAt'>): Program<boolean> {
  return window === undefined || isOpen(window, startsAt + (yield* wallClock()))
}

/**
 * Waits until the reboot window is open; returns when it closes, in milliseconds since the run began by the wall clock. Looks
 * at the clock again now and then, since it may be set meanwhile.
 * @param meanwhile done between two looks, every `reconcileMs`
 */
export function* untilOpen(
  { window, startsAt, reconcileMs }: Pick<LocksmithConfig, 'window' | 'startsAt' | 'reconcileMs'>,
  meanwhile: () => Program<unknown> = nothing,
): Program<number> {
  if (window === undefined) return Infinity
  for (;;) {
    const at = yield* wallClock()
    const { from, to } = openAround(window, startsAt + at)
    const waitMs = from - startsAt - at
    if (waitMs <= 0) return to - startsAt
    yield* sleep(Math.min(waitMs, reconcileMs))
    if (waitMs > reconcileMs) yield* meanwhile()
  }
}

function* nothing(): Program<void> {}

const never = (): Program<() => number> => after(Infinity)
