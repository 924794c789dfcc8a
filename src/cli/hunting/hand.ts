// One thread of a hunt, as seen by whoever drives it.

import { Worker } from 'node:worker_threads'
import type { HuntTally } from '../../harness/hunt-tally.ts'
import type { Shrunk, Timed } from '../../harness/hunter.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { stackOf, UsageError } from '../exit.ts'
import type { Found, HuntMessage, Loaded, ThreadData } from './thread.ts'

const THREAD = new URL(`./thread${import.meta.url.endsWith('.ts') ? '.ts' : '.js'}`, import.meta.url)

/** Room for a few trials. With half of it a hunt is slower by a twentieth; Node would take twice as much, and hunt no faster. */
const YOUNG_MB = 96

/** The platform on trial has ended its thread, in this run. */
export interface Died {
  readonly run: number
  readonly schedule: Schedule
  /** An error's stack, or a sentence. */
  readonly died: string
}

export interface Listener {
  /** What a batch has shown so far. */
  onTally(batch: number, tally: HuntTally): void
  /** A run that is more worth showing than all that this thread had before. */
  onEventful(run: number, tried: Timed): void
  /** A run without faults in which a unit has not run. */
  onIdle(tried: Timed): void
  onDoubt(doubt: string): void
  /** A run that shows a bug of which this thread has not told before. */
  onFound(found: Found | Died): void
  /** One that it has told of. */
  onAgain(run: number, fingerprint: string): void
}

export class Hand implements AsyncDisposable {
  readonly #worker: Worker
  readonly #loaded = Promise.withResolvers<string>()
  readonly #done = Promise.withResolvers<void>()
  #shrunk = Promise.withResolvers<Shrunk | Died>()
  readonly #listener: Listener
  #hasEnded = false
  #about: Loaded | undefined
  #underWay: { readonly run: number; readonly schedule: Schedule } | undefined

  constructor(workerData: ThreadData, listener: Listener) {
    this.#listener = listener
    this.#worker = new Worker(THREAD, { workerData, resourceLimits: { maxYoungGenerationSizeMb: YOUNG_MB } })
    this.#worker.on('message', (message: HuntMessage) => this.#hear(message))
    this.#worker.on('error', (error) => this.#ended(stackOf(error)))
    this.#worker.on('exit', () => this.#ended('the thread of the hunt has ended'))
    for (const { promise } of [this.#loaded, this.#done, this.#shrunk]) promise.catch(() => {}) // whoever waits is told
  }

  /**
   * The name of the platform, once that is loaded.
   * @throws UsageError where it cannot be
   */
  get platform(): Promise<string> {
    return this.#loaded.promise
  }

  /** Undefined until the platform is loaded. */
  get about(): Loaded | undefined {
    return this.#about
  }

  /** When it has nothing more to look at. */
  get done(): Promise<void> {
    return this.#done.promise
  }

  get hasEnded(): boolean {
    return this.#hasEnded
  }

  /** Makes a find small, whoever found it: one after the other, and once nothing is left to look at. */
  shrink(found: Found): Promise<Shrunk | Died> {
    this.#shrunk = Promise.withResolvers()
    this.#worker.postMessage(found)
    return this.#shrunk.promise
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#worker.terminate()
  }

  #hear(message: HuntMessage): void {
    switch (message.kind) {
      case 'loaded':
        this.#about = message
        return this.#loaded.resolve(message.platform)
      case 'trial':
        this.#underWay = message
        return
      case 'tally':
        return this.#listener.onTally(message.batch, message.tally)
      case 'eventful':
        return this.#listener.onEventful(message.run, message.tried)
      case 'idle':
        return this.#listener.onIdle(message.tried)
      case 'doubt':
        return this.#listener.onDoubt(message.doubt)
      case 'found':
        return this.#listener.onFound(message.found)
      case 'again':
        return this.#listener.onAgain(message.run, message.fingerprint)
      case 'done':
        return this.#done.resolve()
      case 'shrunk':
        return this.#shrunk.resolve(message.shrunk)
      case 'refused':
        return this.#fail(new UsageError(message.why))
      case 'failed':
        return this.#fail(message.error)
    }
  }

  /** The platform has ended the thread, if there was a trial. */
  #ended(died: string): void {
    this.#hasEnded = true
    if (this.#underWay === undefined) return this.#fail(new Error(died))
    const found = { ...this.#underWay, died }
    this.#underWay = undefined
    this.#listener.onFound(found)
    this.#shrunk.resolve(found)
    this.#done.resolve()
  }

  #fail(error: unknown): void {
    for (const each of [this.#loaded, this.#done, this.#shrunk]) each.reject(error)
  }
}
