// How the reference asks for a slot (`acquireInWindow`), in parts of which a seeded bug replaces one. See `own-daemon.ts` for why.

import type { LockFact, MachineId } from '../../src/history/event.ts'
import {
  after,
  isOpenNow,
  type LocksmithConfig,
  releaseUntilSure,
  untilOpen,
  whenDue,
} from '../../src/locksmith/daemon.ts'
import { sleepJittered } from '../../src/locksmith/jitter.ts'
import { acquire, type Attempt, release } from '../../src/locksmith/lock.ts'
import { mayHold, semaphoreKey } from '../../src/locksmith/semaphore.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { now, type Program, record } from '../../src/runtime/operation.ts'
import { nextLook } from '../../src/store/contract.ts'
import { daemonWith } from './own-daemon.ts'

interface Parts {
  /** One attempt at a slot. */
  readonly ask: (group: string, machine: MachineId) => Program<Attempt>
  /** The wait after an attempt in vain. */
  readonly pause: (waitMs: number, answer: Attempt) => Program<void>
  /** How long the wait after this one is. */
  readonly nextWaitMs: (waitMs: number, maxMs: number) => number
}

const RIGHT: Parts = {
  ask: acquire,
  pause: (waitMs) => sleepJittered(waitMs),
  nextWaitMs: (waitMs, maxMs) => Math.min(2 * waitMs, maxMs),
}

export const asking = (name: string, wrong: Partial<Parts>): Platform =>
  daemonWith(name, { take: (config) => takeInWindow({ ...RIGHT, ...wrong }, config) })

/** Gives back meanwhile what a late write has taken. */
export const waitForWindow = (config: LocksmithConfig): Program<number> => untilOpen(config, looking(config))

const looking = (config: LocksmithConfig) =>
  whenDue(
    () => nextLookAt(config),
    () => release(config.group, config.machine),
  )

function* nextLookAt({ group, machine, reconcileMs: everyMs }: LocksmithConfig): Program<() => number> {
  const asked = yield* nextLook({ key: semaphoreKey(group), everyMs, concerns: (value) => mayHold(value, machine) })
  return asked.kind === 'ok' ? asked.value : yield* after(everyMs)
}

function* takeInWindow(parts: Parts, config: LocksmithConfig): Program<number> {
  const look = looking(config)
  for (;;) {
    yield* untilOpen(config, look)
    const revision = yield* takeWhileOpen(parts, config)
    if (revision !== undefined && (yield* isOpenNow(config))) return revision
    yield* record<LockFact>({ kind: 'lock.window-closed', machine: config.machine, held: revision !== undefined })
    yield* releaseUntilSure(config)
  }
}

function* takeWhileOpen(parts: Parts, config: LocksmithConfig): Program<number | undefined> {
  const { group, machine, isItsTurn } = config
  let waitMs = config.backoffMs
  while (yield* isOpenNow(config)) {
    if (isItsTurn && !(yield* isItsTurn())) {
      yield* releaseUntilSure(config)
      yield* sleepJittered(config.backoffMaxMs)
      continue
    }
    if (isItsTurn && !(yield* isOpenNow(config))) break
    const answer = yield* parts.ask(group, machine)
    if (answer.kind === 'done') {
      if ((isItsTurn && !(yield* isItsTurn())) || (yield* now()) - answer.askedAt > config.freshMs) continue
      yield* record<LockFact>({ kind: 'lock.granted', group, holder: machine, revision: answer.revision })
      return answer.revision
    }
    if (answer.kind === 'full')
      yield* record<LockFact>({ kind: 'lock.busy', group, by: machine, holders: answer.holders })
    yield* parts.pause(waitMs, answer)
    waitMs = parts.nextWaitMs(waitMs, config.backoffMaxMs)
  }
  return undefined
}
