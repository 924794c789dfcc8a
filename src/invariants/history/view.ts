// A history read once for all judges: reboots as spans, the versions of each semaphore in revision order, who tried to
// change them. Start here to write an invariant.
//
// The store's events are ordered among each other by revision, and a machine's by its own sequence; between sources time
// alone orders, and only as well as the recorder's clocks do. So what hangs on the store's order is judged by revision.

import type { TargetState, Unit } from '../../fleet/unit.ts'
import type { Event, EventOf, MachineId, Phase } from '../../history/event.ts'
import { decode, FRESH, groupOfKey, ROOT, type Semaphore, SemaphoreCorrupt } from '../../locksmith/semaphore.ts'
import type { Setting } from '../../machine/setting.ts'
import { forTheSlowest } from '../../machine/tuning.ts'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import type { PlainConf } from '../rules/plain-conf.ts'
import { eventsAmong, type Indexed, indexed } from './kinds.ts'
import { memoised } from './memo.ts'
import { type LockState, theirStates } from './their-lock.ts'
import { countWhere, Timeline } from './timeline.ts'

/** A voluntary reboot: from the machine's decision to the next boot of it that was marked good. */
export interface Reboot {
  readonly machine: MachineId
  readonly group: string
  readonly started: EventOf<'reboot.started'>
  readonly ended: EventOf<'boot.good'> | undefined
}

export type Write = EventOf<'store.put'> | EventOf<'store.deleted'>

/** One change of a group's lock, mostly a write of its semaphore. */
export interface Version extends LockState {
  /** What it replaced. */
  readonly previous: Semaphore | undefined
  readonly previousRevision: number
  /** The machines that it newly lists, and those that it lists no longer. */
  readonly added: readonly MachineId[]
  readonly removed: readonly MachineId[]
}

export interface Attempt {
  readonly begun: EventOf<'lock.attempt'>
  /** Absent: it was cut short. */
  readonly ended: EventOf<'lock.attempt-ended'> | undefined
}

/** What an operator asks of the catalogue of releases. */
export interface AskedOfReleases {
  /** What it speaks of: only a later request about one of the same things may undo it. */
  readonly about: readonly string[]
  /** Whether the catalogue is as was asked. */
  readonly isDone: (catalogue: Catalogue) => boolean
  /** Whether there is nothing in the catalogue for which it may be refused. */
  readonly isInOrder: (catalogue: Catalogue) => boolean
}

/** What an operator asks of the reboot lock of a group. */
export interface AskedOfLock {
  readonly group: string
  /** The group is that of this machine when the run began. Absent: it was named. */
  readonly machine?: MachineId
  readonly isDone: (semaphore: Semaphore) => boolean
}

/** What an operator configures a machine with. */
export interface GivenConf {
  readonly machine: MachineId
  /** Undefined: it takes more than a plain reading. */
  readonly conf: PlainConf | undefined
}

export interface BroughtFile {
  readonly unit: string
  /** Its text, as it was brought. */
  readonly file: string
  /** As it is once it is stored; undefined: nobody can read it. */
  readonly read: () => Unit | undefined
}

export interface WantedState {
  readonly unit: string
  readonly state: TargetState | 'destroyed'
}

/** One key of a machine's metadata. Null: it is taken away. */
export interface SetKey {
  readonly machine: MachineId
  readonly key: string
  readonly value: string | null
}

/** One of fleet's lists, as fleetctl calls them. */
export type ListOf = 'units' | 'unit-files' | 'machines'

export interface Listed {
  readonly what: ListOf
  /** By what each is about. */
  readonly rows: ReadonlyMap<string, string>
  /** No page follows. */
  readonly isWhole: boolean
}

