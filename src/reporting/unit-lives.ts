// What became of each unit: which machine it was scheduled to, where copies of it ran, and what the engine said of it last.
// Read from what the store took and what the world saw; only the reasons are the engine's own.

import { JOBS, type JobPart, STATES } from '../fleet/registry/keys.ts'
import { parseKey } from '../fleet/registry/parse-key.ts'
import { RegistryReplay } from '../fleet/registry/replay.ts'
import type { Event, EventOf, MachineId } from '../history/event.ts'
import type { ENDED_WELL } from '../history/unit-ends.ts'
import { machineOf } from './sources.ts'
import { Homes } from './unit-homes.ts'
import { Silences } from './unit-silences.ts'

/** Times in milliseconds; without `to`: until the history ends. `index`: place of the event that began it. */
export interface Lasting {
  readonly from: number
  readonly to?: number
  readonly index: number
}

/** A main process of a unit; or the time for which it is active without one, as a timer, a mount, or a job that remains after its exit. */
export interface CopyRun extends Lasting {
  readonly unit: string
  readonly machine: MachineId
  /** How it ended. */
  readonly how?: string
}

/** While its manager said that it was on its way up or down. */
export interface Changing extends Lasting {
  readonly machine: MachineId
  readonly says: string
}

/** A machine that stands in one of a job's records: what it is scheduled to, or who has the claim. */
export interface Standing extends Lasting {
  readonly machine: MachineId
  readonly revision: number
  /** What ended it: its place in the history, and its revision. */
  readonly ended?: { readonly index: number; readonly revision: number }
}

export type EngineWord = EventOf<'unit.placed' | 'unit.displaced' | 'unit.unplaceable'>

export interface UnitLife {
  readonly name: string
  /** By the last file that it had. */
  readonly isGlobal: boolean
  readonly homes: Pick<Homes, 'stays' | 'atEnd'>
  readonly copies: readonly CopyRun[]
  readonly silences: Pick<Silences, 'without'>
  readonly changing: readonly Changing[]
  readonly scheduled: readonly Standing[]
  readonly claims: readonly Standing[]
  /** When its target state was launched. */
  readonly wanted: readonly (Lasting & { readonly revision: number })[]
  /** When its record was removed; undefined: it is there, or never was. */
  readonly destroyed: (Lasting & { readonly revision: number }) | undefined
  /** It is a job that has done its work since it was last started, and is not meant to go on. */
  readonly isDone: boolean
  /** Of a global unit: the machines that have it in the end, and on which it neither runs nor is done. */
  readonly missedOn: readonly MachineId[]
  /** What an agent could not do with it, the last time. */
  readonly trouble: { readonly word: EventOf<'unit.task-failed'>; readonly index: number } | undefined
  /** The engine's words, oldest first, with their places in the history. */
  readonly words: readonly { readonly word: EngineWord; readonly index: number }[]
  /** The last that each machine's manager said of it. */
  readonly states: ReadonlyMap<MachineId, EventOf<'unit.state'>>
}

/** By name, in the order of the names. */
export function unitLives(events: readonly Event[]): ReadonlyMap<string, UnitLife> {
  const lives = new Map<string, Life>()
  const lifeOf = (name: string): Life => lives.getOrInsertComputed(name, () => new Life(name))
  const files = new RegistryReplay()
  events.forEach((event, index) => {
    switch (event.kind) {
      case 'store.put':
      case 'store.deleted': {
        if (!event.key.startsWith(JOBS) && !event.key.startsWith(STATES)) return
        const subject = parseKey(event.key)
        if (subject?.kind === 'job' && subject.part === 'object' && event.kind === 'store.put') files.see(event)
        if (subject?.kind === 'job') lifeOf(subject.name).stored(subject.part, event, index)
        else if (subject?.kind === 'state') lives.get(subject.unit)?.published(subject.machine, event)
        return
      }
      case 'unit.up':
        return lifeOf(event.unit).up(event, index)
      case 'unit.down':
        return lifeOf(event.unit).down(event)
      case 'unit.state':
        return lifeOf(event.unit).shown(event, index)
      case 'unit.task-failed':
        lifeOf(event.unit).trouble = { word: event, index }
        return
      case 'unit.placed':
      case 'unit.displaced':
      case 'unit.unplaceable':
        lifeOf(event.unit).words.push({ word: event, index })
        return
      case 'machine.off':
        for (const life of lives.values()) life.off(event.machine, event.at)
        return
      default:
        return
    }
  })
  for (const [name, { unit }] of files.snapshot.jobs) lifeOf(name).isGlobal = unit?.requirements.global === true
  return new Map([...lives].sort(([a], [b]) => (a < b ? -1 : 1)))
}

type Open<T extends Lasting> = T & { to?: number; how?: string; ended?: Standing['ended'] }

class Life implements UnitLife {
  readonly name: string
  isGlobal = false
  readonly homes = new Homes()
  readonly copies: Open<CopyRun>[] = []
  readonly silences = new Silences()
  readonly changing: Open<Changing>[] = []
  readonly scheduled: Open<Standing>[] = []
  readonly claims: Open<Standing>[] = []
  readonly wanted: Open<UnitLife['wanted'][number]>[] = []
  destroyed: UnitLife['destroyed']
  #hasEndedWell = false
  trouble: UnitLife['trouble']
  readonly words: { readonly word: EngineWord; readonly index: number }[] = []
  readonly states = new Map<MachineId, EventOf<'unit.state'>>()
  readonly #running = new Map<string, Open<CopyRun>>()
  /** By machine: its latest copy, until the manager shows that the unit is down. */
  readonly #latest = new Map<MachineId, Open<CopyRun>>()
  /** Where its start has ended well, and only its `ExecStop=` may be left to run. */
  readonly #worked = new Set<MachineId>()
  readonly #doneOn = new Set<MachineId>()
  readonly #moving = new Map<MachineId, Open<Changing>>()
  /** By its id in the registry, the machine that has shown the unit last. */
  readonly #shownBy = new Map<MachineId, MachineId>()

