// Runs the commands of a test template for as long as a trial lasts, by the rules of Antithesis: one `first_` before anything is
// done to the services; drivers while things are done to them; one `eventually_` or `finally_` when that is over. Start here.

import type { CommandRunner } from '../contract.ts'
import { RandomStream } from '../../runtime/random.ts'
import type { CommandEnded, WorkloadEvent } from './events.ts'
import { refuseUnstarted } from './executable.ts'
import { type Plan, checksOf, planOf, turnsOf } from './plan.ts'
import { readSdkLines } from './sdk-output.ts'
import { type Template, kindOf, ofOneTemplate, readTemplate } from './template.ts'

export interface Clock {
  /** Milliseconds since the trial began. */
  now(): number
  /** Ends early, without an error, when the signal aborts. */
  sleep(ms: number, signal: AbortSignal): Promise<void>
}

/** How long commands may take, in milliseconds. */
export interface WorkloadLimits {
  readonly firstMs: number
  /** Drivers that still run when the faults are over. */
  readonly driversMs: number
  /** `eventually_` and `finally_`: a service that has not recovered by then never will. */
  readonly endingMs: number
}

export interface WorkloadOptions {
  readonly runner: CommandRunner
  readonly seed: number
  readonly clock: Clock
  readonly tell: (event: WorkloadEvent) => void
  /** Stops all commands, and with them the workload. */
  readonly signal: AbortSignal
  /** So many drivers run at a time, at most. */
  readonly drivers?: number | undefined
  readonly limits?: Partial<WorkloadLimits> | undefined
  /** The commands of a run that is played again: where there is a choice, it is these. */
  readonly ran?: readonly string[] | undefined
}

const LIMITS: WorkloadLimits = { firstMs: 120_000, driversMs: 30_000, endingMs: 120_000 }
const DRIVERS = 4
const LISTEN_MS = 1_000
/** Of what a command printed that ended well. */
const KEPT_OUTPUT = 1_000

/** A random number for each run of a command: the same seed of the trial gives the same ones. */
const COMMAND_SEED = 'SEATRIAL_SEED'

export class Workload {
  /** What the seed chose. */
  readonly plan: Plan
  /** Those of the other templates too. */
  readonly executables: readonly string[]
  readonly #options: WorkloadOptions
  readonly #template: Template
  readonly #limits: WorkloadLimits
  readonly #failed = new AbortController()
  readonly #stop: AbortSignal
  readonly #times = new Map<string, number>()
  #runs = 0
  #heard: Promise<unknown> = Promise.resolve()

  private constructor(options: WorkloadOptions, executables: readonly string[]) {
    const template = readTemplate(ofOneTemplate(executables, options.seed, options.ran))
    this.executables = executables
    this.#options = options
    this.#template = template
    this.#limits = { ...LIMITS, ...options.limits }
    this.#stop = AbortSignal.any([options.signal, this.#failed.signal])
    this.plan = planOf(template, options.seed, options.ran)
  }

  /** @throws WorkloadInvalid when the folder is no test template */
  static async read(options: WorkloadOptions): Promise<Workload> {
    return new Workload(options, await options.runner.list())
  }

