// Watches the harness itself and the Docker engine during a trial. When one of them hangs or is too slow, machines hang, boot late
// or lose events, and the cluster is not to blame. The trial is then reported as a harness fault.

import { setTimeout as pause } from 'node:timers/promises'
import type Dockerode from 'dockerode'
import type { Recorder } from '../../../history/recorder.ts'
import type { Tuning } from '../../../machine/tuning.ts'
import type { CallLimits, EngineCalls } from '../engine/calls.ts'
import type { MachineLog } from '../machines/log.ts'
import type { MachineContainer } from '../machines/container.ts'

export interface HarnessMonitorOptions {
  readonly calls: EngineCalls
  readonly tuning: Tuning
  readonly recorder: Recorder
  /** The containers that hold the machines' networks, by machine. They must not end during the trial. */
  readonly nics: ReadonlyMap<string, Dockerode.Container>
  /** Reports a harness fault, and ends the trial. */
  readonly fault: (what: string, evidence: string) => void
  /** Reports a harness fault, but lets the trial go on: with `seatrial up` somebody may be using the cluster. */
  readonly invalidate: (what: string, evidence: string) => void
  /** Reports that the harness or its engine was slow. It is a fault only where a promise did not hold. */
  readonly slow: (what: string, evidence: string) => void
}

/** A container that writes events to its output, and the log of what has arrived. */
export interface LoggedContainer {
  readonly container: MachineContainer
  readonly log: MachineLog
}

/** The limit before the storm, when all machines boot at once. They have a minute for that. */
const BOOT_LIMITS: CallLimits = { slowMs: 30_000, timeoutMs: 60_000 }
const LEAST_SLOW_MS = 2_000
const EVENTS_WITHIN_MS = 3_000
const LOOK_AGAIN_MS = 20
/** How often this process checks that it was not suspended. */
const HEARTBEAT_MS = 100

export class HarnessMonitor implements Disposable {
  readonly #options: HarnessMonitorOptions
  readonly #watch: Disposable
  readonly #heartbeat: NodeJS.Timeout
  readonly #unlisten: () => void
  #limits = BOOT_LIMITS

  constructor(options: HarnessMonitorOptions) {
    this.#options = options
    const { calls, tuning, recorder, nics, fault, invalidate, slow } = options
    this.#watch = calls.monitor({
      limits: (call) => ({ ...this.#limits, slowMs: Math.min(this.#limits.slowMs, promptMs(call, tuning)) }),
      onFailure: ({ what, evidence }) => fault(what, evidence),
      onSlow: ({ what, evidence }) => slow(what, evidence),
    })
    this.#unlisten = recorder.listen((event) => {
      if (event.kind === 'phase' && event.phase === 'storm') this.#limits = limitsFor(tuning)
    })
    for (const [name, nic] of nics) {
      const ended = ({ StatusCode }: { readonly StatusCode: number }): void =>
        fault(`the network of ${name} ended by itself`, `exit status ${StatusCode}`)
      nic.wait().then(ended, () => {}) // `calls` reports it when the engine fails
    }
    let last = Date.now()
    this.#heartbeat = setInterval(() => {
      const stoodStillMs = Date.now() - last
      if (stoodStillMs > this.#limits.slowMs) invalidate('the harness itself stood still', `for ${stoodStillMs} ms`)
      last = Date.now()
    }, HEARTBEAT_MS)
  }

  /** Waits until all events up to an instant of the run have arrived. It is a fault when the engine has lost one. */
  async awaitAllEvents(
    containers: readonly LoggedContainer[],
    until: number,
    withinMs = EVENTS_WITHIN_MS,
  ): Promise<void> {
    await Promise.all(containers.map((logged) => this.#awaitEvents(logged, until, withinMs)))
  }

  [Symbol.dispose](): void {
    clearInterval(this.#heartbeat)
    this.#unlisten()
    this.#watch[Symbol.dispose]()
  }

  async #awaitEvents({ container, log }: LoggedContainer, until: number, withinMs: number): Promise<void> {
    const written = await container.output().catch(() => []) // `calls` has reported it, or this engine keeps no logs
    const giveUpAt = performance.now() + withinMs
    for (;;) {
      const missing = log.firstMissing(written, until)
      if (missing === undefined) return
      if (performance.now() > giveUpAt) {
        return this.#options.fault('the Docker engine lost what a machine said', `${missing.kind} (${missing.id})`)
      }
      await pause(LOOK_AGAIN_MS)
    }
  }
}

/**
 * A history says that a machine goes on before the engine lets it, and that it stands still once the engine has answered. Where units
 * run, a promise counts from then: the time of its fence, and before that of its session.
 */
function promptMs(call: string, { fleet }: Tuning): number {
  if (fleet === undefined) return Infinity
  if (call.endsWith('/unpause')) return fleet.fenceMs
  return /\/(?:pause|kill)$/.test(call) ? 1_000 * fleet.ttlSeconds : Infinity
}

/**
 * Promises give a machine `settleMs`. An engine that takes less than half of it is not what broke one; an engine that takes nearly
 * all of it leaves a machine no time.
 */
function limitsFor({ settleMs }: Tuning): CallLimits {
  const slowMs = Math.min(BOOT_LIMITS.slowMs, Math.max(LEAST_SLOW_MS, 0.45 * settleMs))
  return { slowMs, timeoutMs: 2 * slowMs }
}
