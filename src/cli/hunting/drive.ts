// Drives a hunt in threads of its own, one for each core: shows how far it is, hears signals, and says what was found by then.

import { availableParallelism } from 'node:os'
import { BATCH } from '../../harness/draws.ts'
import type { HuntOutcome } from '../../harness/hunt.ts'
import type { HuntEnd } from '../../reporting/result.ts'
import { eventfulness, type Timed } from '../../harness/hunter.ts'
import { tuneForAllCores } from '../../v8/flags.ts'
import { onBusyMachine } from '../busy.ts'
import { Interrupt } from '../interrupt.ts'
import { progress } from '../progress.ts'
import { Catch } from './catch.ts'
import { Hand } from './hand.ts'
import { News } from './news.ts'
import { Progress } from './progress.ts'
import { Shared } from './shared.ts'
import type { Found, HuntJob, Loaded } from './thread.ts'
import { describe } from './words.ts'

/** The trials that are under way at a signal may end; what takes longer is given up. */
const GRACE_MS = 4_000

/** The budget of a hunt for which nobody has named a number of schedules. */
export const MOST_RUNS = 1_000_000

interface HuntThreadsOptions {
  readonly quiet: boolean
  readonly workers?: number | undefined
  /** Absent: one of its own. It is disposed of. */
  readonly interrupt?: Pick<Interrupt, 'signal'> & Disposable
}

export class HuntThreads implements AsyncDisposable {
  readonly #interrupt: Pick<Interrupt, 'signal'> & Disposable
  readonly #shared: Shared
  readonly #hands: readonly Hand[]
  readonly #outcome: Promise<HuntOutcome>
  readonly #line: ReturnType<typeof progress>
  readonly #seen: Progress
  readonly #givenUp = Promise.withResolvers<void>()
  #began = 0
  #ended: HuntEnd = 'interrupted'
  #grace: NodeJS.Timeout | undefined
  readonly #news: News
  readonly #catch: Catch
  #eventful: { readonly run: number; readonly tried: Timed }[] = []
  /** It is shown in place of a run that held. */
  #idle: Timed | undefined
  #doubt: string | undefined
  #onFind: ((found: Found) => void) | undefined
  readonly #maxMs: number
  readonly #every: number | undefined

  /** The hunt begins as soon as its platform is loaded. */
  constructor(
    job: HuntJob,
    {
      quiet,
      workers = job.every === undefined ? availableParallelism() : 1,
      interrupt = new Interrupt(),
    }: HuntThreadsOptions,
  ) {
    this.#interrupt = interrupt
    const { maxRuns = MOST_RUNS } = job
    this.#shared = Shared.upTo(maxRuns, job.shard)
    this.#maxMs = job.maxMs
    this.#every = job.every
    this.#news = new News(job.quiet ?? 'never')
    this.#catch = new Catch(this.#news, job.invariant)
    this.#line = progress('hunting', quiet)
    const count = Math.max(1, Math.min(workers, Math.ceil(maxRuns / BATCH / (job.shard?.of ?? 1))))
    if (count >= availableParallelism()) tuneForAllCores()
    this.#seen = new Progress(count, this.#news)
    this.#hands = Array.from({ length: count }, (_, index) => this.#hire(job, index))
    this.signal.addEventListener('abort', () => {
      this.#shared.stop()
      this.#grace = setTimeout(this.#givenUp.resolve, onBusyMachine(GRACE_MS))
    })
    this.#outcome = this.#hunt()
    this.#outcome.catch(() => {}) // whoever waits for it is told
  }

  /** Aborted when somebody asked the hunt to stop. */
  get signal(): AbortSignal {
    return this.#interrupt.signal
  }

