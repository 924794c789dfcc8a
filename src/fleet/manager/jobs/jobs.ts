// systemd's jobs, for units that have relations (Requires, After and the like): a job begins when those ordered before it
// are done, and a unit that ends or fails by itself causes jobs for others. Other units are started and stopped directly.
//
// Source: systemd.unit(5); src/core/job.c, job_is_runnable and job_finish_and_invalidate; src/core/unit.c, unit_notify.

import { fail, now, ok, type Outcome, type Program } from '../../../runtime/operation.ts'
import type { UnitName } from '../../unit.ts'
import type { LoadedUnit } from '../loaded-unit.ts'
import { circleAmong } from '../read/circle.ts'
import { notFound } from '../read/not-found.ts'
import { StartLimit } from '../run/restart.ts'
import { dueFor, KEPT_AT_MOST } from './due.ts'
import { afterEnd, beforeRestart } from './following.ts'
import { byPriority, type JobKind, merged, takesDown, waitsFor } from './job-kinds.ts'
import { type Link, Links } from './links.ts'
import { Rounds } from './rounds.ts'
import { type Seen, seen, stateOf } from './state.ts'
import { type Order, type Plan, planOf, type Units } from './transaction.ts'

interface Job {
  readonly kind: JobKind
  readonly unit: LoadedUnit
  began: boolean
  /** Its start has failed before anything ran. */
  isRefused?: boolean
}

export class Jobs {
  readonly #unit: (name: UnitName) => LoadedUnit | undefined
  readonly #mayRun: (name: UnitName) => Program<boolean>
  readonly #jobs = new Map<UnitName, Job>()
  /** What each unit was when it was last looked at. */
  readonly #seen = new Map<UnitName, Seen>()
  readonly #rounds = new Rounds()
  readonly #kept = new WeakMap<LoadedUnit, StartLimit>()
  readonly #units: Units = {
    problem: (name) => this.#problem(name),
    state: (name) => stateOf(this.#unit(name)),
    job: (name) => this.#jobs.get(name)?.kind,
  }
  #links = new Links()
  /** Whether `look` is running; `again`: something has changed meanwhile, and it makes another round. */
  #looking: 'no' | 'yes' | 'again' = 'no'

  /**
   * @param unit undefined: it is not there
   * @param mayRun whether it may be started for the sake of another one
   */
  constructor(unit: (name: UnitName) => LoadedUnit | undefined, mayRun: (name: UnitName) => Program<boolean>) {
    this.#unit = unit
    this.#mayRun = mayRun
  }

  /** Reads the units' relations anew. */
  link(units: readonly LoadedUnit[]): void {
    this.#links = new Links(units)
    for (const { name, stopsWhenUnneeded } of units) if (stopsWhenUnneeded) this.#links.units.add(name)
  }

  /** Whether the unit has a relation to another one, or another one to it; or a job is to start it, as after `systemctl restart`. */
  isNamed(unit: UnitName): boolean {
    return this.#links.units.has(unit) || this.isToStart(unit)
  }

