// The main processes of units, as the world sees them, machine by machine: which run now, and which have run since their
// machine was to start them. A fold, a part of fleet-state.ts.

import type { Event, EventOf, MachineId } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { toldBy } from '../history/told-by.ts'
import { placeOf } from './by-subject.ts'
import { isStarting } from './shown-units.ts'

type Up = EventOf<'unit.up'>

/** What systemd says of a unit whose process was killed. */
const KILLED = 'signal'

export class UnitProcesses {
  readonly #idOf: (machine: MachineId) => MachineId | undefined
  /** By the id of the machine that they run on, and by the machine: two may have the same id. */
  readonly #running = new Map<MachineId | undefined, Map<MachineId, Map<string, Up>>>()
  /** Whether they answer, by the last that was seen of them. */
  readonly #answers = new WeakMap<Up, boolean>()
  /** Units that hold a claim. */
  readonly #claimed = new Set<string>()
  /** By unit and id, the machines on which it has run, or could not be started, since it was to be started there. */
  readonly #tried = new Map<string, Map<MachineId, Set<MachineId>>>()
  /** By unit and id, those whose first start since then is over. */
  readonly #startedOnce = new Set<string>()
  /** Units that a machine's fence killed, and that nobody has tried to start there since. */
  readonly #fenced = new Map<MachineId, Set<string>>()
  /** When each machine closed its fence last. */
  readonly #fencedAt = new Map<MachineId, number>()
  /** By unit and id, those that are active without a process. */
  readonly #withoutProcess = new Set<string>()
  /** By id, when each of those was ended last, as a fence would end it. */
  readonly #endedAt = new Map<MachineId, Map<string, number>>()
  /** Until when the target state of a unit was last another than launched; Infinity: it is so now. */
  readonly #recalledUntil = new Map<string, number>()
  /** By unit, the ids of the machines that stopped a process of it that was recalled, and have not tried to start it since. */
  readonly #stopped = new Map<string, Set<MachineId>>()
  /** By id, the machine that was registered under it last. What its twin goes through changes nothing. */
  readonly #joined = new Map<MachineId, MachineId>()

  /** @param idOf the id under which a machine's fleet registers */
  constructor(idOf: (machine: MachineId) => MachineId | undefined) {
    this.#idOf = idOf
  }

