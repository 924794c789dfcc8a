// What a world brings to the contract of unit managers, and what all promises are written with.

import { test } from '@jest/globals'
import type { ManagedUnit, UnitManager } from '../../../fleet/manager/manager.ts'
import type { UnitName } from '../../../fleet/unit.ts'
import type { Mailbox } from '../../../runtime/mailbox.ts'
import { now, type Outcome, type Program, receive, sleep } from '../../../runtime/operation.ts'

/** A run or a start that failed, as it was recorded (`unit.failed`). */
export interface Failure {
  readonly unit: UnitName
  readonly result: string
}

/** One machine that has power, and nothing of ours on it. All promises are tried on it, each with units of its own. */
export interface UnitMachine {
  /** Opened with `stopTimeoutMs: STOP_TIMEOUT_MS`; its own program (`run`) runs. */
  readonly manager: UnitManager
  /** What `%H` stands for there. */
  readonly hostName: string
  /** An image that it can get, with `sleep` and `true`. */
  readonly image: string
  /** Runs a program on the machine's host; rejects with what it throws. */
  run<T>(program: Program<T>): Promise<T>
  /** Whether an app answers on a port of the machine right now. Asked for APP_PORT only. */
  serves(port: number): Promise<boolean>
  /** What was recorded so far, in order. */
  failures(): Promise<readonly Failure[]>
  close(): Promise<void>
}

/** How long a unit may take to stop whose file does not say. */
export const STOP_TIMEOUT_MS = 4_000

export const APP_PORT = 8080

const TEST_WITHIN_MS = 120_000

/** Nothing that is waited for takes longer, on a busy machine either. */
const AMPLE_MS = 30_000

/** Well above what systemd needs to start or end a process. */
export const CLEARLY_MS = 700

/** A service's file. */
export const service = (...lines: readonly string[]): string => ['[Service]', ...lines, ''].join('\n')

/** A file with what is to stand in `[Unit]`, and a service. */
export const unit = (about: readonly string[], ...lines: readonly string[]): string =>
  ['[Unit]', ...about, service(...lines)].join('\n')

/** A command that takes CLEARLY_MS. No test counts on seeing it at work: a busy machine may look too late. */
export const BRIEFLY = `/bin/sleep ${CLEARLY_MS / 1_000}`

/** A command that holds its unit in one state until the test is over, if the unit has PATIENT too. */
export const ENDLESSLY = '/bin/sleep infinity'

export const PATIENT = 'TimeoutSec=600'

/** It runs until it is stopped, and does not mind how. */
export const SLEEPS = `ExecStart=${ENDLESSLY}`

/** Such as `active/running`; `gone`: its file is not there. */
export type Shown = string

/** One promise, with units of its own, of which none is left behind. */
export function promise(title: string, machine: () => UnitMachine, body: (on: Trial) => Promise<void>): void {
  test(
    title,
    async () => {
      const trial = new Trial(machine())
      try {
        await body(trial)
      } finally {
        await trial.clean()
      }
    },
    TEST_WITHIN_MS,
  )
}

let trials = 0

/** What a test does to its units. All waits are for something that happens, and end when it has. */
export class Trial {
  readonly machine: UnitMachine
  readonly #manager: UnitManager
  readonly #changes: Mailbox<'changed'>
  readonly #prefix = `t${++trials}`
  readonly #loaded = new Set<UnitName>()

  constructor(machine: UnitMachine) {
    this.machine = machine
    this.#manager = machine.manager
    this.#changes = machine.manager.subscribe()
  }

  /** A name that no other test has: `a.service` becomes `t7-a.service`. */
  name(ending: string): UnitName {
    return `${this.#prefix}-${ending}`
  }