  /** All that it may run. */
  get commands(): readonly string[] {
    return Object.values(this.#template).flat()
  }

  /**
   * Sets up, before anything is done to the services.
   * @returns false: that failed, and there is no use in going on
   */
  async begin(): Promise<boolean> {
    const { first } = this.plan
    const ended = first === undefined ? undefined : await this.#run(first, this.#limits.firstMs)
    await this.listen()
    this.#failed.signal.throwIfAborted()
    return first === undefined || ended?.code === 0
  }

  /**
   * Drivers run until the faults are over. Then what ends the run does, alone.
   * @param faultsOver settles when everything that was done to the services is undone
   * @param recovered is waited for before what ends the run: a service that is still starting has broken nothing
   * @throws CannotDo when a command cannot be started
   */
  async run(faultsOver: Promise<unknown>, recovered?: (signal: AbortSignal) => Promise<void>): Promise<void> {
    const over = new AbortController()
    const ended = new AbortController()
    const enough = new AbortController()
    const listening = this.#listenUntil(ended.signal)
    const running = Promise.all([this.#drive(over.signal, enough.signal), this.#check(over.signal, enough.signal)])
    await this.#attempt(() => Promise.race([faultsOver, aborted(this.#stop)]))
    over.abort()
    const [wanted] = this.plan.endings
    const patience = new AbortController()
    // what asks whether services recover does not wait for drivers
    const patienceMs = wanted !== undefined && kindOf(wanted) === 'eventually' ? 0 : this.#limits.driversMs
    void this.#options.clock.sleep(patienceMs, patience.signal).then(() => enough.abort())
    const [complete] = await running
    patience.abort()
    // what counts the work of drivers can only count work that is done
    const ending = this.plan.endings.find((name) => complete || kindOf(name) === 'eventually')
    if (ending !== undefined && recovered) await this.#attempt(() => recovered(this.#stop))
    if (ending !== undefined && !this.#stop.aborted) await this.#run(ending, this.#limits.endingMs)
    ended.abort()
    await listening
    await this.listen()
    this.#failed.signal.throwIfAborted()
  }

  /** @returns whether all drivers came to their end */
  async #drive(over: AbortSignal, enough: AbortSignal): Promise<boolean> {
    const running = new Set<Promise<void>>()
    let complete = true
    const start = (driver: string): Promise<void> => {
      const one = this.#run(driver, Infinity, enough).then((ended) => {
        running.delete(one)
        complete &&= ended?.code !== undefined
      })
      running.add(one)
      return one
    }
    const { singleton } = this.plan
    if (singleton !== undefined) await start(singleton)
    else {
      const ends = aborted(AbortSignal.any([over, this.#stop]))
      for (const turn of turnsOf(this.#template, this.#options.seed, this.#options.drivers ?? DRIVERS)) {
        await this.#pause(turn.pauseMs, over)
        while (running.size > turn.alongside && !this.#isOver(over)) await Promise.race([...running, ends])
        if (this.#isOver(over)) break
        const one = start(turn.driver)
        if (turn.alone) await one
      }
    }
    await Promise.all(running)
    return complete
  }

  async #check(over: AbortSignal, enough: AbortSignal): Promise<void> {
    for (const { driver, pauseMs } of checksOf(this.#template, this.#options.seed)) {
      await this.#pause(pauseMs, over)
      if (this.#isOver(over)) return
      await this.#run(driver, Infinity, enough)
    }
  }

  #isOver = (over: AbortSignal): boolean => over.aborted || this.#stop.aborted

  #pause = (ms: number, over: AbortSignal): Promise<void> =>
    this.#options.clock.sleep(ms, AbortSignal.any([over, this.#stop]))

  /** @returns undefined: it could not be run, which ends everything */
  async #run(command: string, mostMs: number, enough?: AbortSignal): Promise<CommandEnded | undefined> {
    const { clock, runner, tell } = this.#options
    const run = ++this.#runs
    const [late, done] = [new AbortController(), new AbortController()]
    const unwanted = AbortSignal.any([this.#stop, ...(enough ? [enough] : [])])
    if (mostMs < Infinity) void clock.sleep(mostMs, done.signal).then(() => late.abort())
    tell({ kind: 'command.started', at: clock.now(), run, command })
    const ended = await this.#attempt(async () => {
      const env = { [COMMAND_SEED]: this.#seedOf(command) }
      const end = await runner.run(command, AbortSignal.any([unwanted, late.signal]), env)
      refuseUnstarted(command, end)
      return end
    })
    const because = late.signal.aborted ? 'late' : unwanted.aborted ? 'over' : 'lost'
    done.abort()
    if (!ended) return undefined
    const { code } = ended
    const output = code === 0 ? ended.output.slice(-KEPT_OUTPUT) : ended.output
    const how = code === undefined ? ({ because } as const) : { code }
    const event: CommandEnded = { kind: 'command.ended', at: clock.now(), run, command, ...how, output }
    tell(event)
    return event
  }

  #seedOf(command: string): string {
    const times = (this.#times.get(command) ?? 0) + 1
    this.#times.set(command, times)
    return String(new RandomStream(this.#options.seed, `${command} ${times}`).next())
  }

  async #listenUntil(ended: AbortSignal): Promise<void> {
    while (!ended.aborted && !this.#stop.aborted) {
      await this.#pause(LISTEN_MS, ended)
      await this.listen()
    }
  }

  /** Tells what programs have asserted since the last time. */
  async listen(): Promise<void> {
    const { clock, runner, tell } = this.#options
    const hear = async (): Promise<void> => {
      for (const said of readSdkLines(await runner.readAssertions(), clock.now())) tell(said)
    }
    await (this.#heard = this.#heard.then(() => this.#attempt(hear)))
  }

  /** The first error ends everything, and is thrown once all commands have ended. */
  async #attempt<T>(work: () => Promise<T>): Promise<T | undefined> {
    try {
      return await work()
    } catch (error) {
      this.#failed.abort(error)
      return undefined
    }
  }
}

const aborted = (signal: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal.aborted) resolve()
    else signal.addEventListener('abort', () => resolve(), { once: true })
  })
