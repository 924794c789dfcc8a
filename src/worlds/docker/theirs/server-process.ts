// The process of a server beside the machines: it is started, and killed or made to hang by faults. One that is somebody
// else's is kept as an init system would do it, and started again where it ended by itself.

import { setTimeout as pause } from 'node:timers/promises'
import { fieldOf } from '../../../runtime/shapes.ts'
import { PlatformUnfit } from '../../platform-unfit.ts'
import { codeOf, oneLine } from '../engine/errors.ts'
import { type Container, type Exit, type Listeners, unexpectedExit } from '../machines/container.ts'
import { Queue } from '../machines/queue.ts'
import { Service } from '../machines/service.ts'
import type { TheirProgram } from './program.ts'

export interface ServerProcessOptions {
  readonly container: Container
  /** Such as `the FleetLock server`. */
  readonly what: string
  /** Gets what it writes; absent: only the engine keeps that, since somebody else's server may write what it likes. */
  readonly listen?: () => Listeners
  /** Called when the platform's own ended by itself, or the engine fails at it. */
  readonly fault: (what: string, evidence: string) => void
  /** Absent: it is the platform's own. */
  readonly theirs: TheirProcess | undefined
}

interface TheirProcess {
  readonly program: Pick<TheirProgram, 'called' | 'port' | 'ready'>
  /** The status of its answer; a text: why there was none. */
  readonly ask: (withinMs: number) => Promise<number | string>
  /** Until it is ready it may end: it waits for something else. Absent: then it cannot be used. */
  readonly mayEnd?: boolean
  /** Called when it ended by itself after it had been ready. It is started again. */
  readonly crashed: (program: string, how: string) => void
}

const LOG_LINES = 25
const READY_WITHIN_MS = 60_000
const ASK_AGAIN_MS = 50
const RESTART_MS = 1_000

export class ServerProcess implements Disposable {
  readonly #options: ServerProcessOptions
  readonly #service: Service
  readonly #queue = new Queue()
  #isReady = false
  /** For it to be ready. */
  #waiting: Promise<void> | undefined
  /** A fault keeps it from starting. */
  #isDown = false
  readonly #closing = new AbortController()

  constructor(options: ServerProcessOptions) {
    this.#options = options
    const { container, what, fault } = options
    this.#service = new Service({
      container,
      onExit: (status) => this.#ended(status),
      inTurn: (doing, work) => {
        this.#queue.run(work).catch((error: unknown) => fault(`the ${doing} of ${what} failed`, String(error)))
      },
    })
  }

  /** It was started and has not ended; it may hang. */
  get runs(): boolean {
    return this.#service.runs
  }

  /** Aborts when the trial is done with it. */
  get closed(): AbortSignal {
    return this.#closing.signal
  }

  /** Resolves once somebody else's is ready; the platform's own is found by asking again. @throws PlatformUnfit */
  async start(): Promise<void> {
    await this.#queue.run(() => this.#start())
    if (this.#options.theirs) await this.#untilReady(this.#options.theirs)
  }

  /** Kills it. @returns what starts it again */
  kill(): Promise<() => Promise<void>> {
    return this.#queue.run(async () => {
      this.#isDown = true
      await this.#service.stop('SIGKILL')
      return () =>
        this.#queue.run(() => {
          this.#isDown = false
          return this.#startAgain()
        })
    })
  }

  /** Makes it hang. @returns what lets it go on */
  hang(): Promise<() => Promise<void>> {
    return this.#queue.run(async () => {
      await this.#service.pause()
      return () => this.#queue.run(() => this.#service.unpause())
    })
  }

  [Symbol.dispose](): void {
    this.#closing.abort()
  }

  #start(): Promise<void> {
    return this.#service.start(this.#options.listen?.())
  }

  async #startAgain(): Promise<void> {
    await this.#start()
    const { theirs } = this.#options
    if (theirs?.mayEnd !== true) return
    this.#isReady = false
    this.#untilReady(theirs).catch(() => {}) // it goes on trying, and whoever asks it sees that
  }

  async #ended(status: Exit): Promise<void> {
    if (this.closed.aborted) return
    const { container, what, theirs, fault } = this.#options
    if (!theirs) return fault(...unexpectedExit(what, status, await container.tail(LOG_LINES)))
    if (!this.#isReady && theirs.mayEnd !== true) return // `#untilReady` tells it
    if (this.#isReady) theirs.crashed(theirs.program.called, await this.#lastWords(`exit status ${status}`))
    setTimeout(() => {
      this.#queue
        .run(async () => {
          if (!this.#isDown && !this.closed.aborted) await this.#startAgain()
        })
        .catch((error: unknown) => fault(`${what} could not be started again`, String(error)))
    }, RESTART_MS).unref()
  }

  #untilReady(theirs: TheirProcess): Promise<void> {
    return (this.#waiting ??= this.#wait(theirs).finally(() => (this.#waiting = undefined)))
  }

  async #wait({ program: { called, port, ready }, ask, mayEnd = false }: TheirProcess): Promise<void> {
    const giveUpAt = performance.now() + READY_WITHIN_MS
    while (!this.closed.aborted) {
      const status = await ask(READY_WITHIN_MS)
      if (typeof status === 'number' && (ready === undefined || Math.floor(status / 100) === 2)) break
      if (!this.#service.runs && !mayEnd)
        throw new PlatformUnfit(await this.#lastWords(`${called} ended before it was ready`))
      if (performance.now() > giveUpAt) {
        const last = typeof status === 'number' ? `was answered with ${status}` : `had no answer (${status})`
        const why = `GET ${ready ?? '/'} at its port ${port} ${last}`
        throw new PlatformUnfit(
          await this.#lastWords(`${called} was not ready within ${READY_WITHIN_MS / 1_000} s: ${why}`),
        )
      }
      await pause(ASK_AGAIN_MS)
    }
    this.#isReady = true
  }

  async #lastWords(what: string): Promise<string> {
    return [what, ...(await this.#options.container.tail(LOG_LINES))].join('\n')
  }
}

/** The status of a server's answer to a GET; a text: why there was none. */
export async function statusOf(url: string, withinMs: number): Promise<number | string> {
  try {
    const answer = await fetch(url, { headers: { connection: 'close' }, signal: AbortSignal.timeout(withinMs) })
    await answer.text()
    return answer.status
  } catch (error) {
    if (fieldOf(error, 'name') === 'TimeoutError') return 'the request was taken, and nothing came back'
    const cause = fieldOf(error, 'cause') ?? error
    return HUNG_UP.has(codeOf(cause))
      ? 'nothing listens there for plain HTTP on 127.0.0.1, or it hangs up'
      : oneLine(cause)
  }
}

/** It is asked through its witness, which hangs up where it cannot pass a request on. */
const HUNG_UP: ReadonlySet<string | undefined> = new Set(['UND_ERR_SOCKET', 'ECONNRESET'])
