// What is known of a fleet at one moment of a history: the registry, and what each machine shows of its units. A fold, so
// that it can be kept while a run goes on.

import type { Event, EventOf, MachineId } from '../../history/event.ts'
import { ledByOthers } from '../rules/ties.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { concernedBy } from '../../fleet/placement/concerns.ts'
import { plannerOfOwed } from '../../fleet/placement/owed.ts'
import { decodeMachine } from '../../fleet/registry/codecs.ts'
import { ifReadable } from '../../fleet/registry/fields.ts'
import { parseKey } from '../../fleet/registry/parse-key.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { Topology } from '../../machine/topology.ts'
import { toldBy } from '../history/told-by.ts'
import { JudgedRegistry } from '../rules/registry.ts'
import { pendingOn } from './pending-on.ts'
import { sharedIdsIn } from './registry-history.ts'
import { isStartingOrStopping, ShownUnits } from './shown-units.ts'
import { UnitProcesses } from './unit-processes.ts'
import { type Mismatch, type Truth, UnitRecords } from './unit-records.ts'

type StoreEvent = EventOf<'store.put' | 'store.deleted'>

/** Is told of every write of the store, and says whether that was about the registry. */
type Registry = Pick<JudgedRegistry, 'see' | 'snapshot'>

/** How a machine registers, and whether its engine may lead. */
interface Host {
  readonly id: MachineId
  readonly engine: boolean
}

const hasEngine = (hosts: readonly Host[]): boolean => hosts.some(({ engine }) => engine)

export class FleetState {
  readonly #registry: Registry
  readonly #planner = plannerOfOwed()
  /** The machines with fleet. */
  readonly #hosts: ReadonlyMap<MachineId, Host>
  readonly #places: readonly (readonly [MachineId, Host])[]
  /** The ids that more than one of them has. Only of these the registry has to be asked whose they are. */
  readonly #sharedIds: ReadonlySet<MachineId>
  /** Where something was still to happen when `isAtRest` looked last: the place of a machine from 1, or 0 for all together. */
  #busyPlace = 1
  /** The id of the machine at that place, as long as nothing was told that could have changed what is to happen there. */
  #stillBusy: MachineId | undefined
  /** The ids of the machines where nothing was to happen, as long as nothing was told that could have changed that. */
  readonly #atRest = new Set<MachineId>()
  /** The registry as it was when they were looked at. */
  #lookedAt: Snapshot | undefined
  readonly #shown = new ShownUnits((id, host) => this.#isOfAnother(id, host))
  readonly #processes: UnitProcesses
  readonly #records = new UnitRecords()
  readonly #yielding = new Set<string>()
  readonly #files = new Map<string, Unit>()

