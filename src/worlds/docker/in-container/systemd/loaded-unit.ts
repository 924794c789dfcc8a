// A unit of fleet on this machine: its file, and its state as systemd reports it.

import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Answers, ManagedUnit, SystemdState } from '../../../../fleet/manager/manager.ts'
import { machineOrdersOf } from '../../../../fleet/manager/read/machine-orders.ts'
import type { ReadFile } from '../../../../fleet/manager/read/read-file.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import { textOf } from '../dbus/values.ts'
import type { Job, Properties } from './client.ts'
import { processesOfContainer, processesOfUnit } from './cgroups.ts'

/** The folder of unit files that do not survive a reboot. */
export const UNIT_FOLDER = '/run/systemd/system'

/** systemd's load states that fleet knows; any other is an `error`. */
const LOAD: Readonly<Record<string, SystemdState['load']>> = {
  ...{ loaded: 'loaded', 'not-found': 'not-found', 'bad-setting': 'bad-setting' },
}
const ACTIVE: Readonly<Record<string, SystemdState['active']>> = {
  ...{ active: 'active', reloading: 'active', maintenance: 'active', inactive: 'inactive' },
  ...{ activating: 'activating', deactivating: 'deactivating', failed: 'failed' },
}

/** Substates in which an active unit has no process: an exited service, a target, a timer, a socket, a mount. */
const WITHOUT_PROCESS = new Set(['exited', 'active', 'waiting', 'elapsed', 'listening', 'mounted'])

export const isUp = ({ active }: SystemdState): boolean => active !== 'inactive' && active !== 'failed'

export class LoadedUnit {
  readonly name: UnitName
  file: ReadFile
  /** What systemd has read; undefined: nothing yet. */
  read: ReadFile | undefined
  /** It is being unloaded. */
  unloading = false
  /** A start was requested, and its job has not ended. */
  starting = false
  /** A stop was requested, and it has not been seen at rest since. */
  stopping = false
  /** The job of that start, once systemd has accepted it. */
  job: Job | undefined
  state: SystemdState = { load: 'not-found', active: 'inactive', sub: 'dead' }
  answers: Answers | undefined
  /** Its cgroup; undefined: it has had no process yet. */
  group: string | undefined
  /** Of a service: its `Type=`, once systemd has told it. */
  type: string | undefined
  /** Its deadline has ended its last run, and so is to end its container too. */
  isFenced = false
  /** The file from which it was last started. */
  #startedFrom: ReadFile | undefined
  /** It has stopped, but some process of it is still alive. */
  #hasLeftovers = false

  constructor(name: UnitName, file: ReadFile) {
    this.name = name
    this.file = file
  }

  put(): void {
    writeFileSync(join(UNIT_FOLDER, this.name), this.#textOf(this.file))
  }

  /** With a condition that is never met. The file has to stay until the unit has stopped, which it says how to do. */
  putUnstartable(): void {
    writeFileSync(
      join(UNIT_FOLDER, this.name),
      `${this.#textOf(this.read ?? this.file)}\n\n[Unit]\nConditionPathExists=!/\n`,
    )
  }

  /** Actions that no trial plays are undone: a forced one would end systemd, and the run with it. */
  #textOf({ text, options }: ReadFile): string {
    const undone = machineOrdersOf({ name: this.name, options })
      .filter(({ kind, when }) => kind === 'other' && when !== 'runs')
      .map(({ says }) => `\n\n[Unit]\n${says.replace(/=.*/, '=none')}\n`)
    return [text, ...undone].join('')
  }

  remove(): void {
    rmSync(join(UNIT_FOLDER, this.name), { force: true })
  }

  /** Takes over properties that systemd reports. Returns whether the state has changed, or its cgroup is now known. */
  hear(properties: Properties): boolean {
    const { LoadState: load, ActiveState: active, SubState: sub, ControlGroup: group, Type: type } = properties
    const groupBefore = this.group
    if (typeof group === 'string' && group !== '') this.group = group
    if (type !== undefined) this.type = textOf(type)
    const [before, ran] = [this.state, this.#runs]
    this.state = {
      load: load === undefined ? before.load : (LOAD[textOf(load)] ?? 'error'),
      active: active === undefined ? before.active : (ACTIVE[textOf(active)] ?? 'inactive'),
      sub: sub === undefined ? before.sub : textOf(sub),
    }
    if (!ran && this.#runs && !this.starting) this.#startedFrom = this.read // for the sake of another unit
    if (!ran && this.#runs) this.isFenced = false
    if (!this.#runs) this.stopping = false
    return this.group !== groupBefore || JSON.stringify(this.state) !== JSON.stringify(before)
  }

  started(): void {
    this.starting = false
    this.#startedFrom = this.read
  }

  get #runs(): boolean {
    return isUp(this.state)
  }

  get stopped(): boolean {
    return !this.starting && !this.#runs
  }

  /**
   * Checks whether processes are left after the unit has stopped. That happens with `KillMode=none`, and until the engine has
   * killed the container of one that was fenced. A container that outlives any other stop is not waited for: it may never end, and
   * the unit's next start may be what removes it.
   */
  hasLeftoverProcesses(container: string | undefined): boolean {
    const left = (): number =>
      processesOfUnit(this.group ?? '').length +
      (this.isFenced && container !== undefined ? processesOfContainer(container).length : 0)
    this.#hasLeftovers = this.stopped && left() > 0
    return this.#hasLeftovers
  }

  shown(): ManagedUnit {
    const { name, file, state } = this
    // its cgroup is asked for after systemd has told of its start, and only then can anybody look
    const isUnseen = this.group === undefined && state.sub === 'running' && name.endsWith('.service')
    const answers = isUnseen ? 'not-seen' : this.answers
    const alive =
      this.#hasLeftovers || (!this.stopped && !(state.active === 'active' && WITHOUT_PROCESS.has(state.sub)))
    const started = this.starting ? this.#runs && this.read === file : this.#startedFrom === file
    return { name, hash: file.hash, options: file.options, state, alive, started, answers }
  }
}