/** What whoever wrote the schedule said of its units and releases. */
export interface Expected {
  /** The unit that a step is to start, by the step's number. */
  readonly starts: ReadonlyMap<number, string>
  /** Units that need not run. */
  readonly notRunning: ReadonlySet<string>
  /** Releases whose payload is what they declare: whoever refuses it got it altered. */
  readonly sound: ReadonlySet<string>
  /** Releases that nobody whom machines trust has signed. */
  readonly untrusted: ReadonlySet<string>
  /** The machine that is asked for a change of a unit or for a list, by the step's number. */
  readonly asked: ReadonlyMap<number, MachineId>
  /** What a step asks a unit to become, by the step's number. */
  readonly states: ReadonlyMap<number, WantedState>
  /** The units whose files operators bring, by the step's number. */
  readonly files: ReadonlyMap<number, BroughtFile>
  /** The metadata that operators set, by the step's number. */
  readonly metadata: ReadonlyMap<number, SetKey>
  /** Reads the answer to a step that asks for a list, by the step's number. Undefined: that is no such list. */
  readonly lists: ReadonlyMap<number, (detail: string) => Listed | undefined>
  /** What operators ask of the update server, by the step's number. */
  readonly releases: ReadonlyMap<number, AskedOfReleases>
  /** What operators ask of reboot locks, by the step's number. */
  readonly locks: ReadonlyMap<number, AskedOfLock>
  /** The server that a step makes stand still, by the step's number. Of machines the world tells that. */
  readonly hungServers: ReadonlyMap<number, MachineId>
  /** How long after the end of a fault calls may arrive that it has held up, by the step's number. In milliseconds. */
  readonly lingersMs: ReadonlyMap<number, number>
  /** What operators configure machines with, by the step's number. Undefined: nobody knows. */
  readonly configures: ReadonlyMap<number, GivenConf> | undefined
}

const NOTHING_EXPECTED: Expected = {
  starts: new Map(),
  notRunning: new Set(),
  sound: new Set(),
  untrusted: new Set(),
  asked: new Map(),
  states: new Map(),
  files: new Map(),
  metadata: new Map(),
  lists: new Map(),
  releases: new Map(),
  locks: new Map(),
  hungServers: new Map(),
  lingersMs: new Map(),
  configures: undefined,
}

export interface View extends Setting, Indexed {
  readonly expected: Expected
  /** What the store did, by revision. */
  readonly writes: readonly Write[]
  readonly reboots: readonly Reboot[]
  /** The versions of each group's semaphore, oldest first. */
  readonly versions: ReadonlyMap<string, readonly Version[]>
  readonly attempts: readonly Attempt[]
  /** When each phase began; absent: it was never reached. */
  readonly phases: ReadonlyMap<Phase, Event>
  /** The last event's time; 0 for an empty history. */
  readonly endedAt: number
  /** What was found out from it, by the function that did: see memo.ts. */
  readonly derived: Map<unknown, unknown>
}

export function viewOf(setting: Setting, events: readonly Event[], expected = NOTHING_EXPECTED): View {
  const history = indexed(events)
  const reader = new Reader()
  for (const event of eventsAmong(history, ...READ)) reader.read(event)
  const writes = eventsAmong(history, 'store.put', 'store.deleted').toSorted((a, b) => a.revision - b.revision)
  return {
    topology: setting.topology,
    tuning: forTheSlowest(setting).tuning,
    startsAt: setting.startsAt,
    expected,
    ...history,
    writes,
    reboots: reader.reboots,
    versions: versionsOf(statesOf(history, writes)),
    attempts: reader.attempts,
    phases: reader.phases,
    endedAt: events.at(-1)?.at ?? 0,
    derived: new Map(),
  }
}

type Mutable<T> = { -readonly [Name in keyof T]: T[Name] }

const READ = ['reboot.started', 'boot.good', 'lock.attempt', 'lock.attempt-ended', 'phase'] as const

class Reader {
  readonly reboots: Mutable<Reboot>[] = []
  readonly attempts: Mutable<Attempt>[] = []
  readonly phases = new Map<Phase, Event>()
  readonly #underWay = new Map<MachineId, Mutable<Reboot>[]>()
  readonly #open = new Map<string, Mutable<Attempt>>()

