// What a unit's own `systemctl` asks of the model: the same as fleet does, but it waits until that is over.
//
// Source: systemctl(1).

import type { Program } from '../../runtime/operation.ts'
import type { UnitName } from '../unit.ts'
import type { Jobs } from './jobs/jobs.ts'
import type { LoadedUnit } from './loaded-unit.ts'
import type { UnitManager } from './manager.ts'
import { refusedByFile } from './read/by-dependency.ts'

export interface SystemctlCall {
  readonly verb: 'start' | 'stop' | 'restart' | 'try-restart'
  readonly units: readonly UnitName[]
  /** Not with `--no-block`. */
  readonly waits: boolean
  /** Called once, with what went wrong, if anything did. */
  readonly done: (failure?: string) => void
}

/** `systemctl reboot`, or a command that comes to the same. */
export interface RebootCall extends Pick<SystemctlCall, 'done'> {
  readonly verb: 'reboot'
  readonly by: UnitName
}

export class Systemctl {
  readonly #manager: Pick<UnitManager, 'start' | 'stop'>
  readonly #jobs: Jobs
  readonly #unit: (name: UnitName) => LoadedUnit | undefined
  /** The units that each call waits for. */
  readonly #waiting = new Map<SystemctlCall, readonly LoadedUnit[]>()

  constructor(
    manager: Pick<UnitManager, 'start' | 'stop'>,
    jobs: Jobs,
    unit: (name: UnitName) => LoadedUnit | undefined,
  ) {
    this.#manager = manager
    this.#jobs = jobs
    this.#unit = unit
  }

  /** A unit that is not fleet's is taken to be there, and to do as it is told. */
  *take(call: SystemctlCall): Program<void> {
    const units = call.units
      .flatMap((name) => this.#unit(name) ?? [])
      .filter((unit) => call.verb !== 'try-restart' || unit.isUp)
    for (const unit of units) {
      const failure = yield* this.#order(call.verb, unit)
      if (failure !== undefined) return call.done(failure)
    }
    if (!call.waits) return call.done()
    this.#waiting.set(call, units)
    this.look()
  }

  /** To be called whenever a unit has changed. */
  look(): void {
    for (const [call, units] of this.#waiting) {
      if (units.some((unit) => this.#isBusy(unit))) continue
      this.#waiting.delete(call)
      const failed = units.find(
        ({ run }) => call.verb !== 'stop' && (run.active === 'failed' || run.sub === 'auto-restart'),
      )
      call.done(failed && `Job for ${failed.name} failed.`)
    }
  }

  *#order(verb: SystemctlCall['verb'], unit: LoadedUnit): Program<string | undefined> {
    const { name, isUp } = unit
    // those that go with it are restarted also when it is at rest, as a job that has run is
    const restarts = verb.endsWith('restart') && (isUp || this.#jobs.isNamed(name))
    if (unit.refuses(verb === 'stop' ? 'stop' : 'start') || (restarts && unit.refuses('stop')))
      return refusedByFile(name)
    const outcome = yield* restarts ? this.#jobs.restart(name) : this.#manager[verb === 'stop' ? 'stop' : 'start'](name)
    return outcome.kind === 'ok' ? undefined : outcome.reason
  }

  #isBusy({ name, run }: LoadedUnit): boolean {
    const hasJob = this.#jobs.isToStart(name) || this.#jobs.isToStop(name)
    return hasJob || run.starting || run.stopping === true
  }
}
