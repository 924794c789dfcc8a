// What the records of fleet's registry come to, as the judge reads them: the reference's way from records to a snapshot is on
// trial. The two have the format of a record in common, and the map that holds what was read.

import {
  decodeEngineVersion,
  decodeJob,
  decodeLeader,
  decodeMachine,
  decodeTargetState,
} from '../../fleet/registry/codecs.ts'
import { RecordUnreadable } from '../../fleet/registry/fields.ts'
import { type JobPart, PREFIX } from '../../fleet/registry/keys.ts'
import { OrderedView } from '../../fleet/registry/ordered-view.ts'
import { type KeySubject, parseKey } from '../../fleet/registry/parse-key.ts'
import type { FleetMachine, Job, Snapshot } from '../../fleet/snapshot.ts'
import { UnitFileInvalid } from '../../fleet/unit-file/parse.ts'
import type { TargetState, Unit, UnitName } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { readByJudge } from './requirements.ts'

type Write = EventOf<'store.put' | 'store.deleted'>

interface OfUnit {
  object?: Pick<Job, 'unit' | 'revision'> | undefined
  targetState?: TargetState | undefined
  target?: MachineId | undefined
  claim?: MachineId | undefined
}

interface OfMachine {
  present?: FleetMachine | undefined
  last?: FleetMachine | undefined
  /** Through the API. An empty value takes a key away. */
  readonly set: Map<string, string>
}

/** Is told every write of the store, in order. */
export class JudgedRegistry {
  readonly #ofUnits = new Map<UnitName, OfUnit>()
  readonly #ofMachines = new Map<MachineId, OfMachine>()
  readonly #jobs = new OrderedView((name) => jobOf(name, this.#ofUnits.get(name)), isSameJob)
  readonly #claims = new OrderedView((name) => this.#ofUnits.get(name)?.claim)
  readonly #machines = new OrderedView((id) => machineOf(this.#ofMachines.get(id)))
  #leader: Snapshot['leader']
  #engineVersion = 0
  #unreadable: Snapshot['unreadable'] = []
  #revision = 0
  #snapshot: Snapshot | undefined

  /** False: the write is not about the registry. */
  see(write: Write): boolean {
    if (!write.key.startsWith(PREFIX)) return false
    const subject = parseKey(write.key)
    if (subject !== undefined) this.#keep(subject, write)
    this.#revision = write.revision
    this.#snapshot = undefined
    return true
  }

  /** What has not changed is the same object as in the one before. */
  get snapshot(): Snapshot {
    return (this.#snapshot ??= {
      revision: this.#revision,
      jobs: this.#jobs.current(),
      machines: this.#machines.current(),
      claims: this.#claims.current(),
      leader: this.#leader,
      engineVersion: this.#engineVersion,
      unreadable: this.#unreadable,
    })
  }

  #keep(subject: KeySubject, write: Write): void {
    const { key, revision } = write
    if (subject.kind === 'state') return
    if (subject.kind === 'job') return this.#keepOfUnit(subject.name, subject.part, write)
    if (subject.kind === 'leader') {
      const { machine } = this.#read(write, (record) => decodeLeader(key, record)) ?? {}
      const createRevision = this.#leader?.createRevision ?? revision
      if (machine !== this.#leader?.machine)
        this.#leader = machine === undefined ? undefined : { machine, createRevision }
    } else if (subject.kind === 'engine-version') {
      const version = this.#read(write, (record) => decodeEngineVersion(key, record))
      this.#engineVersion = version ?? (write.kind === 'store.put' ? Infinity : 0)
    } else this.#keepOfMachine(subject, write)
  }

  #keepOfUnit(name: UnitName, part: JobPart, write: Write): void {
    const { key, revision } = write
    const known = this.#ofUnits.getOrInsertComputed(name, () => ({}))
    const value = write.kind === 'store.put' ? write.value : undefined
    if (part === 'job-state') known.claim = value
    else if (part === 'target') known.target = value
    else if (part === 'target-state') known.targetState = this.#read(write, (word) => decodeTargetState(key, word))
    else {
      const unit = this.#read(write, (record) => unitIn(key, name, record))
      known.object = value === undefined ? undefined : { unit, revision }
    }
    ;(part === 'job-state' ? this.#claims : this.#jobs).touch(name)
  }

  #keepOfMachine(subject: Exclude<Extract<KeySubject, { machine: MachineId }>, { kind: 'state' }>, write: Write): void {
    const { machine: id } = subject
    const known: OfMachine = this.#ofMachines.get(id) ?? { set: new Map() }
    this.#ofMachines.set(id, known)
    if (subject.kind !== 'metadata') {
      const machine = this.#read(write, (record) => decodeMachine(write.key, id, record))
      if (subject.kind === 'presence') known.present = machine
      else known.last = machine && { ...machine, lost: true }
    } else if (write.kind === 'store.put') known.set.set(subject.key, write.value)
    else known.set.delete(subject.key)
    this.#machines.touch(id)
  }

  /** Undefined: the record is gone, or cannot be read, which is noted. */
  #read<T>(write: Write, decode: (record: string) => T): T | undefined {
    const { key } = write
    if (this.#unreadable.some((each) => each.key === key))
      this.#unreadable = this.#unreadable.filter((each) => each.key !== key)
    try {
      return write.kind === 'store.put' ? decode(write.value) : undefined
    } catch (error) {
      if (!(error instanceof RecordUnreadable)) throw error
      this.#unreadable = [...this.#unreadable, { key, why: error.why }].toSorted((a, b) => (a.key < b.key ? -1 : 1))
      return undefined
    }
  }
}

/** @throws RecordUnreadable */
function unitIn(key: string, name: UnitName, record: string): Unit {
  const { hash, text } = decodeJob(key, name, record)
  try {
    const unit = readByJudge(name, text)
    if (unit.hash === hash) return unit
  } catch (error) {
    if (!(error instanceof UnitFileInvalid)) throw error
  }
  throw new RecordUnreadable(key, 'holds no unit file that has its hash')
}

function jobOf(name: UnitName, { object, targetState, target }: OfUnit = {}): Job | undefined {
  if (object === undefined) return undefined
  const { unit, revision } = object
  return { name, unit, targetState, target: unit?.requirements.global === true ? undefined : target, revision }
}

const isSameJob = (one: Job, other: Job): boolean =>
  one.revision === other.revision && one.targetState === other.targetState && one.target === other.target

/** What was set counts whether the machine is present or lost. */
function machineOf(known: OfMachine | undefined): FleetMachine | undefined {
  const machine = known?.present ?? known?.last
  if (known === undefined || machine === undefined || known.set.size === 0) return machine
  const metadata = new Map(machine.metadata)
  for (const [key, value] of known.set) {
    if (value === '') metadata.delete(key)
    else metadata.set(key, value)
  }
  return { ...machine, metadata }
}
