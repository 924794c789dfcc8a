// systemd's jobs, for units that have relations (Requires, After and the like): a job begins when those ordered before it
// are done, and a unit that ends or fails by itself causes jobs for others. Other units are started and stopped directly.
//
// Source: systemd.unit(5); src/core/job.c, job_is_runnable and job_finish_and_invalidate; src/core/unit.c, unit_notify.

import { fail, now, ok, type Outcome, type Program } from '../../../runtime/operation.ts'
import type { UnitName } from '../../unit.ts'
import type { LoadedUnit } from '../loaded-unit.ts'
import { notFound } from '../read/not-found.ts'
import { StartLimit } from '../run/restart.ts'
import { dueFor, KEPT_AT_MOST } from './due.ts'
import { Links } from './links.ts'
import { Rounds } from './rounds.ts'
import { type Seen, seen } from './seen.ts'
import { type JobKind, type Plan, planRestart, planStart, planStop, prune, type Units } from './plan.ts'

interface Job {
  readonly kind: JobKind
  readonly unit: LoadedUnit
  began: boolean
  /** Its start has failed before anything ran. */
  isRefused?: boolean
}

/** Source: src/core/job.c, job_merging_table. */
const INCLUDES: Readonly<Record<JobKind, readonly JobKind[]>> = {
  ...{ restart: ['start', 'verify'], start: ['verify'] },
  ...{ stop: [], verify: [] },
}

