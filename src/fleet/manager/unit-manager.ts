// The unit manager of one boot of a machine: systemd, as far as fleet uses it. The agent's calls only note what it wants; the
// units run in the manager's own program (`run`), and so outlive a crash of the agent.
//
// Source: systemctl(1), org.freedesktop.systemd1(5). Two things are not as in systemd, for fleet's sake. A unit's file and
// what is known of it stay until the unit has really stopped (coreos/fleet #1000, #1216: the file was gone first, and the
// unit could not be stopped properly any more); and units can have a deadline (`allow`), or be held back (`holdBack`).

import { Mailbox } from '../../runtime/mailbox.ts'
import type { ServiceFact } from '../../history/event.ts'
import { fail, now, ok, type Outcome, type Program, record, send, spawn } from '../../runtime/operation.ts'
import type { UnitName } from '../unit.ts'
import { Deadlines } from './deadlines.ts'
import { Jobs } from './jobs/jobs.ts'
import { LoadedUnit } from './loaded-unit.ts'
import type { ManagedUnit, ManagerConfig, RunningManager, Until } from './manager.ts'
import { queueJob } from './processes.ts'
import { refusedByFile, START_REFUSED } from './read/by-dependency.ts'
import { machineOrdersOf, type Occasion } from './read/machine-orders.ts'
import { type ReadFile, readFile } from './read/read-file.ts'
import { StartPace } from './start-pace.ts'
import { type RebootCall, Systemctl, type SystemctlCall } from './systemctl.ts'

export interface ModelManager extends RunningManager {
  /** Takes what one of the machine's own programs asks. */
  readonly systemctl: (call: SystemctlCall | RebootCall) => Program<void>
}

export const openUnitManager = (config: ManagerConfig): ModelManager => new Manager(config)

const DONE = ok(undefined)