  read(event: EventOf<(typeof READ)[number]>): void {
    switch (event.kind) {
      case 'reboot.started': {
        const reboot = { machine: event.machine, group: event.group, started: event, ended: undefined }
        this.reboots.push(reboot)
        this.#underWay.set(event.machine, [...(this.#underWay.get(event.machine) ?? []), reboot])
        break
      }
      case 'boot.good': {
        for (const reboot of this.#underWay.get(event.machine) ?? []) reboot.ended = event
        this.#underWay.delete(event.machine)
        break
      }
      case 'lock.attempt': {
        const attempt = { begun: event, ended: undefined }
        this.attempts.push(attempt)
        this.#open.set(`${event.source}:${event.attempt}`, attempt)
        break
      }
      case 'lock.attempt-ended': {
        const attempt = this.#open.get(`${event.source}:${event.attempt}`)
        if (attempt) attempt.ended = event
        break
      }
      case 'phase':
        this.phases.set(event.phase, event)
        break
    }
  }
}

function versionsOf(states: readonly LockState[]): ReadonlyMap<string, readonly Version[]> {
  const versions = new Map<string, Version[]>()
  for (const state of states) {
    const { group, semaphore } = state
    const before = versions.get(group) ?? []
    const last = before.at(-1)
    const previous = last === undefined ? FRESH : last.semaphore
    const [held, holds] = [previous?.holders ?? [], semaphore?.holders ?? []]
    before.push({
      ...state,
      previous,
      previousRevision: last === undefined || last.event.kind === 'store.deleted' ? 0 : last.revision,
      added: holds.filter((machine) => !held.includes(machine)),
      removed: held.filter((machine) => !holds.includes(machine)),
    })
    versions.set(group, before)
  }
  return versions
}

/** Where somebody else's server serves a group, the document of ours says nothing of it. */
function statesOf(history: Indexed, writes: readonly Write[]): readonly LockState[] {
  const theirs = theirStates(history, writes)
  const groups = new Set(theirs.map(({ group }) => group))
  const ours = writes.flatMap((event): readonly LockState[] => {
    const group = event.key.startsWith(ROOT) ? groupOfKey(event.key) : undefined
    if (group === undefined || groups.has(group)) return []
    return [{ group, revision: event.revision, event, ...meaningOf(event) }]
  })
  return [...ours, ...theirs]
}

function meaningOf(event: Write): Pick<Version, 'semaphore' | 'corrupt'> {
  if (event.kind === 'store.deleted') return { semaphore: FRESH }
  try {
    return { semaphore: decode(event.value) }
  } catch (error) {
    if (error instanceof SemaphoreCorrupt) return { semaphore: undefined, corrupt: error.message }
    throw error
  }
}

/** The semaphore of a group as of a revision. */
export function semaphoreAt(view: View, group: string, revision: number): Version | undefined {
  const versions = view.versions.get(group) ?? []
  return versions[countWhere(versions, (version) => version.revision <= revision) - 1]
}

/**
 * The revision of the semaphore in which the machine held its slot when it began this reboot; null: it held none. With a
 * FleetLock server the machine does not know it: then it is that of the latest grant before the reboot. A later grant is for
 * another reboot, or for nobody: an operator may free the slot in mid-reboot, and an old request may still arrive.
 */
export function grantOf(view: View, { machine, group, started }: Reboot): number | null {
  if (started.strategy !== 'fleetlock') return started.revision
  return grants(view).get(slotOf(machine, group))?.lastUntil(started.at)?.revision ?? null
}

const slotOf = (machine: MachineId, group: string): string => `${machine} ${group}`

/** The versions that newly list a machine, by machine and group. */
const grants = memoised((view): ReadonlyMap<string, Timeline<Version>> => {
  const bySlot = new Map<string, Version[]>()
  for (const version of [...view.versions.values()].flat()) {
    for (const machine of version.added) {
      const slot = slotOf(machine, version.group)
      const known = bySlot.get(slot)
      if (known) known.push(version)
      else bySlot.set(slot, [version])
    }
  }
  return new Map([...bySlot].map(([slot, versions]) => [slot, new Timeline(versions, ({ event }) => event.at)]))
})
