// What the registry says of units, machine by machine, and where that is not what the machines show. A fold, a part of
// fleet-state.ts.

import { decodeUnitState, type UnitState } from '../../fleet/registry/codecs.ts'
import type { KeySubject } from '../../fleet/registry/parse-key.ts'
import type { EventOf, MachineId } from '../../history/event.ts'

type StoreEvent = EventOf<'store.put' | 'store.deleted'>
type Shown = EventOf<'unit.state'>
type StateKey = Extract<KeySubject, { readonly kind: 'state' }>

/** What the records are held against. */
export interface Truth {
  /** Whether a machine is in the registry. */
  readonly isPresent: (machine: MachineId) => boolean
  /** What each machine shows of its units. */
  readonly shown: ReadonlyMap<MachineId, ReadonlyMap<string, Shown>>
  /** Whether a unit answers; undefined: nobody has seen that. */
  readonly answers: (machine: MachineId, unit: string) => boolean | undefined
}

/** The registry says of a unit on a machine what is not so, or says nothing of one that is there. */
export interface Mismatch {
  readonly unit: string
  readonly machine: MachineId
  readonly says: string
}

export class UnitRecords {
  /** By machine, then by unit. */
  readonly #records = new Map<MachineId, Map<string, Stored>>()
  /** Where `hasMismatch` found one. */
  #mismatched: MachineId | undefined

  see(event: StoreEvent, { machine, unit }: StateKey): void {
    const here = this.#records.getOrInsertComputed(machine, () => new Map())
    if (event.kind === 'store.deleted') here.delete(unit)
    else here.set(unit, new Stored(event, unit, machine))
  }

  of(machine: MachineId, unit: string): UnitState | undefined {
    return this.#records.get(machine)?.get(unit)?.state
  }

  /** Whether a machine says of a unit that it runs and does not answer yet, or that it has yet to look whether it does. */
  get anySilent(): boolean {
    for (const records of this.#records.values()) {
      for (const { state } of records.values()) {
        if (state?.silent === true || (state?.early === true && state.active === 'active')) return true
      }
    }
    return false
  }

  *mismatches(truth: Truth): Generator<Mismatch> {
    for (const machine of this.#records.keys()) yield* this.#wrongOn(machine, truth)
    for (const machine of truth.shown.keys()) if (truth.isPresent(machine)) yield* this.#missingOn(machine, truth)
  }

  /** Whether there is one. Asked after each event of a run, it looks first at the machine where it found one the last time. */
  hasMismatch(truth: Truth): boolean {
    const machine = this.#mismatched
    if (machine !== undefined) {
      if (this.#wrongOn(machine, truth).next().done !== true) return true
      if (truth.isPresent(machine) && this.#missingOn(machine, truth).next().done !== true) return true
    }
    const first = this.mismatches(truth).next()
    this.#mismatched = first.done === true ? undefined : first.value.machine
    return first.done !== true
  }

  /** What is said of units on a machine that is not so. */
  *#wrongOn(machine: MachineId, truth: Truth): Generator<Mismatch> {
    const isPresent = truth.isPresent(machine)
    for (const [unit, { state: record }] of this.#records.get(machine) ?? []) {
      const is = truth.shown.get(machine)?.get(unit)
      if (isPresent && is !== undefined && isTrue(record, is)) {
        const answers = truth.answers(machine, unit)
        if (answers === true && record?.silent === true)
          yield { unit, machine, says: `${unit} is still said not to answer on ${machine}, and does` }
        if (answers === false && record?.silent !== true)
          yield { unit, machine, says: `${unit} does not answer on ${machine}, and nothing says so` }
        continue
      }
      const what = `${unit} is still said to be ${record ? wordOf(record) : 'what nobody can read'} on ${machine}`
      if (!isPresent) yield { unit, machine, says: `${what}, which is gone` }
      else if (is === undefined) yield { unit, machine, says: `${what}, and is not there` }
      else yield { unit, machine, says: `${what}, and is ${wordOf(is)} there` }
    }
  }

  /** Units on a machine of which nothing is said. */
  *#missingOn(machine: MachineId, { shown }: Truth): Generator<Mismatch> {
    for (const unit of shown.get(machine)?.keys() ?? []) {
      if (this.#records.get(machine)?.has(unit)) continue
      yield { unit, machine, says: `nothing is said of ${unit}, which is on ${machine}` }
    }
  }
}

/** A record that is decoded only when somebody asks for it: most are overwritten before that. */
class Stored {
  readonly #event: EventOf<'store.put'>
  readonly #unit: string
  readonly #machine: MachineId
  #state: UnitState | undefined
  #isRead = false

  constructor(event: EventOf<'store.put'>, unit: string, machine: MachineId) {
    this.#event = event
    this.#unit = unit
    this.#machine = machine
  }

  /** Undefined: nobody can read it. */
  get state(): UnitState | undefined {
    if (!this.#isRead) this.#state = stateIn(this.#event, this.#unit, this.#machine)
    this.#isRead = true
    return this.#state
  }
}

/** Undefined: nobody can read it. */
export function stateIn({ key, value }: EventOf<'store.put'>, unit: string, machine: MachineId): UnitState | undefined {
  try {
    return decodeUnitState(key, unit, machine, value)
  } catch {
    return undefined
  }
}

/** As systemctl says it. */
const wordOf = ({ active, sub }: Pick<Shown, 'active' | 'sub'>): string => `${active} (${sub})`

const isTrue = (record: UnitState | undefined, { load, active, sub, hash }: Shown): boolean =>
  record?.load === load && record.active === active && record.sub === sub && record.hash === hash