  /** False: the event changes nothing about processes. */
  see(event: Event): boolean {
    switch (event.kind) {
      case 'unit.up': {
        const id = this.#idOf(event.machine)
        const machines = this.#running.get(id) ?? new Map<MachineId, Map<string, Up>>()
        const here = machines.get(event.machine) ?? new Map<string, Up>()
        this.#running.set(id, machines.set(event.machine, here.set(event.process, event)))
        this.#hasTried(event.unit, event.machine)
        return true
      }
      case 'unit.answers':
      case 'unit.silent': {
        const up = this.#running.get(this.#idOf(event.machine))?.get(event.machine)?.get(event.process)
        if (up) this.#answers.set(up, event.kind === 'unit.answers')
        return up !== undefined
      }
      case 'unit.down':
        return this.#running.get(this.#idOf(event.machine))?.get(event.machine)?.delete(event.process) === true
      case 'machine.off': {
        const id = this.#idOf(event.machine)
        if (id !== undefined) for (const ids of this.#tried.values()) ids.get(id)?.delete(event.machine)
        if (id !== undefined && this.#has(id, event.machine)) {
          for (const ids of this.#stopped.values()) ids.delete(id)
          this.#fenced.delete(id)
        }
        return this.#running.get(id)?.delete(event.machine) === true
      }
      case 'fleet.fenced': {
        if (!this.#has(event.machine, toldBy(event))) return false
        const earlier = this.#fenced.get(event.machine) ?? [] // a second fence finds them at rest, and names none of them
        this.#fenced.set(event.machine, new Set([...earlier, ...event.units, ...this.#justEnded(event)]))
        this.#fencedAt.set(event.machine, event.at)
        return true
      }
      case 'unit.claimed':
        // its start comes next, and what becomes of that plainly-wrong.ts judges
        return !event.unit.endsWith('.service') && this.#fenced.get(event.machine)?.delete(event.unit) === true
      case 'unit.failed':
        this.#hasTried(event.unit, event.machine, event.result === KILLED)
        return true
      case 'unit.state':
        this.#shown(event)
        return true
      default:
        return false
    }
  }

  /** By the store: the machine itself may hear of that only when its twin has the id. */
  registered(id: MachineId, machine: MachineId): void {
    this.#joined.set(id, machine)
  }

  /** Whether the id is this machine's, and not its twin's. */
  #has(id: MachineId, machine: MachineId): boolean {
    return (this.#joined.get(id) ?? machine) === machine
  }

  #shown(state: EventOf<'unit.state'>): void {
    const { unit, machine: id, load, active } = state
    this.#noteWithoutProcess(state)
    if (load === 'not-found') this.#tried.get(unit)?.get(id)?.delete(toldBy(state))
    else if (active === 'failed') this.#hasTried(unit, toldBy(state), true, id)
    else if (isStarting(state)) this.#fenced.get(id)?.delete(unit) // it is started again, come what may
    else if (active === 'deactivating' && this.#runsRecalled(id, unit)) {
      this.#stopped.set(unit, (this.#stopped.get(unit) ?? new Set()).add(id))
    }
    if (!this.hasRun(id, unit)) this.#startedOnce.delete(placeOf(state))
    else if (!isStarting(state)) this.#startedOnce.add(placeOf(state))
  }

  /** A fence has no process to kill of a timer, or of a service that has exited and stays active. It need not name them. */
  #noteWithoutProcess(state: EventOf<'unit.state'>): void {
    const { unit, machine: id, active, sub, at } = state
    const isService = unit.endsWith('.service')
    const wasActive = this.#withoutProcess.delete(placeOf(state))
    const isAtFence = at - (this.#fencedAt.get(id) ?? -Infinity) <= CLOCK_SLACK_MS
    if (active === 'active' && (sub === 'exited' || !isService)) {
      this.#withoutProcess.add(placeOf(state))
      this.#fenced.get(id)?.delete(unit)
      this.#endedAt.get(id)?.delete(unit)
    } else if (wasActive && (sub === 'stop-sigkill' || !isService)) {
      this.#endedAt.set(id, (this.#endedAt.get(id) ?? new Map<string, number>()).set(unit, at))
      if (isAtFence) this.#fenced.get(id)?.add(unit)
    }
  }

  /** The unit manager keeps the fence by itself, and may be quicker than the agent that tells of it. */
  #justEnded({ machine, at }: EventOf<'fleet.fenced'>): readonly string[] {
    return [...(this.#endedAt.get(machine) ?? [])].flatMap(([unit, ended]) =>
      at - ended <= CLOCK_SLACK_MS ? unit : [],
    )
  }

  /** The target state of a unit was written, or is gone with it. */
  targeted(event: EventOf<'store.put' | 'store.deleted'>, unit: string): void {
    if (event.kind !== 'store.put' || event.value !== 'launched') this.#recalledUntil.set(unit, Infinity)
    else if (this.#recalledUntil.get(unit) === Infinity) this.#recalledUntil.set(unit, event.at)
  }

  /** It may have been launched again since: a stop that waits for other units shows only when its turn has come. */
  #runsRecalled(id: MachineId, unit: string): boolean {
    const until = this.#recalledUntil.get(unit)
    if (until !== undefined) for (const up of this.on(id)) if (up.unit === unit && up.at < until) return true
    return false
  }

  /**
   * The claim of a unit was written or given back. One that is written again is the same one.
   * @returns the machines on which the unit has not run any more since they got the right to it
   */
  claimed({ kind }: EventOf<'store.put' | 'store.deleted'>, unit: string): Iterable<MachineId> {
    if (kind === 'store.deleted') {
      this.#claimed.delete(unit)
      return []
    }
    if (this.#claimed.has(unit)) return []
    this.#claimed.add(unit)
    const tried = this.#tried.get(unit)?.keys() ?? []
    this.#tried.delete(unit)
    return tried
  }

  /** The processes on the machine that has this id. Its twin has no session, and so leaves its global units as they are. */
  *on(id: MachineId): Generator<Up> {
    for (const [machine, processes] of this.#running.get(id) ?? []) {
      if (this.#has(id, machine)) yield* processes.values()
    }
  }

  runs(id: MachineId, unit: string): boolean {
    for (const up of this.on(id)) if (up.unit === unit) return true
    return false
  }

  /** Undefined: it does not run there, or nobody has seen whether it answers. */
  answers(id: MachineId, unit: string): boolean | undefined {
    for (const up of this.on(id)) if (up.unit === unit) return this.#answers.get(up)
    return undefined
  }

  /** Since it was loaded there, and since the machine got the right to run it. */
  hasRun(id: MachineId, unit: string): boolean {
    return (this.#tried.get(unit)?.get(id)?.size ?? 0) > 0
  }

  /** The same, and that start is over: a job has run to its end. */
  hasStartedOnce(id: MachineId, unit: string): boolean {
    return this.hasRun(id, unit) && this.#startedOnce.has(placeOf({ unit, machine: id }))
  }

  /** Whether the machine's fence killed it, and nobody has tried to start it there since. */
  isFenced(id: MachineId, unit: string): boolean {
    return this.#fenced.get(id)?.has(unit) === true
  }

  /** Whether an order ended its last run there. It is at rest then like one that has done its work, and has not done it. */
  wasStopped(id: MachineId, unit: string): boolean {
    return this.#stopped.get(unit)?.has(id) === true
  }

  /** @param mayBeFence it may have been the fence that ended it, and not a try to start it */
  #hasTried(unit: string, machine: MachineId, mayBeFence = false, id = this.#idOf(machine)): void {
    if (id === undefined) return
    const ids = this.#tried.get(unit) ?? new Map<MachineId, Set<MachineId>>()
    this.#tried.set(unit, ids.set(id, (ids.get(id) ?? new Set<MachineId>()).add(machine)))
    if (mayBeFence) return
    this.#fenced.get(id)?.delete(unit)
    this.#stopped.get(unit)?.delete(id)
  }
}