class Manager implements ModelManager {
  readonly #config: ManagerConfig
  readonly #deadlines = new Deadlines()
  readonly #pace = new StartPace()
  readonly #units = new Map<UnitName, LoadedUnit>()
  /** Units that were loaded while an older one of their name is being unloaded: they wait for its end. */
  readonly #next = new Map<UnitName, LoadedUnit>()
  /** Units whose programs are to be started, and notice that deadlines have changed. */
  readonly #notifications = new Mailbox<LoadedUnit | 'deadlines'>()
  readonly #subscribers: Mailbox<'changed'>[] = []
  readonly #jobs = new Jobs(
    (name) => this.#ordered(name) ?? this.#units.get(name),
    (name) => this.#mayRun(name),
  )
  /** Created by the first call: few machines get one. */
  #systemctl: Systemctl | undefined
  #shown: readonly ManagedUnit[] | undefined
  #heldBack: ReadonlySet<UnitName> = new Set()
  #booted = 0

  constructor(config: ManagerConfig) {
    this.#config = config
  }

  *run(): Program<void> {
    this.#booted = yield* now()
    for (;;) {
      const { isDue, message } = yield* this.#deadlines.wait(this.#notifications)
      if (isDue) yield* this.#stopOverdue(yield* now())
      if (message !== undefined && message !== 'deadlines') yield* spawn(message.name, message.run.run())
    }
  }

  units(): readonly ManagedUnit[] {
    this.#shown ??= [...this.#units.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((unit) => unit.shown())
    return this.#shown
  }

  isStarting(name: UnitName): boolean {
    return this.#jobs.isToStart(name) || this.#units.get(name)?.run.starting === true
  }

  isStopping(name: UnitName): boolean {
    return this.#jobs.isToStop(name) || this.#units.get(name)?.run.stopping === true
  }

  isLeaving(name: UnitName): boolean {
    return this.#units.get(name)?.leaving === true
  }

  subscribe(mailbox = new Mailbox<'changed'>()): Mailbox<'changed'> {
    this.#subscribers.push(mailbox)
    return mailbox
  }

  *load(name: UnitName, text: string): Program<Outcome<void>> {
    const file = readFile(text)
    if (file.kind !== 'ok') return file
    const unit = this.#ordered(name)
    if (unit) {
      unit.file = file.value
    } else {
      const fresh = this.#fresh(name, file.value)
      if (this.#units.has(name)) this.#next.set(name, fresh)
      else yield* this.#put(fresh)
    }
    yield* this.#changed()
    return DONE
  }

  *unload(name: UnitName): Program<Outcome<void>> {
    this.#next.delete(name)
    const unit = this.#units.get(name)
    if (!unit) return DONE
    if (!unit.refuses('stop')) yield* this.#jobs.stop(unit)
    unit.leaving = true
    if (unit.run.atRest) yield* this.#rested(unit)
    return DONE
  }

  *reload(): Program<void> {
    const { files, ...defaults } = this.#config
    const units = [...this.#units.values(), ...this.#next.values()].filter(({ leaving }) => !leaving)
    for (const unit of units) unit.read({ files, defaults })
    this.#jobs.link(units)
    yield* this.#changed()
  }

  *start(name: UnitName): Program<Outcome<void>> {
    yield* this.#pace.take(name)
    const queued = yield* queueJob()
    if (queued.kind !== 'ok') return queued
    if ((yield* now()) >= this.#deadlines.until(name)) return fail(`Unit ${name} is past its deadline.`)
    const unit = this.#ordered(name)
    if (!unit?.refuses('start')) return yield* this.#jobs.start(name)
    if (!unit.isUp && !this.#jobs.isToStart(name)) yield* unit.failed('refused', START_REFUSED)
    return DONE
  }

  *stop(name: UnitName): Program<Outcome<void>> {
    const unit = this.#ordered(name) ?? this.#units.get(name)
    if (!unit) return fail(`Unit ${name} not loaded.`)
    if (unit.refuses('stop')) return unit.isUp ? fail(refusedByFile(name)) : DONE
    yield* this.#jobs.stop(unit)
    return DONE
  }

  *systemctl(call: SystemctlCall | RebootCall): Program<void> {
    if (call.verb === 'reboot') {
      yield* this.#came(this.#units.get(call.by), 'runs')
      return call.done()
    }
    this.#systemctl ??= new Systemctl(this, this.#jobs, (name) => this.#ordered(name))
    yield* this.#systemctl.take(call)
  }

  holdBack(units: ReadonlySet<UnitName>): void {
    this.#heldBack = units
  }

  *allow(units: ReadonlySet<UnitName>, until: Until): Program<void> {
    for (const name of this.#deadlines.set(units, until, (each) => this.#units.has(each))) {
      const unit = this.#units.get(name)
      if (unit) yield* unit.run.reconsider()
    }
    yield* send(this.#notifications, 'deadlines')
  }

  /** Wakes the units whose deadline has passed. Only the manager waits for deadlines, so a keep-alive need not wake any unit. */
  *#stopOverdue(time: number): Program<void> {
    for (const { name, run } of [...this.#units.values()]) {
      if (this.#deadlines.until(name) <= time) yield* run.reconsider()
    }
  }

  /** The unit that a call with this name means: not one that is being unloaded, but its successor, if there is one. */
  #ordered(name: UnitName): LoadedUnit | undefined {
    const unit = this.#units.get(name)
    return unit?.leaving ? this.#next.get(name) : unit
  }

  #fresh(name: UnitName, file: ReadFile): LoadedUnit {
    const { files, machine, hasOwnUnits = false, startsAt = 0 } = this.#config
    const unit: LoadedUnit = new LoadedUnit(name, file, {
      ...{ files, hasOwnUnits, startsAt, booted: this.#booted },
      allowedUntil: () => this.#deadlines.until(name),
      changed: () => this.#changed(),
      rested: () => this.#rested(unit),
      failed: (result, says) => recorded({ kind: 'unit.failed', machine, unit: name, result, says }),
      trigger: (other) => this.#trigger(other),
      came: (occasion) => this.#came(unit, occasion),
      restart: () => this.#jobs.restart(name),
      isNamed: () => this.#jobs.isNamed(name),
      isRemembered: () => this.#jobs.isRemembered(name),
      isToStop: () => this.#jobs.isToStop(name),
      isUp: (other) => this.#ordered(other)?.isUp === true,
      isAtStartLimit: (other) => this.#ordered(other)?.run.isAtStartLimit === true,
      other: (other) => this.#ordered(other) ?? this.#units.get(other),
      subscribe: (mailbox) => void this.subscribe(mailbox),
    })
    return unit
  }

  /** Has the machine reboot if the unit's file says so for this occasion, and no guess is needed to know that. */
  *#came(unit: LoadedUnit | undefined, occasion: Occasion): Program<void> {
    const { reboot } = this.#config
    if (!unit || !reboot) return
    const orders = machineOrdersOf({ name: unit.name, options: unit.file.options })
    if (orders.some(({ when, kind }) => when === occasion && kind === 'reboot')) yield* reboot(unit.name)
  }

  *#put(unit: LoadedUnit): Program<void> {
    this.#units.set(unit.name, unit)
    yield* send(this.#notifications, unit)
  }

  /** Nothing of a unit is alive: if it is on its way out it goes, and who waits for that comes. */
  *#rested(unit: LoadedUnit): Program<void> {
    const { name } = unit
    yield* this.#jobs.look()
    this.#systemctl?.look()
    if (!unit.leaving || !unit.run.atRest || this.#units.get(name) !== unit) return
    this.#units.delete(name)
    this.#deadlines.forget(name)
    this.#pace.forget(name)
    this.#jobs.forget(unit)
    yield* unit.run.retire()
    const next = this.#next.get(name)
    this.#next.delete(name)
    if (next) yield* this.#put(next)
    yield* this.#changed()
  }

  *#changed(): Program<void> {
    this.#shown = undefined
    for (const mailbox of this.#subscribers) if (mailbox.messages.length === 0) yield* send(mailbox, 'changed')
    yield* this.#jobs.look()
    this.#systemctl?.look()
  }

  /**
   * What a timer or a failure starts is refused as what anybody starts. Were it tried, it would fail in turn, and units that stand
   * in for each other would use up their start limits behind a closed fence.
   */
  *#mayRun(name: UnitName): Program<boolean> {
    return !this.#heldBack.has(name) && (yield* now()) < this.#deadlines.until(name)
  }

  /** Of a unit that fleet does not have here nothing is known, so its start is no failure. */
  *#trigger(name: UnitName): Program<Outcome<void>> {
    return this.#ordered(name) && (yield* this.#mayRun(name)) ? yield* this.#jobs.start(name) : DONE
  }
}

function* recorded(fact: ServiceFact): Program<void> {
  yield* record(fact)
}
