// A history read once for all judges: reboots as spans, the versions of each semaphore in revision order, who tried to
// change them. Start here to write an invariant.
//
// The store's events are ordered among each other by revision, and a machine's by its own sequence; between sources time
// alone orders, and only as well as the recorder's clocks do. So what hangs on the store's order is judged by revision.

import type { Event, EventOf, MachineId, Phase } from '../../history/event.ts'
import { GoingDown } from '../../history/going-down.ts'
import { decode, FRESH, groupOfKey, ROOT, type Semaphore, SemaphoreCorrupt } from '../../locksmith/semaphore.ts'
import type { Setting } from '../../machine/setting.ts'
import { forTheSlowest } from '../../machine/tuning.ts'
import { type Expected, NOTHING_EXPECTED } from './expected.ts'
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

const READ = ['reboot.started', 'boot.started', 'boot.good', 'lock.attempt', 'lock.attempt-ended', 'phase'] as const

class Reader {
  readonly reboots: Mutable<Reboot>[] = []
  readonly attempts: Mutable<Attempt>[] = []
  readonly phases = new Map<Phase, Event>()
  readonly #underWay = new Map<MachineId, Mutable<Reboot>[]>()
  readonly #goingDown = new GoingDown()
  readonly #open = new Map<string, Mutable<Attempt>>()

  read(event: EventOf<(typeof READ)[number]>): void {
    this.#goingDown.see(event)
    switch (event.kind) {
      case 'reboot.started': {
        const reboot = { machine: event.machine, group: event.group, started: event, ended: undefined }
        this.reboots.push(reboot)
        this.#underWay.set(event.machine, [...(this.#underWay.get(event.machine) ?? []), reboot])
        break
      }
      case 'boot.started':
        break
      case 'boot.good': {
        if (this.#goingDown.has(event.machine)) break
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