  /** @param registry replays the store's writes; a caller that knows the registry already passes its own */
  constructor(topology: Topology, registry: Registry = new JudgedRegistry()) {
    this.#registry = registry
    this.#hosts = new Map(
      topology.machines.flatMap(({ id, fleet }) =>
        fleet ? [[id, { id: fleet.id ?? id, engine: fleet.engine !== false }]] : [],
      ),
    )
    this.#places = [...this.#hosts]
    this.#sharedIds = sharedIdsIn(topology)
    this.#processes = new UnitProcesses((machine) => this.#hosts.get(machine)?.id)
  }

  get snapshot(): Snapshot {
    return this.#registry.snapshot
  }

  /** False: the event says nothing about units. */
  see(event: Event): boolean {
    if (event.kind === 'store.put' || event.kind === 'store.deleted') return this.#written(event)
    if ('machine' in event) this.#toldOf(event.machine)
    const ofProcesses = this.#processes.see(event)
    switch (event.kind) {
      case 'unit.state':
        this.#shown.see(event, toldBy(event))
        this.#noteFileOf(event.unit)
        return true
      case 'fleet.started':
      case 'machine.off':
      case 'boot.started': {
        const host = event.kind === 'fleet.started' ? toldBy(event) : event.machine
        const id = this.#hosts.get(host)?.id
        return (id !== undefined && this.#shown.forget(id, host)) || ofProcesses
      }
      default:
        return ofProcesses
    }
  }

  /** What a file had systemd do still shows when the registry has forgotten it. */
  #noteFileOf(name: string): void {
    const { jobs } = this.snapshot
    const unit = jobs.get(name)?.unit
    if (unit === undefined) return
    this.#files.set(name, unit)
    for (const other of tiesOf(unit).rivals) if (jobs.has(other)) this.#yielding.add(name).add(other)
    for (const led of ledByOthers([unit])) this.#yielding.add(led)
  }

  /** Another machine is registered under this id, and what is shown of it is shown there. */
  #isOfAnother(id: MachineId, host: MachineId): boolean {
    const registered = this.#sharedIds.has(id) ? this.snapshot.machines.get(id) : undefined
    return registered !== undefined && registered.host !== host && this.#hosts.has(registered.host)
  }

  /** By the write itself: the snapshot may be that of the end. */
  #registered(event: StoreEvent, id: MachineId): void {
    const host = this.#sharedIds.has(id) && event.kind === 'store.put' ? hostIn(event, id) : undefined
    if (host === undefined || this.#hosts.get(host)?.id !== id) return
    this.#shown.registered(id, host)
    this.#processes.registered(id, host)
  }

  #written(event: StoreEvent): boolean {
    if (!this.#registry.see(event)) return false
    const subject = parseKey(event.key)
    this.#toldOf(subject && 'machine' in subject ? subject.machine : undefined)
    if (subject?.kind === 'presence') this.#registered(event, subject.machine)
    if (subject?.kind === 'state') this.#records.see(event, subject)
    else if (subject?.kind === 'job' && subject.part === 'target-state') this.#processes.targeted(event, subject.name)
    else if (subject?.kind === 'job' && subject.part === 'job-state') {
      for (const id of this.#processes.claimed(event, subject.name)) this.#atRest.delete(id)
    }
    return true
  }

  /** @param machine by name or by id; undefined: the registry says whom it concerns */
  #toldOf(machine: MachineId | undefined): void {
    const id = machine && this.#hosts.get(machine)?.id
    if (machine === undefined || machine === this.#stillBusy || id === this.#stillBusy) this.#stillBusy = undefined
    for (const told of [machine, id]) if (told !== undefined) this.#atRest.delete(told)
  }

  /** Forgets of which machines nothing was to happen, if the registry says something else of them now. */
  #lookAtRegistry(): void {
    const [before, now] = [this.#lookedAt, this.snapshot]
    if (before === now) return
    this.#lookedAt = now
    const concerned = before && concernedBy(before, now)
    if (concerned === undefined || concerned.all) this.#atRest.clear()
    else for (const id of concerned.machines) this.#atRest.delete(id)
  }

  /**
   * Nothing is still to happen. Asked after each event of a run, it looks first where something was to happen the last time:
   * as long as that is so, no other machine is looked at, and not even that one after what is told of others. Nor is one looked at
   * again where nothing was to happen, before something is told that concerns it.
   */
  isAtRest(isLost: (machine: MachineId) => boolean): boolean {
    const busy = this.#places[this.#busyPlace - 1]
    if (this.#stillBusy !== undefined && busy !== undefined && !isLost(busy[0])) return false
    this.#lookAtRegistry()
    const places = 1 + this.#places.length
    for (let looked = 0; looked < places; looked++) {
      const place = (this.#busyPlace + looked) % places
      if (!this.#isBusyAt(place, isLost)) continue
      this.#busyPlace = place
      this.#stillBusy = this.#places[place - 1]?.[1].id
      return false
    }
    return true
  }

  #isBusyAt(place: number, isLost: (machine: MachineId) => boolean): boolean {
    if (place === 0) {
      const present = this.#present(isLost)
      if (this.#pendingForMachines(present).next().done !== true) return true
      return hasEngine(present) && !this.#planner.isSettled(this.snapshot)
    }
    const [machine, { id }] = this.#places[place - 1] as readonly [MachineId, Host]
    if (this.#atRest.has(id) || isLost(machine)) return false
    if (!this.#isRegistered(id) || this.#pendingOn(id).next().done !== true) return true
    this.#atRest.add(id)
    return false
  }

  /** The first piece of pending work, as half a sentence; undefined: the fleet is at rest. */
  firstPending(isLost: (machine: MachineId) => boolean): string | undefined {
    for (const why of this.pendingWork(isLost)) return why
    return undefined
  }

  /** Whether systemd is starting or stopping a unit somewhere. That takes as long as the unit's own commands and limits have it. */
  get hasJobUnderWay(): boolean {
    return [...this.#shown.all.values()].some((here) => [...here.values()].some(isStartingOrStopping))
  }

  /** All that is still to happen. */
  *pendingWork(isLost: (machine: MachineId) => boolean): Generator<string> {
    const present = this.#present(isLost)
    yield* this.#pendingForMachines(present)
    if (hasEngine(present)) {
      for (const { unit, kind, machine, why } of this.#planner.decide(this.snapshot).commands) {
        yield `${unit} is to be ${kind}d (${machine}: ${why})`
      }
    }
    for (const id of new Set(present.map((host) => host.id))) yield* this.#pendingOn(id)
  }

  #present(isLost: (machine: MachineId) => boolean): readonly Host[] {
    return this.#places.flatMap(([machine, host]) => (isLost(machine) ? [] : [host]))
  }

  /** Machines that are missing in the registry or should have left it, and whether an engine leads. */
  *#pendingForMachines(present: readonly Host[]): Generator<string> {
    if (present.length === 0) return
    const { machines, leader } = this.snapshot
    const wanted = new Set(present.map(({ id }) => id))
    for (const id of wanted) if (!this.#isRegistered(id)) yield `${id} is not in the registry`
    for (const [id, { lost }] of machines) {
      // it takes an engine to give up a machine whose session has ended
      if (!wanted.has(id) && (lost !== true || hasEngine(present))) yield `${id} is still in the registry`
    }
    if (hasEngine(present) && !present.some(({ id, engine }) => engine && id === leader?.machine)) {
      yield 'no engine leads'
    }
  }

  #isRegistered(id: MachineId): boolean {
    const machine = this.snapshot.machines.get(id)
    return machine !== undefined && machine.lost !== true
  }

  /** Whether a machine shows a unit as loaded. */
  shows(id: MachineId, unit: string): boolean {
    return this.#shown.all.get(id)?.has(unit) === true
  }

  /** Something runs and does not answer yet, as far as is known. */
  get isSilent(): boolean {
    return this.#records.anySilent
  }

  /** Where what the registry says of units is not what the machines show. */
  mismatches(): Generator<Mismatch> {
    return this.#records.mismatches(this.#truth())
  }

  /** Whether there is such a place. */
  get hasMismatch(): boolean {
    return this.#records.hasMismatch(this.#truth())
  }

  #truth(): Truth {
    const { machines } = this.snapshot
    return {
      isPresent: (machine) => machines.has(machine),
      shown: this.#shown.all,
      answers: (machine, unit) => this.#processes.answers(machine, unit),
    }
  }

  #pendingOn(id: MachineId): Generator<string> {
    const [processes, records, yielding, files] = [this.#processes, this.#records, this.#yielding, this.#files]
    return pendingOn(
      { snapshot: this.snapshot, shown: this.#shown.all.get(id), processes, records, yielding, files },
      id,
    )
  }
}

/** The machine that a presence is of; undefined: nobody can read it. */
const hostIn = ({ key, value }: EventOf<'store.put'>, id: MachineId): MachineId | undefined =>
  ifReadable(() => decodeMachine(key, id, value).host)
