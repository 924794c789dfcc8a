// fleet's unit manager on a real machine, as a client of its systemd. Start here. One contract holds it and the simulation's model of
// systemd to the same behaviour.

import { mkdirSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { Deadlines } from '../../../../fleet/manager/deadlines.ts'
import type { Answers, ManagedUnit, ManagerConfig, RunningManager, Until } from '../../../../fleet/manager/manager.ts'
import { BY_DEPENDENCY } from '../../../../fleet/manager/read/by-dependency.ts'
import { notFound } from '../../../../fleet/manager/read/not-found.ts'
import { queueJob } from '../../../../fleet/manager/processes.ts'
import { readFile } from '../../../../fleet/manager/read/read-file.ts'
import { tiesOf } from '../../../../fleet/manager/read/ties.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import type { Kernel } from '../../../../runtime/kernel.ts'
import { Mailbox } from '../../../../runtime/mailbox.ts'
import { fail, now, ok, type Outcome, type Program, receive, send } from '../../../../runtime/operation.ts'
import { type ClientOptions, type Job, type Properties, SystemdClient } from './client.ts'
import type { CommandLine } from './container-of.ts'
import { killContainer } from './engine.ts'
import { killUnit } from './cgroups.ts'
import { LoadedUnit, UNIT_FOLDER } from './loaded-unit.ts'
import { OwnReboots } from './own-reboots.ts'

export interface SystemdManagerOptions extends Pick<ClientOptions, 'systemd' | 'lost'> {
  readonly kernel: Kernel
  readonly observer: UnitObserver
  readonly reboot?: ManagerConfig['reboot']
}

/** Gets every change of the units. */
export interface UnitObserver {
  /** Some properties of the unit are now these. */
  hear(unit: LoadedUnit, properties: Properties): void
  /** The same for a unit that does not belong to fleet. */
  hearOther(unit: UnitName, properties: Properties): void
  /** A job of the unit is over; or `refused` by its file, before there was one. */
  jobEnded(unit: UnitName, result: string): void
  /** The container that the unit runs, or ran last. systemd does not know it. */
  containerOf(unit: UnitName): string | undefined
  /** The containers that it has started and left to themselves. */
  detachedBy(unit: UnitName): readonly string[]
  /** These processes of the unit were killed at its deadline. */
  fenced(unit: UnitName, commands: readonly CommandLine[]): void
}

const DONE = ok(undefined)
const LOOK_AGAIN_MS = 50

export class SystemdManager implements RunningManager {
  readonly #options: SystemdManagerOptions
  readonly #client: Promise<SystemdClient>
  readonly #deadlines = new Deadlines()
  readonly #units = new Map<UnitName, LoadedUnit>()
  /** Units that were loaded while an older one with the same name is still being unloaded. */
  readonly #next = new Map<UnitName, LoadedUnit>()
  /** Wakes `run`: the deadlines until which units may run have changed, or a unit has ordered a reboot. */
  readonly #news = new Mailbox<'deadlines' | { readonly rebootBy: UnitName | undefined }>()
  readonly #reboots: OwnReboots
  readonly #subscribers: Mailbox<'changed'>[] = []
  #shown: readonly ManagedUnit[] | undefined

  constructor(options: SystemdManagerOptions) {
    this.#options = options
    this.#reboots = new OwnReboots((rebootBy) => options.kernel.deliver(this.#news, { rebootBy }), options.lost)
    this.#client = SystemdClient.connect({
      ...options,
      changed: (unit, properties) => this.#hear(unit, properties),
      jobEnded: (unit, result, job) => this.#jobEnded(unit, result, job),
    })
    mkdirSync(UNIT_FOLDER, { recursive: true })
  }

  *run(): Program<void> {
    for (;;) {
      const { isDue, message } = yield* this.#deadlines.wait(this.#news)
      if (isDue) for (const unit of this.#units.values()) this.#fence(unit)
      if (typeof message === 'object' && this.#options.reboot) yield* this.#options.reboot(message.rebootBy)
    }
  }

  units(): readonly ManagedUnit[] {
    this.#shown ??= [...this.#units.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)).map((unit) => unit.shown())
    return this.#shown
  }

  isStopping(name: UnitName): boolean {
    return this.#units.get(name)?.stopping === true
  }

  subscribe(mailbox = new Mailbox<'changed'>()): Mailbox<'changed'> {
    this.#subscribers.push(mailbox)
    return mailbox
  }

  *load(name: UnitName, text: string): Program<Outcome<void>> {
    const file = readFile(text)
    if (file.kind !== 'ok') return file
    const unit = this.#unitFor(name) ?? new LoadedUnit(name, file.value)
    unit.file = file.value
    if (this.#units.get(name)?.unloading) {
      this.#next.set(name, unit)
      return DONE
    }
    this.#units.set(name, unit)
    this.#changed()
    return yield* this.#order(async () => unit.put())
  }

  *unload(name: UnitName): Program<Outcome<void>> {
    this.#next.delete(name)
    const unit = this.#units.get(name)
    if (!unit) return DONE
    unit.unloading = true
    if (this.#mayBeStarted(name)) yield* this.#order((client) => this.#bar(client, unit))
    yield* this.#order((client) => client.stop(name)) // also at rest: a start that another unit has asked for may wait
    this.#settle(unit)
    return DONE
  }

  *reload(): Program<void> {
    const units = [...this.#units.values()].filter(({ unloading }) => !unloading)
    yield* this.#order((client) => this.#read(client, units))
  }

  *start(name: UnitName): Program<Outcome<void>> {
    const queued = yield* queueJob()
    if (queued.kind !== 'ok') return queued
    const unit = this.#unitFor(name)
    if (!unit) return fail(notFound(name))
    if ((yield* now()) >= this.#deadlines.until(name)) return fail(`Unit ${name} is past its deadline.`)
    unit.starting = true
    unit.stopping = false
    this.#changed()
    if (this.#next.get(name) === unit) return DONE // it is started once it is loaded
    const ordered = yield* this.#order((client) => client.start(name, (job) => (unit.job = job)))
    const isRefused = ordered.kind !== 'ok' && ordered.reason.includes(BY_DEPENDENCY)
    if (isRefused) unit.started()
    else if (ordered.kind !== 'ok') unit.starting = false
    if (isRefused && unit.stopped) this.#options.observer.jobEnded(name, 'refused')
    this.#settle(unit)
    return isRefused ? DONE : ordered
  }

  *stop(name: UnitName): Program<Outcome<void>> {
    const unit = this.#unitFor(name)
    if (unit && this.#next.get(name) === unit) unit.starting = false
    else if (!this.#units.has(name)) return fail(`Unit ${name} not loaded.`)
    if (unit && !unit.stopped) unit.stopping = true
    const ordered = yield* this.#order((client) => client.stop(name))
    return unit?.stopped ? DONE : ordered // systemd refuses to stop a unit with an unreadable file, but then it has stopped already
  }

  *allow(units: ReadonlySet<UnitName>, until: Until): Program<void> {
    for (const name of this.#deadlines.set(units, until, (each) => this.#units.has(each))) {
      const unit = this.#units.get(name)
      if (unit) this.#fence(unit)
    }
    yield* send(this.#news, 'deadlines')
  }

  /** Called when it was found out whether a unit answers. */
  answered(name: UnitName, answers: Answers | undefined): void {
    const unit = this.#units.get(name)
    if (!unit) return
    unit.answers = answers
    this.#changed()
  }

  /** The unit that a request by this name is for: one that is being unloaded does not count. */
  #unitFor(name: UnitName): LoadedUnit | undefined {
    const unit = this.#units.get(name)
    return unit?.unloading ? this.#next.get(name) : unit
  }

  /** Sends requests to systemd. `fail`: it refused, with its reason. */
  *#order(what: (client: SystemdClient) => Promise<void>): Program<Outcome<void>> {
    const answered = new Mailbox<Outcome<void>>()
    const { kernel } = this.#options
    this.#client.then(what).then(
      () => kernel.deliver(answered, DONE),
      (error: unknown) => kernel.deliver(answered, fail(error instanceof Error ? error.message : String(error))),
    )
    const answer = yield* receive(answered)
    return answer.kind === 'message' ? answer.message : DONE // there is no deadline
  }

  /** Has systemd reload all unit files, and reads the properties of these units. */
  async #read(client: SystemdClient, units: readonly LoadedUnit[]): Promise<void> {
    const files = units.map(({ file }) => file)
    await client.reload()
    const all = units.map(async (unit, n) => {
      unit.read = files[n]
      await client.look(unit.name)
    })
    await Promise.all(all)
    this.#changed()
  }

  #hear(name: UnitName, properties: Properties): void {
    const unit = this.#units.get(name)
    if (!unit) return this.#options.observer.hearOther(name, properties)
    const before = unit.state
    const changed = unit.hear(properties)
    this.#options.observer.hear(unit, properties)
    if (!changed) return
    this.#reboots.see(unit, before)
    if (unit.group === undefined && !unit.stopped) void this.#ask(unit)
    this.#fence(unit)
    this.#settle(unit)
  }

  /** Reads the properties that systemd does not send with changes, such as the cgroup of a unit that was just started. */
  async #ask({ name }: LoadedUnit): Promise<void> {
    await (await this.#client).look(name)
  }

  #jobEnded(name: UnitName, result: string, job: Job): void {
    const unit = this.#units.get(name)
    if (!unit) return this.#reboots.jobEnded(name)
    this.#options.observer.jobEnded(name, result)
    if (unit.job === job) unit.started() // an older job may end after this start was requested
    this.#settle(unit)
  }

  #settle(unit: LoadedUnit): void {
    if (unit.hasLeftoverProcesses(this.#options.observer.containerOf(unit.name)))
      void pause(LOOK_AGAIN_MS).then(() => this.#settle(unit))
    else if (unit.unloading && unit.stopped && this.#units.get(unit.name) === unit) this.#remove(unit)
    this.#changed()
  }

  /** Kills a unit whose deadline has passed, whatever its state, unless it had come to rest before. */
  #fence(unit: LoadedUnit): void {
    const { name, group = '' } = unit
    const { kernel, observer } = this.#options
    if (this.#deadlines.until(name) > kernel.timers.now()) return
    if (unit.stopped && !unit.hasLeftoverProcesses(observer.containerOf(name))) return
    unit.isFenced = true
    const kill = (): void => observer.fenced(name, killUnit(group))
    kill()
    for (const container of [observer.containerOf(name), ...(unit.stopped ? [] : observer.detachedBy(name))]) {
      if (container !== undefined) void killContainer(container).catch(() => {}) // it has ended, or its engine has
    }
    if (unit.stopped) return
    void this.#client.then((client) => client.stop(name)).then(kill, () => {}) // it has just ended
  }

  /** An unloaded unit has no process left: removes its file, and loads the next unit of that name, if there is one. */
  #remove(unit: LoadedUnit): void {
    const { name } = unit
    this.#units.delete(name)
    this.#deadlines.forget(name)
    unit.remove()
    void this.#client.then((client) => client.resetFailed(name)).catch(() => {}) // it has not failed
    const next = this.#next.get(name)
    if (next) void this.#loadNext(next)
    // systemd remembers a unit that another one names until it reads the files again
    else if (this.#mayBeStarted(name)) void this.#client.then((client) => client.reload()).catch(() => {})
  }

  #mayBeStarted(name: UnitName): boolean {
    const startsIt = ({ name: other, file }: LoadedUnit): boolean =>
      tiesOf({ name: other, options: file.options }).starts.includes(name)
    return this.#units.values().some(startsIt)
  }

  /** systemd may start a unit for another one so soon after its stop that nobody sees it at rest. */
  async #bar(client: SystemdClient, unit: LoadedUnit): Promise<void> {
    if (this.#units.get(unit.name) !== unit) return
    unit.putUnstartable()
    await client.reload()
  }

  async #loadNext(unit: LoadedUnit): Promise<void> {
    const { name, starting } = unit
    this.#next.delete(name)
    this.#units.set(name, unit)
    unit.put()
    const client = await this.#client
    await this.#read(client, [unit])
    if (starting) await client.start(name, (job) => (unit.job = job)).catch(() => unit.started()) // systemd shows why not
  }

  #changed(): void {
    this.#shown = undefined
    for (const mailbox of this.#subscribers) {
      if (mailbox.messages.length === 0) this.#options.kernel.deliver(mailbox, 'changed')
    }
  }
}
