// `flock FILE …`: a program that runs only while no other one of its machine has the lock on that file.
//
// Source: flock(1).

import { isFatal } from '../../../fleet/manager/signals.ts'
import type { Clock } from '../power-timers.ts'
import { exited, type Running, type Watcher } from './running.ts'

export interface LockWish {
  readonly file: string
  readonly isShared: boolean
  /** Then it gives up, and exits with `code`. */
  readonly waitMs: number
  readonly code: number
}

interface Taker extends Pick<LockWish, 'file' | 'isShared'> {
  readonly got: () => void
}

/** The locks of one boot. Who has waited longest comes first; the kernel promises no order. */
export class FileLocks {
  readonly #holders = new Set<Taker>()
  readonly #waiting = new Set<Taker>()

  take(taker: Taker): void {
    this.#waiting.add(taker)
    this.#handOn()
  }

  /** Gives the lock back, or gives up waiting for it. */
  leave(taker: Taker): void {
    this.#waiting.delete(taker)
    if (this.#holders.delete(taker)) this.#handOn()
  }

  clear(): void {
    this.#holders.clear()
    this.#waiting.clear()
  }

  #handOn(): void {
    for (const taker of this.#waiting) {
      const isInTheWay = ({ file, isShared }: Taker): boolean => file === taker.file && !(isShared && taker.isShared)
      if (this.#holders.values().some(isInTheWay)) continue
      this.#waiting.delete(taker)
      this.#holders.add(taker)
      taker.got()
    }
  }
}

const NO_PROGRAM = exited(69, 'flock cannot run its command')

/** @param launch creates the program; undefined: there is no such one */
export function locked(
  { file, isShared, waitMs, code }: LockWish,
  { locks, clock }: { readonly locks: FileLocks; readonly clock: Clock },
  watcher: Watcher,
  launch: (watcher: Watcher) => Running | undefined,
): Running {
  let program: Running | undefined
  let waits = true
  const ended: Watcher['ended'] = (exit) => {
    waits = false
    locks.leave(taker)
    watcher.ended(exit)
  }
  const got = (): void => {
    waits = false
    watcher.answers(null)
    program = launch({ ...watcher, ended })
    if (program) program.begin()
    else ended(NO_PROGRAM)
  }
  const giveUp = (): void => {
    if (waits) ended(exited(code, `another process has the lock on ${file}`))
  }
  const taker: Taker = { file, isShared, got }
  return {
    begin() {
      locks.take(taker)
      if (waitMs === 0) return giveUp()
      if (waits) watcher.answers('silent') // it would pass for an app that runs
      if (waits && waitMs !== Infinity) clock.after(waitMs, giveUp)
    },
    signal(name) {
      if (waits && isFatal(name)) ended({ kind: 'killed', signal: name })
      else program?.signal(name)
    },
  }
}
