// A unit whose file lies on the machine: the file, what systemd has read of it, and the unit's run.

import type { Program } from '../../runtime/operation.ts'
import type { UnitName } from '../unit.ts'
import type { ManagedUnit, SystemdState } from './manager.ts'
import { notFound } from './read/not-found.ts'
import { areMet } from './read/conditions.ts'
import { type Definition, definitionOf, type ReadOn, type Unusable } from './read/definition.ts'
import { isOnEveryMachine } from './read/machine-units.ts'
import type { ReadFile } from './read/read-file.ts'
import type { Relations } from './read/relations.ts'
import { PlainUnit } from './run/plain-unit.ts'
import { ServiceUnit } from './run/service-unit.ts'
import { TriggerUnit } from './run/trigger-unit.ts'
import { pathTrigger, timerTrigger } from './run/triggers.ts'
import type { RunContext, UnitRun } from './run/unit-run.ts'

interface Around extends Omit<RunContext<never>, 'name' | 'definition'> {
  /** Another unit of the machine; undefined: it is not there. */
  readonly other: (name: UnitName) => LoadedUnit | undefined
  /** See ManagerConfig. */
  readonly hasOwnUnits: boolean
}

interface Refusal {
  readonly result: 'assert' | 'failed'
  readonly says: string
}

const CALLED_OFF = { calledOff: true } as const

export class LoadedUnit {
  readonly name: UnitName
  readonly run: UnitRun
  file: ReadFile
  /** It is being unloaded. */
  leaving = false
  readonly #around: Around
  /** The file that was there when it was last started. */
  #startedFrom: ReadFile | undefined
  #isCalledOff = false
  /** Undefined until systemd has read the file. */
  #read: Definition | Unusable | undefined
  #readFrom: ReadFile | undefined
  /** The last valid definition. The unit runs by it even if its file is invalid by now, so that it can still be stopped. */
  #definition: Definition | undefined

  constructor(name: UnitName, file: ReadFile, around: Around) {
    this.name = name
    this.file = file
    this.#around = around
    this.run = this.#runOf(name.slice(name.lastIndexOf('.') + 1))
  }

  get relations(): Relations | undefined {
    return this.#read && 'relations' in this.#read ? this.#read.relations : undefined
  }

  get stopsWhenUnneeded(): boolean {
    return this.#definition?.stopsWhenUnneeded === true
  }

  get isOrderedByDefault(): boolean {
    return this.#read?.kind !== 'bad-setting' && this.#read?.isOrderedByDefault === true
  }

  /** It takes that order only for the sake of other units. */
  refuses(order: 'start' | 'stop'): boolean {
    return this.#definition?.refuses[order] === true
  }

  /** It runs, or is about to. */
  get isUp(): boolean {
    const { starting, active } = this.run
    return starting || (active !== 'inactive' && active !== 'failed')
  }

  /** Reads the file again, if there is another one. */
  read(on: ReadOn): void {
    if (this.#readFrom === this.file) return
    this.#read = definitionOf(this.name, this.file, on)
    if (this.#read.kind !== 'bad-setting') this.#definition = this.#read
    this.#readFrom = this.file
  }

  /** Why it cannot be started. */
  problem(): string | undefined {
    if (!this.#read) return notFound(this.name)
    if (this.#read.kind !== 'bad-setting') return undefined
    return `Unit ${this.name} has a bad unit file setting: ${this.#read.reason}.`
  }

  /** False: it was refused. */
  *start(): Program<boolean> {
    yield* this.setCalledOff(false)
    const isFirst = this.#startedFrom !== this.file
    this.#startedFrom = this.file
    if (!areMet(this.#definition?.conditions ?? [], this.#around.files)) {
      if (isFirst) yield* this.#around.changed()
      return true
    }
    const refusal = this.#refusal()
    yield* refusal ? this.failed(refusal.result, refusal.says) : this.run.start()
    return refusal === undefined
  }

  /** Source: src/core/unit.c, unit_start and unit_test_trigger_loaded; src/core/socket.c, socket_start. */
  #refusal(): Refusal | undefined {
    const { asserts = [], starts } = this.#definition ?? {}
    if (!areMet(asserts, this.#around.files))
      return { result: 'assert', says: 'an assertion in its file does not hold' }
    if (starts === undefined || isOnEveryMachine(starts) || !this.run.atRest) return undefined
    const service = this.#around.other(starts)
    if (service === undefined && this.#around.hasOwnUnits) return undefined
    if (service === undefined || service.#load() !== 'loaded') {
      return { result: 'failed', says: `it was refused: ${starts}, which it is there to start, is not loaded` }
    }
    if (!this.name.endsWith('.socket') || !service.isUp || service.run.sub === 'auto-restart') return undefined
    return {
      result: 'failed',
      says: `it was refused: ${starts} runs already (Requires=${this.name} there starts the socket first)`,
    }
  }

  /** A start of it waits for other units. Until that begins it is not one that has run and ended, whatever it did before. */
  *waits(): Program<void> {
    if (this.#startedFrom === undefined || (this.run.active !== 'inactive' && this.run.active !== 'failed')) return
    this.#startedFrom = undefined
    yield* this.#around.changed()
  }

  /** Whether a start that had not begun was dropped, and none was asked for since. */
  *setCalledOff(isSo: boolean): Program<void> {
    if (isSo === this.#isCalledOff) return
    this.#isCalledOff = isSo
    yield* this.#around.changed()
  }

  /** Its start is over, though nothing of it ran. */
  *failed(result: string, says: string): Program<void> {
    this.#startedFrom = this.file
    yield* this.#around.failed(result, says)
    yield* this.#around.changed()
  }

  shown(): ManagedUnit {
    const { active, alive, sub, answers, starting } = this.run
    const { options, hash } = this.file
    const state = { load: this.#load(), active, sub }
    const started = this.#startedFrom === this.file && !(starting && active === 'inactive')
    const shown = { name: this.name, hash, options, state, alive, started, ...(this.#isCalledOff && CALLED_OFF) }
    return answers === undefined ? shown : { ...shown, answers }
  }

  #load(): SystemdState['load'] {
    if (!this.#read) return 'not-found'
    return this.#read.kind === 'bad-setting' ? 'bad-setting' : 'loaded'
  }

  #runOf(type: string): UnitRun {
    switch (type) {
      case 'service':
        return new ServiceUnit(this.#surroundings('service'))
      case 'timer':
        return new TriggerUnit(this.#surroundings('timer'), timerTrigger)
      case 'path':
        return new TriggerUnit(this.#surroundings('path'), pathTrigger(this.#around.files))
      default:
        return new PlainUnit(this.#surroundings('plain'))
    }
  }

  #surroundings<Kind extends Definition['kind']>(kind: Kind): RunContext<Extract<Definition, { readonly kind: Kind }>> {
    return { ...this.#around, name: this.name, definition: () => this.#runsBy(kind) }
  }

  /** @throws Error where nothing was read that could run: such a unit is never started */
  #runsBy<Kind extends Definition['kind']>(kind: Kind): Extract<Definition, { readonly kind: Kind }> {
    const definition = this.#definition
    if (definition?.kind !== kind) throw new Error(`the unit ${this.name} runs, and has no definition`)
    return definition as Extract<Definition, { readonly kind: Kind }> // by its kind
  }
}
