// A unit that starts another one: a timer when its time has come, a path unit when its path is there. While that one runs it
// waits.
//
// Source: systemd.timer(5), systemd.path(5); src/core/timer.c, timer_enter_waiting and timer_trigger_notify; src/core/path.c.

import { Mailbox } from '../../../runtime/mailbox.ts'
import { now, type Program, random, receive, send, wallClock } from '../../../runtime/operation.ts'
import type { UnitName } from '../../unit.ts'
import type { SystemdState } from '../manager.ts'
import type { Service } from '../read/service.ts'
import { StartLimit } from './restart.ts'
import type { RunContext, UnitRun } from './unit-run.ts'

/** When what happened, in milliseconds since the run began. */
export interface Times {
  readonly now: number
  /** What the calendar shows now. */
  readonly calendar: number
  readonly booted: number
  /** When it was started itself. */
  readonly started: number
  /** When it last started its unit; absent, as those below: never. */
  readonly triggered?: number | undefined
  readonly unitActive?: number | undefined
  readonly unitInactive?: number | undefined
}

export interface Trigger {
  readonly unit: UnitName
  /** When it starts its unit next; Infinity: never. */
  readonly next: (times: Times) => number
  /** Each start is put off by a random time below this. Absent: by none. */
  readonly randomDelayMs?: number
  /** What it shows when there is nothing more to wait for. */
  readonly over: string
  /** It fails when it would start its unit more often, or that was started too often. Absent: it goes on, as a timer does. */
  readonly limit?: Service['startLimit']
}

interface Failure {
  readonly result: 'trigger-limit-hit' | 'unit-start-limit-hit' | 'resources'
  readonly says: string
}

export class TriggerUnit<Definition> implements UnitRun {
  active: SystemdState['active'] = 'inactive'
  sub = 'dead'
  readonly alive = false
  readonly answers = undefined
  readonly #around: RunContext<Definition>
  readonly #trigger: (definition: Definition) => Trigger
  /** Orders, and what became of any unit. */
  readonly #changes = new Mailbox<'changed'>()
  #wanted = false
  #retired = false

  constructor(around: RunContext<Definition>, trigger: (definition: Definition) => Trigger) {
    this.#around = around
    this.#trigger = trigger
  }

  get atRest(): boolean {
    return !this.#wanted && (this.active === 'inactive' || this.active === 'failed')
  }

  get starting(): boolean {
    return this.#wanted && this.active !== 'active'
  }

  get stopping(): boolean {
    return !this.#wanted && !this.atRest
  }

  *start(): Program<void> {
    this.#wanted = true
    yield* this.reconsider()
  }

  *stop(): Program<void> {
    this.#wanted = false
    yield* this.reconsider()
  }

  *retire(): Program<void> {
    this.#retired = true
    yield* this.reconsider()
  }

  *reconsider(): Program<void> {
    if ((yield* now()) >= this.#around.allowedUntil()) this.#wanted = false
    if (this.#changes.messages.length === 0) yield* send(this.#changes, 'changed')
  }

  *run(): Program<void> {
    this.#around.subscribe(this.#changes)
    for (;;) {
      while (!this.#wanted) {
        if (this.#retired) return
        yield* receive(this.#changes)
      }
      const failure = yield* this.#watch()
      if (failure) {
        this.#wanted = false
        yield* this.#around.failed(failure.result, failure.says)
      }
      yield* failure ? this.#enter('failed', 'failed') : this.#enter('inactive', 'dead')
      yield* this.#around.rested()
    }
  }

  /** Until it is stopped, or fails. */
  *#watch(): Program<Failure | undefined> {
    const started = yield* now()
    const { booted, startsAt } = this.#around
    let seen: Pick<Times, 'triggered' | 'unitActive' | 'unitInactive'> = {}
    let wasUp = false
    let delayMs = yield* this.#delayMs()
    const triggers = new StartLimit()
    while (this.#wanted) {
      const { unit, next, over, limit } = this.#trigger(this.#around.definition())
      const time = yield* now()
      const isUp = this.#around.isUp(unit)
      if (isUp !== wasUp) seen = { ...seen, [isUp ? 'unitActive' : 'unitInactive']: time }
      wasUp = isUp
      const at = isUp
        ? Infinity
        : next({ now: time, calendar: startsAt + (yield* wallClock()), booted, started, ...seen }) + delayMs
      if (at <= time && this.active !== 'active') {
        yield* this.#enter('active', 'waiting') // its unit is ordered after it, and would wait for its start to end
      } else if (at <= time) {
        if (limit && seen.triggered !== undefined && this.#around.isAtStartLimit(unit)) {
          return { result: 'unit-start-limit-hit', says: `${unit} was started too often in a row` }
        }
        if (limit && !triggers.admits(time, limit)) {
          return { result: 'trigger-limit-hit', says: `it has tried too often in a row to start ${unit}` }
        }
        seen = { ...seen, triggered: time }
        delayMs = yield* this.#delayMs()
        const ordered = yield* this.#around.trigger(unit)
        if (ordered.kind !== 'ok') return { result: 'resources', says: `it could not start ${unit}: ${ordered.reason}` }
        if (!this.#around.isUp(unit)) yield* receive(this.#changes, REFUSED_AGAIN_MS)
      } else {
        yield* this.#enter('active', isUp ? 'running' : at === Infinity ? over : 'waiting')
        yield* receive(this.#changes, at - time)
      }
    }
    return undefined
  }

  *#delayMs(): Program<number> {
    const { randomDelayMs = 0 } = this.#trigger(this.#around.definition())
    return randomDelayMs < 1 ? 0 : yield* random(Math.floor(Math.min(randomDelayMs, 2 ** 32)))
  }

  *#enter(active: SystemdState['active'], sub: string): Program<void> {
    if (this.active === active && this.sub === sub) return
    this.active = active
    this.sub = sub
    yield* this.#around.changed()
  }
}

/** How long a trigger waits after its unit could not be started. */
const REFUSED_AGAIN_MS = 1_000
