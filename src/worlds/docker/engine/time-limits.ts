// Time-outs and retries, for an engine or another program that does not answer, or that is being restarted.

import { setTimeout as pause } from 'node:timers/promises'

const BETWEEN_TRIES_MS = 250
const TICKS = 10

/**
 * A time-out for somebody else's answer. A plain timer fires before the answer is read that came while this process stood still, for a
 * garbage collection or on a busy host. This one counts ticks, so that a standstill of any length costs a tenth of the time.
 *
 * Not for the machines of a trial: their time goes on while they are frozen.
 */
export class TimeLimit {
  readonly #timer: NodeJS.Timeout
  #ticks = 0

  constructor(ms: number, onTimeout: () => void) {
    const tick = (): void => {
      if (++this.#ticks < TICKS) return
      this.cancel()
      onTimeout()
    }
    this.#timer = setInterval(tick, Math.max(1, Math.ceil(ms / TICKS)))
  }

  /** The time begins anew. */
  refresh(): void {
    this.#ticks = 0
    this.#timer.refresh()
  }

  cancel(): void {
    clearInterval(this.#timer)
  }
}

/** Runs the work with a signal that aborts when the time is over. */
export async function abortedAfter<T>(ms: number, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const late = new AbortController()
  const limit = new TimeLimit(ms, () => late.abort())
  try {
    return await work(late.signal)
  } finally {
    limit.cancel()
  }
}

/** Rejects with the code ETIMEDOUT when `answer` takes longer. The work itself is not cancelled. */
export async function withTimeout<T>(ms: number, answer: Promise<T>): Promise<T> {
  const tooLate = Promise.withResolvers<never>()
  const limit = new TimeLimit(ms, () => tooLate.reject(Object.assign(new Error('no answer'), { code: 'ETIMEDOUT' })))
  try {
    return await Promise.race([answer, tooLate.promise])
  } finally {
    limit.cancel()
  }
}

/**
 * Repeats the work until it succeeds.
 * @throws the last failure when the time is over
 */
export async function retryFor<T>(ms: number, work: () => Promise<T>): Promise<T> {
  for (const giveUpAt = performance.now() + ms; ;) {
    try {
      return await withTimeout(giveUpAt - performance.now(), work())
    } catch (error) {
      if (performance.now() + BETWEEN_TRIES_MS > giveUpAt) throw error
    }
    await pause(BETWEEN_TRIES_MS)
  }
}
