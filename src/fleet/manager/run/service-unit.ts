// The life of a service, from one order to the next, as one program: it is started, perhaps again and again, and comes to
// rest. What one start is: service-start.ts.
//
// A unit whose deadline has passed is killed at once, and nothing that its file says about stopping is done: there
// is no time for it.

import { now, type Program } from '../../../runtime/operation.ts'
import type { SystemdState } from '../manager.ts'
import type { ServiceDefinition } from '../read/definition.ts'
import type { Service } from '../read/service.ts'
import { ConditionVariable, Fenced } from './condition-variable.ts'
import { restartsAfter, StartLimit } from './restart.ts'
import type { Result } from './result.ts'
import { type Outcome, ServiceStart, type StartedUnit } from './service-start.ts'
import { UnitProcesses } from './unit-processes.ts'
import type { RunContext, UnitRun } from './unit-run.ts'

const TOO_OFTEN = 'it was started too often in a row'

export class ServiceUnit implements UnitRun {
  active: SystemdState['active'] = 'inactive'
  sub = 'dead'
  isAtStartLimit = false
  readonly #unit: StartedUnit
  #limit = new StartLimit()
  #startAsked = false
  /** A start is under way: the service is neither active nor at rest yet. */
  #begins = false
  /** The outcome of the last start. */
  #last: Outcome = { result: 'success', says: '' }
  #retired = false

  constructor(around: RunContext<ServiceDefinition>) {
    const changes = new ConditionVariable(around.allowedUntil)
    this.#unit = {
      around,
      changes,
      processes: new UnitProcesses(changes),
      stopAsked: false,
      main: undefined,
      enter: (active, sub) => this.#enter(active, sub),
    }
  }

  get atRest(): boolean {
    return this.#hasEnded && this.#unit.processes.none
  }

  /** True also while it waits for an automatic restart, and while processes run that KillMode=none has left. */
  get alive(): boolean {
    return !this.#unit.processes.none || (!this.#hasEnded && this.sub !== 'exited')
  }

  get starting(): boolean {
    return this.#startAsked || this.#begins
  }

  get stopping(): boolean {
    return this.#unit.stopAsked && !this.#startAsked && !this.#hasEnded
  }

  get answers(): boolean | undefined {
    const answers = this.#unit.main?.answers ?? null
    return answers === null ? undefined : answers !== 'silent'
  }

  get #hasEnded(): boolean {
    return this.active === 'inactive' || this.active === 'failed'
  }

  /** A unit that waits for its automatic restart goes on waiting. */
  *start(): Program<void> {
    const runs = this.active === 'active' || this.active === 'activating'
    if (runs && !this.#unit.stopAsked) return
    this.#startAsked = true
    yield* this.#unit.changes.notify()
  }

  *stop(): Program<void> {
    this.#startAsked = false
    if (this.#hasEnded) return
    this.#unit.stopAsked = true
    yield* this.#unit.changes.notify()
  }

  *retire(): Program<void> {
    this.#retired = true
    yield* this.#unit.changes.notify()
  }

  *reconsider(): Program<void> {
    yield* this.#unit.changes.notify()
  }

  *run(): Program<void> {
    for (;;) {
      yield* this.#rest()
      if (this.#retired) return
      this.#startAsked = false
      this.#unit.stopAsked = false
      this.#begins = true
      const result = yield* this.#live()
      this.#begins = false
      // systemd forgets a unit that has ended well and that no other one names, and with it how often it was started
      if (result === 'success' && !this.#unit.around.isRemembered()) this.#limit = new StartLimit()
      if (result === 'success') yield* this.#enter('inactive', 'dead')
      else if (this.active === 'failed') yield* this.#unit.around.changed() // a timer waits for the end of this start
      else yield* this.#enter('failed', 'failed')
      if (result !== 'success' && this.isAtStartLimit) yield* this.#unit.around.came('is at its start limit')
      yield* this.#unit.around.came(result === 'success' ? 'ends' : 'fails')
      yield* this.#unit.around.rested()
    }
  }

  /** Waits for a start, or for `retire`. Processes that were left running may end meanwhile, or are killed at the deadline. */
  *#rest(): Program<void> {
    const { around, changes, processes } = this.#unit
    while (!this.#startAsked && !this.#retired) {
      const hadLeft = !processes.none
      if (hadLeft && (yield* now()) >= around.allowedUntil()) yield* processes.kill(true)
      else yield* changes.wait()
      if (!hadLeft || !processes.none) continue
      yield* around.changed()
      yield* around.rested()
    }
  }

  /** Runs the service, with all its automatic restarts, until it is at rest. */
  *#live(): Program<Result> {
    const { around, changes, processes } = this.#unit
    try {
      for (;;) {
        this.isAtStartLimit = !this.#limit.admits(yield* now(), this.#service.startLimit)
        if (this.isAtStartLimit) return yield* this.#refuse()
        this.#unit.main = undefined
        this.#last = yield* new ServiceStart(this.#unit).run()
        const { result, says, exit } = this.#last
        if (result === 'exec-condition') return 'success'
        if (result !== 'success') yield* around.failed(result, says)
        if (this.#unit.stopAsked || around.isToStop() || !restartsAfter(this.#service, result, exit)) return result
        yield* this.#enter('activating', 'auto-restart')
        yield* around.came(result === 'success' ? 'ends' : 'fails') // systemd passes through that state on the way here
        yield* changes.until(() => this.#unit.stopAsked, (yield* now()) + this.#service.restartMs)
        if (this.#unit.stopAsked || around.isToStop()) return 'success'
        if (around.isNamed()) return yield* this.#restartWithOthers()
        // a start that was ordered while it went down by itself has waited for this one
        this.#begins = this.#startAsked
        this.#startAsked = false
      }
    } catch (error) {
      if (!(error instanceof Fenced)) throw error
      this.#startAsked = false
      yield* this.#enter('deactivating', 'stop-sigkill')
      yield* processes.kill(true)
      return 'fenced'
    }
  }

  /** Its restart is a job, which first stops it as any other does. Source: src/core/service.c, service_enter_restart. */
  *#restartWithOthers(): Program<Result> {
    const { around, changes } = this.#unit
    const ordered = yield* around.restart()
    if (ordered.kind !== 'ok') {
      yield* around.failed('resources', `it could not be restarted: ${ordered.reason}`)
      return 'resources'
    }
    yield* changes.until(() => this.#unit.stopAsked, Infinity)
    return 'success'
  }

  /** It has been started too often. If its last run failed, or was passed over, that stays its result. */
  *#refuse(): Program<Result> {
    const { result, says } = this.#last
    if (result === 'exec-condition') return 'success'
    const failed = result === 'success' ? 'start-limit-hit' : result
    yield* this.#unit.around.failed(failed, says === '' ? TOO_OFTEN : `${says.replace(/\.$/, '')}, and ${TOO_OFTEN}`)
    return failed
  }

  get #service(): Service {
    return this.#unit.around.definition().service
  }

  *#enter(active: SystemdState['active'], sub: string): Program<void> {
    if (this.active === active && this.sub === sub) return
    this.active = active
    this.sub = sub
    if (active === 'active' || sub === 'auto-restart') this.#begins = false
    yield* this.#unit.around.changed()
  }
}