  /** Puts files there, and has them read. @throws Error when one is not taken */
  async put(files: Readonly<Record<UnitName, string>>): Promise<void> {
    for (const [name, text] of Object.entries(files)) {
      this.#loaded.add(name)
      good(await this.machine.run(this.#manager.load(name, text)))
    }
    await this.machine.run(this.#manager.reload())
  }

  /** What fleet's agent does for a unit that is to run. @throws Error when it is not taken */
  async launch(name: UnitName, text: string): Promise<void> {
    await this.put({ [name]: text })
    good(await this.start(name))
  }

  start(name: UnitName): Promise<Outcome<void>> {
    return this.machine.run(this.#manager.start(name))
  }

  stop(name: UnitName): Promise<Outcome<void>> {
    return this.machine.run(this.#manager.stop(name))
  }

  unload(name: UnitName): Promise<Outcome<void>> {
    return this.machine.run(this.#manager.unload(name))
  }

  isStopping(name: UnitName): boolean | undefined {
    return this.#manager.isStopping?.(name)
  }

  unit(name: UnitName): ManagedUnit | undefined {
    return this.#manager.units().find((each) => each.name === name)
  }

  shown(name: UnitName): Shown {
    const state = this.unit(name)?.state
    return state ? `${state.active}/${state.sub}` : 'gone'
  }

  /** Waits until a unit shows this. @throws Error when it does not come */
  reaches(name: UnitName, shown: Shown, withinMs = AMPLE_MS): Promise<void> {
    return this.until(`${name} is to be ${shown}`, () => this.shown(name) === shown, withinMs)
  }

  /** Waits for what units show. @throws Error when it does not come */
  until(what: string, condition: () => boolean, withinMs = AMPLE_MS): Promise<void> {
    return this.machine.run(this.#until(what, condition, withinMs))
  }

  /** Milliseconds from before an order until its unit shows this: a busy machine makes them more, never fewer. */
  async takes(order: 'start' | 'stop' | 'unload', name: UnitName, shown: Shown, of = name): Promise<number> {
    const from = await this.now()
    good(await this[order](name))
    await this.reaches(of, shown)
    return (await this.now()) - from
  }

  now(): Promise<number> {
    return this.machine.run(time())
  }

  pass(ms: number): Promise<void> {
    return this.machine.run(passed(ms))
  }

  /** By systemd's words, the results of a unit's failures, in order. */
  async results(name: UnitName): Promise<readonly string[]> {
    return (await this.machine.failures()).filter((each) => each.unit === name).map(({ result }) => result)
  }

  /** Waits until an app answers, or until none does. */
  async serves(expected: boolean): Promise<void> {
    for (let left = AMPLE_MS; (await this.machine.serves(APP_PORT)) !== expected; left -= LOOK_AGAIN_MS) {
      if (left <= 0) throw new Error(`port ${APP_PORT} is ${expected ? 'not served' : 'served still'}`)
      await this.pass(LOOK_AGAIN_MS)
    }
  }

  /** Stops and removes all units of this test, whatever state they are in. */
  async clean(): Promise<void> {
    const names = [...this.#loaded]
    await this.machine.run(this.#manager.allow(new Set(names), () => -Infinity))
    for (const name of names) await this.unload(name)
    await this.until('all units are to go', () => names.every((name) => this.shown(name) === 'gone'))
    await this.machine.run(this.#manager.allow(new Set(), () => Infinity))
  }

  *#until(what: string, condition: () => boolean, withinMs: number): Program<void> {
    const from = yield* now()
    for (;;) {
      const tookMs = (yield* now()) - from
      if (condition()) return
      if (tookMs >= withinMs) throw new Error(`${what}, and it is not so: ${this.#all()}`)
      yield* receive(this.#changes, withinMs - tookMs)
    }
  }

  #all(): string {
    return [...this.#loaded].map((name) => `${name} ${this.shown(name)}`).join(', ')
  }
}

/** How often a test looks whether an app answers, in milliseconds: no event tells it. */
const LOOK_AGAIN_MS = 50

function* time(): Program<number> {
  return yield* now()
}

function* passed(ms: number): Program<void> {
  yield* sleep(ms)
}

/** @throws Error for what did not come through */
function good(outcome: Outcome<void>): void {
  if (outcome.kind !== 'ok') throw new Error(outcome.reason)
}