  constructor(name: string) {
    this.name = name
  }

  get isDone(): boolean {
    return this.#hasEndedWell && this.missedOn.length === 0
  }

  get missedOn(): readonly MachineId[] {
    if (!this.isGlobal) return []
    const running = new Set(this.#running.values().map(({ machine }) => machine))
    return [...this.homes.atEnd.difference(running).difference(this.#doneOn)].sort()
  }

  stored(part: JobPart, event: EventOf<'store.put' | 'store.deleted'>, index: number): void {
    const { at, revision } = event
    const value = event.kind === 'store.put' ? event.value : undefined
    if (part === 'target' || part === 'job-state') {
      const standing = part === 'target' ? this.scheduled : this.claims
      if (value !== undefined && isOpen(standing) && standing.at(-1)?.machine === value) return
      close(standing, at, { index, revision })
      if (value !== undefined) standing.push({ machine: value, from: at, index, revision })
    } else if (part === 'target-state') {
      const launched = value === 'launched'
      if (launched === isOpen(this.wanted)) return
      this.#hasEndedWell = false
      this.#doneOn.clear()
      if (launched) this.wanted.push({ from: at, index, revision })
      else close(this.wanted, at)
    } else if (part === 'object') {
      this.destroyed = value === undefined ? { from: at, index, revision } : undefined
      if (value === undefined) close(this.wanted, at)
    }
  }

  published(id: MachineId, event: EventOf<'store.put' | 'store.deleted'>): void {
    this.silences.stored(this.#shownBy.get(id) ?? id, event)
  }

  up({ machine, process, at, unit }: EventOf<'unit.up'>, index: number): void {
    const copy: Open<CopyRun> = { unit, machine, from: at, index }
    this.copies.push(copy)
    this.#running.set(processKey(machine, process), copy)
    this.#latest.set(machine, copy)
    this.#hasEndedWell = false
    this.#doneOn.delete(machine)
  }

  down({ machine, process, at, how }: EventOf<'unit.down'>): void {
    this.#end(processKey(machine, process), at, how)
  }

  /** A machine that goes off ends all that runs on it. */
  off(machine: MachineId, at: number): void {
    for (const [key, copy] of this.#running) if (copy.machine === machine) this.#end(key, at, `${machine} went off`)
    this.silences.end(machine, at)
    this.homes.off(machine, at)
    this.#doneOn.delete(machine)
    this.states.delete(machine)
    this.#worked.delete(machine)
    this.#latest.delete(machine)
    this.#settle(machine, at)
  }

  shown(event: EventOf<'unit.state'>, index: number): void {
    const machine = machineOf(event.source)
    this.#shownBy.set(event.machine, machine)
    if (event.load === 'not-found') this.homes.unloaded(machine, event.at)
    else this.homes.loaded(machine, event.at)
    if (event.active === 'active' && (event.sub === 'exited' || !this.name.endsWith('.service')))
      this.#remain(machine, event.at, index)
    else this.#end(processKey(machine, NO_PROCESS), event.at, event.active)
    const wasStarting = this.states.get(machine)?.active === 'activating'
    if (
      wasStarting &&
      (event.active === 'inactive' || event.active === 'deactivating') &&
      this.#latest.get(machine)?.how === WELL
    )
      this.#worked.add(machine)
    if (event.active === 'inactive' || event.active === 'failed') {
      if (this.#worked.delete(machine) && event.active === 'inactive') {
        this.#hasEndedWell = true
        this.#doneOn.add(machine)
      }
      this.#latest.delete(machine)
    }
    this.states.set(machine, event)
    this.#settle(machine, event.at)
    if (!event.active.endsWith('ing')) return
    const span: Open<Changing> = { machine, from: event.at, index, says: `${event.active} (${event.sub})` }
    this.changing.push(span)
    this.#moving.set(machine, span)
  }

  /** It is active without a process. Where one did its work, that copy goes on. */
  #remain(machine: MachineId, at: number, index: number): void {
    const copy = this.#latest.get(machine) ?? { unit: this.name, machine, from: at, index }
    if (!this.#latest.has(machine)) this.copies.push(copy)
    for (const [key, other] of this.#running) if (other === copy) this.#running.delete(key)
    delete copy.to
    delete copy.how
    this.#latest.set(machine, copy)
    this.#running.set(processKey(machine, NO_PROCESS), copy)
  }

  #settle(machine: MachineId, at: number): void {
    const span = this.#moving.get(machine)
    if (span) span.to = Math.max(at, span.from)
    this.#moving.delete(machine)
  }

  #end(key: string, at: number, how: string): void {
    const copy = this.#running.get(key)
    if (!copy) return
    copy.to = Math.max(at, copy.from)
    copy.how = how
    this.#running.delete(key)
  }
}

const NO_PROCESS = ''
const WELL: typeof ENDED_WELL = 'exited with 0'

const processKey = (machine: MachineId, process: string): string => JSON.stringify([machine, process])

const isOpen = (spans: readonly Lasting[]): boolean => {
  const last = spans.at(-1)
  return last !== undefined && last.to === undefined
}

function close(spans: Open<Lasting>[], at: number, ended?: Standing['ended']): void {
  const last = spans.at(-1)
  if (!last || last.to !== undefined) return
  last.to = Math.max(at, last.from)
  if (ended) last.ended = ended
}