export class Jobs {
  readonly #unit: (name: UnitName) => LoadedUnit | undefined
  readonly #trigger: (name: UnitName) => Program<void>
  readonly #jobs = new Map<UnitName, Job>()
  /** What each unit was when it was last looked at. */
  readonly #seen = new Map<UnitName, Seen>()
  readonly #rounds = new Rounds()
  readonly #kept = new WeakMap<LoadedUnit, StartLimit>()
  readonly #units: Units = {
    problem: (name) => this.#problem(name),
    isDown: (name) => !this.#jobs.has(name) && this.#unit(name)?.isUp !== true,
    isActive: (name) => !this.#jobs.has(name) && this.#unit(name)?.run.active === 'active',
    isUp: (name) => /up|restarts/.test(seen(this.#unit(name))),
  }
  #links = new Links()
  /** Whether `look` is running; `again`: something has changed meanwhile, and it makes another round. */
  #looking: 'no' | 'yes' | 'again' = 'no'

  /**
   * @param unit undefined: it is not there
   * @param trigger starts a unit because another one has ended, if it may run
   */
  constructor(unit: (name: UnitName) => LoadedUnit | undefined, trigger: (name: UnitName) => Program<void>) {
    this.#unit = unit
    this.#trigger = trigger
  }

  /** Reads the units' relations anew. */
  link(units: Iterable<LoadedUnit>): void {
    this.#links = new Links()
    for (const { name, relations, stopsWhenUnneeded } of units) {
      if (relations) this.#links.add(name, relations)
      if (stopsWhenUnneeded) this.#links.units.add(name)
    }
  }

  /** Whether the unit has a relation to another one, or another one to it; or a job is to start it, as after `systemctl restart`. */
  isNamed(unit: UnitName): boolean {
    return this.#links.units.has(unit) || this.isToStart(unit)
  }

  /** Whether a job will start it, perhaps only after others. */
  isToStart(unit: UnitName): boolean {
    const kind = this.#jobs.get(unit)?.kind
    return kind === 'start' || kind === 'restart'
  }

  /** Whether a job will stop it, perhaps only after others. */
  isToStop(unit: UnitName): boolean {
    return this.#jobs.get(unit)?.kind === 'stop'
  }

  /** Starts a unit, and the units that it requires or wants. */
  *start(name: UnitName): Program<Outcome<void>> {
    if (this.isNamed(name)) return yield* this.#order(name, planStart)
    const problem = this.#problem(name)
    if (problem !== undefined) return fail(problem)
    yield* (this.#unit(name) as LoadedUnit).start() // it has no problem, so it is there
    return ok(undefined)
  }

  /** Stops a unit and those that go with it, and starts them again with all that they require or want. */
  restart(name: UnitName): Program<Outcome<void>> {
    return this.#order(name, planRestart)
  }

  *stop(unit: LoadedUnit): Program<void> {
    yield* this.isNamed(unit.name) ? this.#take(this.#stopOf(unit.name)) : unit.run.stop()
  }

  /** The unit is gone. The end of another one may have asked for its start at the last moment, which would never be over. */
  forget(unit: LoadedUnit): void {
    if (this.#jobs.get(unit.name)?.unit === unit) this.#jobs.delete(unit.name)
    this.#seen.delete(unit.name) // or the next of its name would seem to have ended
  }

  /** To be called whenever a unit has changed. */
  *look(): Program<void> {
    if (this.#links.units.size === 0 && this.#jobs.size === 0) return
    if (this.#looking !== 'no') {
      this.#looking = 'again'
      return
    }
    do {
      this.#looking = 'yes'
      for (const name of this.#links.units) yield* this.#notice(name)
      for (const [name, job] of [...this.#jobs].toSorted(byName)) yield* this.#further(name, job)
      yield* this.#breakCycle()
      if (!this.#isToLookAgain) for (const name of this.#links.units) yield* this.#keep(name)
    } while (this.#isToLookAgain)
    this.#looking = 'no'
  }

  /** A getter, since the compiler does not see that others change it meanwhile. */
  get #isToLookAgain(): boolean {
    return this.#looking === 'again'
  }

  #problem(name: UnitName): string | undefined {
    const unit = this.#unit(name)
    return unit && !unit.leaving ? unit.problem() : notFound(name)
  }

  /** Up, and not between two of its runs. */
  #runs(name: UnitName): boolean {
    return seen(this.#unit(name)) === 'up'
  }

  *#order(name: UnitName, add: typeof planStart): Program<Outcome<void>> {
    const plan: Plan = new Map()
    const problem = add(plan, name, this.#links, this.#units)
    if (problem !== undefined) return fail(problem)
    prune(plan, name, this.#links, this.#units)
    yield* this.#take(plan)
    return ok(undefined)
  }

  #stopOf(name: UnitName): Plan {
    const plan: Plan = new Map()
    planStop(plan, name, this.#links)
    prune(plan, name, this.#links, this.#units)
    return plan
  }

  /** New jobs take the place of old ones, but for those that do as much already. */
  *#take(plan: Plan): Program<void> {
    const calledOff = new Map<LoadedUnit, boolean>()
    for (const [name, kind] of plan) {
      const unit = this.#unit(name)
      const old = this.#jobs.get(name)
      if (old && old.unit === unit && INCLUDES[old.kind].includes(kind)) continue
      if (old?.kind === 'stop' && old.unit !== unit) yield* old.unit.run.stop() // it is on its way out, and stays there
      if (unit) this.#jobs.set(name, { kind, unit, began: false })
      if (unit && (kind === 'start' || (old?.kind === 'start' && !old.began))) calledOff.set(unit, kind !== 'start')
    }
    for (const [unit, isSo] of calledOff) yield* unit.setCalledOff(isSo) // only now: jobs may begin with any change
    yield* this.look()
    for (const name of plan.keys()) {
      const job = this.#jobs.get(name)
      if (job?.kind === 'start' && !job.began) yield* job.unit.waits()
    }
  }

  *#further(name: UnitName, job: Job): Program<void> {
    if (this.#jobs.get(name) !== job) return
    const { unit } = job
    if (!job.began) {
      if (!this.#isRunnable(name, job.kind) || (job.kind === 'start' && unit.run.sub === 'auto-restart')) return
      yield* this.#begin(job)
    }
    const { active, sub, starting } = unit.run
    const isDown = active === 'inactive' || active === 'failed'
    switch (job.kind) {
      case 'start':
        if (starting) return
        this.#done(name)
        if (job.isRefused || active === 'failed' || sub === 'auto-restart') yield* this.#fail(name)
        return
      case 'verify':
        if (active === 'activating') return
        this.#done(name)
        if (active !== 'active') yield* this.#fail(name)
        return
      case 'stop':
        if (isDown) this.#done(name)
        return
      case 'restart':
        if (!isDown) return
        this.#jobs.set(name, { kind: 'start', unit, began: false })
        this.#looking = 'again'
    }
  }

  *#begin(job: Job): Program<void> {
    job.began = true
    if (job.kind === 'start') job.isRefused = !(yield* this.#startBound(job.unit))
    else if (job.kind !== 'verify') yield* job.unit.run.stop()
  }

  /** One that it is bound to and comes after has to be active: that its start was no failure will not do. Source: unit_verify_deps. */
  *#startBound(unit: LoadedUnit): Program<boolean> {
    const isBoundTo = (other: UnitName): boolean => this.#links.of('boundTo', unit.name).includes(other)
    const down = this.#links
      .of('after', unit.name)
      .find((other) => isBoundTo(other) && seen(this.#unit(other)) === 'ended')
    if (down === undefined || seen(unit) === 'up') return yield* unit.start()
    yield* unit.failed('dependency', `${down}, which it is bound to, is not active`)
    yield* this.#startAll('onFailure', unit.name)
    return false
  }

  #done(name: UnitName): void {
    this.#jobs.delete(name)
    this.#looking = 'again'
  }

  /** A start waits for all jobs of units ordered before this one; every job waits for the stops of those ordered after it. */
  #isRunnable(name: UnitName, kind: JobKind): boolean {
    const starts = kind === 'start' || kind === 'verify'
    if (starts && this.#links.of('after', name).some((other) => this.#jobs.has(other))) return false
    return !this.#links.of('before', name).some((other) => /stop|restart/.test(this.#jobs.get(other)?.kind ?? ''))
  }

  /** If all jobs wait for each other, the first one begins. systemd deletes a job of the cycle instead, and logs it. */
  *#breakCycle(): Program<void> {
    if (this.#looking === 'again' || [...this.#jobs.values()].some(({ began }) => began)) return
    const [first] = this.#jobs.values()
    if (!first || (first.kind === 'start' && first.unit.run.sub === 'auto-restart')) return
    this.#looking = 'again'
    yield* this.#begin(first)
  }

  /** Units that require one that was not started are not started either. */
  *#fail(name: UnitName): Program<void> {
    for (const other of this.#links.of('failsWith', name)) {
      const kind = this.#jobs.get(other)?.kind
      if (kind !== 'start' && kind !== 'verify') continue
      this.#done(other)
      yield* this.#unit(other)?.failed('dependency', `its dependency ${name} was not started`) ?? nothing()
      yield* this.#startAll('onFailure', other)
      yield* this.#fail(other)
    }
  }

  /** Looks at what a unit did by itself since it was last looked at. */
  *#notice(name: UnitName): Program<void> {
    const was = this.#seen.get(name) ?? 'ended'
    const is = seen(this.#unit(name))
    if (is === was) return
    this.#seen.set(name, is)
    const isOrdered = /stop|restart/.test(this.#jobs.get(name)?.kind ?? '')
    if (was === 'up' && !isOrdered) yield* this.#endWith(name)
    if (is === 'failed') yield* this.#startAll('onFailure', name)
    if (is === 'ended' && !isOrdered) yield* this.#startAll('onSuccess', name)
  }

  /** Stops those that end with a unit. */
  *#endWith(name: UnitName): Program<void> {
    const plan: Plan = new Map(
      this.#links.of('endsWith', name).flatMap((other) => (this.#runs(other) ? [...this.#stopOf(other)] : [])),
    )
    for (const [other] of plan) if (!this.#runs(other)) plan.delete(other)
    yield* this.#take(plan)
  }

  /** Starts or stops a unit without a job that is not as its relations have it. */
  *#keep(name: UnitName): Program<void> {
    const unit = this.#unit(name)
    const due = unit && dueFor(unit, this.#links, this.#units)
    if (unit === undefined || due === undefined) return
    if (!this.#kept.getOrInsertComputed(unit, () => new StartLimit()).admits(yield* now(), KEPT_AT_MOST)) return
    yield* due === 'start' ? this.#trigger(name) : this.#take(this.#stopOf(name))
  }

  *#startAll(link: 'onFailure' | 'onSuccess', name: UnitName): Program<void> {
    const others = this.#links.of(link, name)
    if (others.length === 0) return
    const endless = this.#rounds.whyEndless(name, link, yield* now())
    if (endless !== undefined) return yield* this.#unit(name)?.failed('dependency', endless) ?? nothing()
    for (const other of others) yield* this.#trigger(other)
  }
}

/** Jobs that may begin at once do so in this order. Source: src/core/unit.c, unit_compare_priority. */
const byName = ([a]: readonly [UnitName, Job], [b]: readonly [UnitName, Job]): number => (a < b ? -1 : 1)

function* nothing(): Program<void> {}
