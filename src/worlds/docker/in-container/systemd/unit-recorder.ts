// Records what happens to a machine's units: starts and ends of their main processes, failures, and whether their apps answer.

import type { MachineId } from '../../../../history/event.ts'
import type { AppSpecs } from '../../../../machine/app-spec.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import { AppMonitor, type AppMonitorOptions } from './app-monitor.ts'
import { abortMachine } from './abort-machine.ts'
import type { Properties } from './client.ts'
import type { CommandLine } from './container-of.ts'
import { DetachedContainers } from './detached.ts'
import { type ContainerEvent, followContainers } from './engine.ts'
import { Failures, type FailuresOptions } from './failures.ts'
import { FencedContainers } from './fenced-containers.ts'
import { MainContainers } from './main-containers.ts'
import { MainProcesses, type Say } from './main-processes.ts'
import type { UnitObserver } from './manager.ts'
import type { LoadedUnit } from './loaded-unit.ts'

export interface UnitRecorderOptions
  extends Pick<AppMonitorOptions, 'check' | 'answers'>, Pick<FailuresOptions, 'lastWords'> {
  readonly machine: MachineId
  readonly boot: number
  readonly apps: AppSpecs
  /** @param at Unix time in milliseconds */
  readonly say: Say
}

const ENGINE = 'docker.service'

export class UnitRecorder implements UnitObserver {
  readonly #options: UnitRecorderOptions
  readonly #processes: MainProcesses
  readonly #failures: Failures
  readonly #apps: AppMonitor
  readonly #detached: DetachedContainers
  readonly #containers: MainContainers
  readonly #fenced = new FencedContainers()
  #engineRuns = false

  constructor(options: UnitRecorderOptions) {
    const { machine, boot, apps, say, check, answers, lastWords } = options
    this.#options = options
    this.#processes = new MainProcesses(machine, boot, say)
    this.#failures = new Failures({ machine, lastWords, say })
    this.#containers = new MainContainers(machine, say)
    const started = (unit: UnitName, id: string): void => this.#containers.startedBy(unit, id, Date.now())
    this.#apps = new AppMonitor({ machine, apps, check, answers, started, say: (fact) => say(fact, Date.now()) })
    this.#detached = new DetachedContainers(machine, say)
  }

  hear(unit: LoadedUnit, properties: Properties): void {
    this.#processes.hear(unit.name, unit.read?.hash ?? unit.file.hash, properties, unit.type)
    this.#failures.hear(unit.name, properties)
    this.#detached.hearUnit(unit.name, unit.file.text, properties, unit.type)
    this.#fenced.hearUnit(unit.name, properties)
    const { group } = unit
    if (group === undefined || !this.#processes.running(unit.name)) return
    void this.#apps.watch(unit.name, () => {
      const process = this.#processes.running(unit.name)
      const notified = unit.type === 'notify' && unit.state.active === 'active'
      const isJob = unit.type === 'oneshot'
      return process && { process: process.id, startedAt: process.startedAt / 1_000, group, notified, isJob }
    })
  }

  /** Follows the machine's Docker engine while that runs. Aborts the machine when it has failed, since no unit is to blame for that. */
  hearOther(unit: UnitName, { ActiveState: active }: Properties): void {
    if (unit !== ENGINE || active === undefined) return
    if (active === 'failed') void this.#options.lastWords(unit, 0).then(abortMachine)
    if (active === 'active' && !this.#engineRuns) followContainers((event) => this.#hearEngine(event))
    this.#engineRuns = active === 'active' || active === 'reloading'
    if (!this.#engineRuns) this.#containers.engineEnded(Date.now())
  }

  jobEnded(unit: UnitName, result: string): void {
    this.#failures.jobEnded(unit, result)
  }

  containerOf(unit: UnitName): string | undefined {
    return this.#apps.containerOf(unit)
  }

  detachedBy(unit: UnitName): readonly string[] {
    return this.#detached.of(unit)
  }

  fenced(unit: UnitName, commands: readonly CommandLine[]): void {
    const since = (this.#processes.running(unit)?.startedAt ?? Infinity) / 1_000
    void this.#fenced.fence(unit, commands, since).catch(() => {}) // an engine that has failed is reported by its unit
  }

  #hearEngine(event: ContainerEvent): void {
    this.#detached.hearEngine(event)
    this.#fenced.hearEngine(event)
    this.#containers.hearEngine(event)
    const { action, id, at } = event
    const unit = action === 'start' ? this.#detached.mainAt(id, at) : undefined
    if (unit !== undefined) this.#containers.startedBy(unit, id, at)
  }
}