  /** Whether systemd keeps it in mind when it has ended well: for a job, or for a unit that names it and that it keeps in mind. */
  isRemembered(name: UnitName): boolean {
    const job = this.#jobs.get(name)
    if (job?.kind === 'restart' || (job?.kind === 'start' && !job.began)) return true
    const naming = new Set(this.#links.of('namedBy', name))
    for (const each of naming) {
      if (each !== name && (this.#jobs.has(each) || seen(this.#unit(each)) !== 'ended')) return true
      for (const other of this.#links.of('namedBy', each)) naming.add(other)
    }
    return false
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
    if (this.isNamed(name)) return yield* this.#order({ unit: name, kind: 'start' })
    const problem = this.#problem(name)
    if (problem !== undefined) return fail(problem)
    yield* (this.#unit(name) as LoadedUnit).start() // it has no problem, so it is there
    return ok(undefined)
  }

  /** Stops a unit and those that go with it, and starts them again with all that they require or want. */
  restart(name: UnitName): Program<Outcome<void>> {
    return this.#order({ unit: name, kind: 'restart' })
  }

  *stop(unit: LoadedUnit): Program<void> {
    yield* this.isNamed(unit.name) ? this.#order({ unit: unit.name, kind: 'stop' }) : unit.run.stop()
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
      for (const name of [...this.#jobs.keys()].toSorted(byPriority)) yield* this.#further(name)
      yield* this.#breakCircle()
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

  *#order(order: Order): Program<Outcome<void>> {
    const plan = planOf(order, this.#links, this.#units)
    if (plan.kind !== 'ok') return plan
    yield* this.#take(plan.value)
    return ok(undefined)
  }

  /** An order that systemd gives itself; nobody hears if it is refused. */
  *#follow(order: Order): Program<void> {
    if (order.kind === 'stop' || (yield* this.#mayRun(order.unit))) yield* this.#order(order)
  }

  *#followAll(orders: Iterable<Order>): Program<void> {
    for (const order of orders) yield* this.#follow(order)
  }

  /** New jobs take the place of old ones, but for those that do as much already. */
  *#take(plan: Plan): Program<void> {
    const calledOff = new Map<LoadedUnit, boolean>()
    for (const [name, kind] of plan) {
      const unit = this.#unit(name)
      const old = this.#jobs.get(name)
      if (old && old.unit === unit && kind !== 'stop' && merged(old.kind, kind) === old.kind) continue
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

  *#further(name: UnitName): Program<void> {
    const job = this.#jobs.get(name)
    if (!job) return
    const { unit } = job
    if (!job.began) {
      if (this.#waitsFor(name).length > 0 || this.#waitsForItsUnit(job)) return
      yield* this.#begin(job)
    }
    const { active, sub, starting } = unit.run
    switch (job.kind) {
      case 'start':
        if (starting) return
        this.#done(name)
        if (job.isRefused || active === 'failed' || sub === 'auto-restart') yield* this.#fail(name)
        else if (active === 'inactive') yield* this.#fail(name, 'requisiteOf')
        return
      case 'verify':
        if (stateOf(unit) === 'activating') return
        this.#done(name)
        if (stateOf(unit) !== 'active') yield* this.#fail(name)
        return
      case 'stop':
      case 'restart':
        if (stateOf(unit) !== 'down') return
        this.#wentDown(job)
        yield* this.#further(name)
    }
  }

  /** A start does not cut short a unit's way down, nor the wait for its restart. */
  #waitsForItsUnit({ kind, unit }: Job): boolean {
    return kind === 'start' && (unit.run.sub === 'auto-restart' || unit.run.active === 'deactivating')
  }

  /** A stop is done, and a restart half. */
  #wentDown({ kind, unit }: Job): void {
    this.#done(unit.name)
    if (kind === 'restart') this.#jobs.set(unit.name, { kind: 'start', unit, began: false })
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
      .find((other) => isBoundTo(other) && stateOf(this.#unit(other)) !== 'active')
    if (down === undefined || seen(unit) === 'up') return yield* unit.start()
    yield* unit.failed('dependency', `${down}, which it is bound to, is not active`)
    yield* this.#startAll('onFailure', unit.name)
    return false
  }

  #done(name: UnitName): void {
    this.#jobs.delete(name)
    this.#looking = 'again'
  }

  #waitsFor(name: UnitName): readonly UnitName[] {
    return waitsFor(name, this.#links, this.#units.job)
  }

  /** Of stops that wait for each other the first begins. Starts that come to do so after a restart wait for ever, as in systemd. */
  *#breakCircle(): Program<void> {
    if (this.#looking === 'again' || this.#jobs.size < 2) return
    const isHeld = (job?: Job): boolean => job?.began === false && takesDown(job.kind)
    const waiting = (name: UnitName): readonly UnitName[] => (isHeld(this.#jobs.get(name)) ? this.#waitsFor(name) : [])
    const [first] = circleAmong(this.#jobs.keys(), waiting) ?? []
    const job = first === undefined ? undefined : this.#jobs.get(first)
    if (!job) return
    this.#looking = 'again'
    yield* this.#begin(job)
  }

  /** Units that require one that was not started are not started either. */
  *#fail(name: UnitName, link: Link = 'failsWith'): Program<void> {
    for (const other of this.#links.of(link, name)) {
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
    const job = this.#jobs.get(name)
    const isForeseen = job !== undefined && !(job.kind === 'start' && job.began)
    // also a job that still waits for others; and on the way to its restart a unit is down for a moment
    const isDown = is === 'ended' || is === 'failed' || (is === 'restarts' && job?.kind === 'restart')
    if (job && takesDown(job.kind) && isDown) this.#wentDown(job)
    if (was === 'up' && !isForeseen) yield* this.#followAll(afterEnd(name, this.#links, this.#units))
    if (is === 'restarts' && !isForeseen) yield* this.#followAll(beforeRestart(name, this.#links, this.#units))
    if (is === 'failed') yield* this.#startAll('onFailure', name)
    if (is === 'ended' && was !== 'failed') yield* this.#startAll('onSuccess', name)
  }

  /** Starts or stops a unit without a job that is not as its relations have it. */
  *#keep(name: UnitName): Program<void> {
    const unit = this.#unit(name)
    const due = unit && dueFor(unit, this.#links, this.#units)
    if (unit === undefined || due === undefined) return
    if (!this.#kept.getOrInsertComputed(unit, () => new StartLimit()).admits(yield* now(), KEPT_AT_MOST)) return
    yield* this.#follow(due)
  }

  *#startAll(link: 'onFailure' | 'onSuccess', name: UnitName): Program<void> {
    const others = this.#links.of(link, name)
    if (others.length === 0) return
    const endless = this.#rounds.whyEndless(name, link, yield* now())
    if (endless !== undefined) return yield* this.#unit(name)?.failed('dependency', endless) ?? nothing()
    for (const unit of others) yield* this.#follow({ unit, kind: 'start', yields: link === 'onSuccess' })
  }
}

function* nothing(): Program<void> {}