  /**
   * The name of the platform, once that is loaded.
   * @throws UsageError where it cannot be; Interrupted where a signal came and it still is not
   */
  get platform(): Promise<string> {
    const givenUp = this.#givenUp.promise.then(() => Promise.reject<string>(this.signal.reason as Error))
    return Promise.race([...this.#hands.map(({ platform }) => platform), givenUp])
  }

  /** A hash of the files of the platform and of one's own promises, once those are loaded. Empty: the reference, and none. */
  get code(): string {
    return this.#about?.code ?? ''
  }

  /** Warnings of what the hunt cannot try of the platform, once that is loaded. */
  get untried(): readonly string[] {
    return this.#about?.untried ?? []
  }

  get #about(): Loaded | undefined {
    return this.#hands.find(({ about }) => about !== undefined)?.about
  }

  /**
   * How it ended, by itself or at a signal.
   * @throws Interrupted where a signal came before any trial had ended
   */
  get outcome(): Promise<HuntOutcome> {
    return this.#outcome
  }

  /** Why it ended, once its outcome is there. */
  get ended(): HuntEnd {
    return this.#ended
  }

  /** To be called once the platform is loaded. The listener hears of finds after which the hunt goes on, of a bug maybe several times. */
  onFind(listener: (found: Found) => void): void {
    this.#onFind = listener
  }

  async [Symbol.asyncDispose](): Promise<void> {
    clearTimeout(this.#grace)
    this.#line.stop()
    this.#interrupt[Symbol.dispose]()
    await Promise.all(this.#hands.map((hand) => hand[Symbol.asyncDispose]()))
  }

  #hire(job: HuntJob, index: number): Hand {
    const hand: Hand = new Hand(
      { job, cells: this.#shared.cells },
      {
        onTally: (batch, tally) => {
          this.#seen.hear(index, batch, tally)
          this.#line.say(describe(this.#seen.at(this.#ms())))
          if (this.#seen.isQuiet) this.#shared.endAt(this.#news.endsAt)
        },
        onEventful: (run, tried) => {
          this.#eventful.push({ run, tried })
          if (this.#news.endsAt === Infinity) this.#eventful = [this.#mostEventful() ?? { run, tried }] // none is left out later
        },
        onIdle: (tried) => (this.#idle = tried),
        onDoubt: (doubt) => (this.#doubt = doubt),
        onFound: (found) => {
          this.#catch.add(found)
          if ('died' in found) this.#shared.found(found.run, true) // the thread could not say so itself
          else if (!found.ends) this.#onFind?.(found)
        },
        onAgain: (run, fingerprint) => this.#news.find(run, fingerprint),
      },
    )
    return hand
  }

  async #hunt(): Promise<HuntOutcome> {
    await this.platform
    this.#began = performance.now()
    const over = this.#givenUp.promise
    await Promise.race([over, Promise.all(this.#hands.map(({ done }) => done))])
    const ms = this.#ms()
    const { last } = this.#catch
    this.#seen.end(last?.run)
    const tally = this.#seen.at(ms)
    const [first, ...others] = await this.#catch.small(this.#hands, over)
    this.#ended = this.#why(ms)
    if (first) return { kind: 'found', tally, ...first, ...(others.length > 0 && { others }) }
    if (last && 'tried' in last) return { kind: 'harness-fault', tally, run: last.run, tried: last.tried }
    const eventful = this.#mostEventful()
    if (!eventful) throw this.signal.reason
    return {
      kind: 'held',
      tally,
      eventful: this.#idle ?? eventful.tried,
      ...(this.#doubt !== undefined && { doubt: this.#doubt }),
    }
  }

  /** Of those that met as many goals the first. */
  #mostEventful(): { readonly run: number; readonly tried: Timed } | undefined {
    const counted = this.#eventful.filter(({ run }) => run <= this.#news.endsAt)
    const [most] = counted.toSorted((a, b) => eventfulness(b.tried) - eventfulness(a.tried) || a.run - b.run)
    return most
  }

  #why(ms: number): HuntEnd {
    const { last } = this.#catch
    if (this.signal.aborted) return 'interrupted'
    if (last) return 'tried' in last && last.invariant === undefined ? 'harness-fault' : 'enough'
    if (this.#seen.isQuiet) return 'quiet'
    if (this.#every !== undefined && this.#seen.at(ms).covered?.steps === this.#every) return 'whole'
    return ms >= this.#maxMs ? 'time' : 'runs'
  }

  #ms(): number {
    return performance.now() - this.#began
  }
}
