// Makes sure that every call of the engine ends, and reports those that failed or took too long. Dockerode by itself waits for
// ever when an answer is cut short, or when the engine does not answer. The end of a container would then be missed, and its
// machine would seem to hang.

import type { IncomingMessage } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { inspect } from 'node:util'
import type Dockerode from 'dockerode'
import { statusOf } from './errors.ts'

type Modem = Dockerode['modem']
type Dial = Modem['dial']
type EngineRequest = Parameters<Dial>[0]
type Callback = NonNullable<Parameters<Dial>[1]>

/** A call that the engine did not answer, or not in time. */
export interface EngineFailure {
  readonly what: string
  readonly evidence: string
}

/** How long a call may take, in milliseconds. */
export interface CallLimits {
  /** One that takes longer is slow. */
  readonly slowMs: number
  /** One that takes longer has failed. */
  readonly timeoutMs: number
}

export interface CallMonitor {
  /** For a call that begins now, such as `POST /containers/0123456789ab/kill`. */
  readonly limits: (call: string) => CallLimits
  readonly onFailure: (failure: EngineFailure) => void
  /** It may yet answer. */
  readonly onSlow: (failure: EngineFailure) => void
}

type Explain = (error: unknown) => Error & { readonly why: string }

/** A call without any answer for so long is given up. */
const SILENT_MS = 60_000
/** How often the engine is pinged, so that a failure is noticed also while there are no other calls. */
const PING_EVERY_MS = 1_000

/** A call that is answered when a container ends. It has no time limit. */
const WAITS = /^\/containers\/[^/]+\/wait\b/

export class EngineCalls implements Disposable {
  readonly #docker: Dockerode
  readonly #explain: Explain
  readonly #closed = new AbortController()
  #monitor: CallMonitor | undefined

  /**
   * Takes over the calls of this client.
   * @param explain says in one line why the engine could not be asked, or did not answer
   */
  constructor(docker: Dockerode, explain: Explain) {
    this.#docker = docker
    this.#explain = explain
    const { modem } = docker
    const dial = modem.dial.bind(modem)
    modem.dial = (request, callback = () => {}) => this.#call(dial, request, callback)
  }

  /** Reports failures until the result is disposed of. */
  monitor(monitor: CallMonitor): Disposable {
    this.#monitor = monitor
    const ping = setInterval(() => void this.#docker.ping().catch(() => {}), PING_EVERY_MS)
    return {
      [Symbol.dispose]: () => {
        clearInterval(ping)
        this.#monitor = undefined
      },
    }
  }

  /** Aborts all open calls. Otherwise an engine that does not answer would keep this process alive. */
  [Symbol.dispose](): void {
    this.#closed.abort()
  }

  #call(dial: Dial, request: EngineRequest, callback: Callback): void {
    const streams = request.isStream === true || request.hijack === true || request.openStdin === true
    const ended = this.#startTimer(request)
    const noAnswerTimeout = streams || WAITS.test(request.path) ? [] : [AbortSignal.timeout(SILENT_MS)]
    const given = request.abortSignal ? [request.abortSignal] : []
    const signal = briefly(AbortSignal.any([this.#closed.signal, ...noAnswerTimeout, ...given]))
    const end: Callback = (error, result) => {
      ended()
      callback(error && this.#describeError(request, error, noAnswerTimeout[0]), result)
    }
    // the answer is read here, as a stream: Dockerode does not notice when one is cut short
    dial({ ...request, isStream: true, abortSignal: signal }, (error, result) => {
      if (error || streams) end(error, result)
      else
        buffer(result as IncomingMessage).then(
          (body) => end(null, parsed(body)),
          (cut: Error) => end(cut, null),
        )
    })
  }

  /** @returns to be called at the call's end */
  #startTimer(request: EngineRequest): () => void {
    const monitor = this.#monitor
    if (!monitor || WAITS.test(request.path)) return () => {}
    const { slowMs, timeoutMs } = monitor.limits(describe(request))
    const what = 'the Docker engine was too slow'
    const evidence = (ms: number): string => `${describe(request)} took more than ${ms} ms`
    // at once: the trial may end before the call does
    const slow = setTimeout(() => this.#monitor?.onSlow({ what, evidence: evidence(slowMs) }), slowMs)
    const late = setTimeout(() => this.#monitor?.onFailure({ what, evidence: evidence(timeoutMs) }), timeoutMs)
    return () => {
      clearTimeout(slow)
      clearTimeout(late)
    }
  }

  /** Errors that the engine answered, and those of a call that the caller has aborted, are passed on as they are. */
  #describeError(request: EngineRequest, error: Error, noAnswerTimeout: AbortSignal | undefined): Error {
    if (statusOf(error) !== undefined || request.abortSignal?.aborted === true) return error
    const noAnswer = noAnswerTimeout?.aborted === true && Object.assign(new Error('no answer'), { code: 'ETIMEDOUT' })
    const explained = this.#explain(noAnswer || error)
    const evidence = `${describe(request)}: ${explained.why}`
    if (!this.#closed.signal.aborted) this.#monitor?.onFailure({ what: 'the Docker engine went away', evidence })
    return explained
  }
}

/**
 * docker-modem puts each request into words for its debug log, also where nobody reads that: with all that hangs on its agent and
 * its signal, which took more processor time than the rest of a run.
 */
export const briefly = <T extends object>(part: T): T =>
  Object.defineProperty(part, inspect.custom, { value: () => '…' })

const describe = ({ method = 'GET', path }: EngineRequest): string =>
  `${method} ${path.replace(/\?.*$/, '').replace(/[\da-f]{64}/, (id) => id.slice(0, 12))}`

/** As Dockerode does it: a body that is not JSON stays bytes. */
function parsed(body: Buffer): Buffer | object {
  try {
    return (JSON.parse(body.toString('utf8')) as object | null) ?? body
  } catch {
    return body
  }
}
