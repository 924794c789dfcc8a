// A program that is going to end by itself looks like one that runs for ever, and the cluster as if it were at rest. Where the schedule
// says that one ends, the run has to see that once, or else it would tell of a unit that "ran all the time".

import type { Unit } from '../fleet/unit.ts'
import type { Event, EventOf } from '../history/event.ts'
import { isOwnEnd, processOf } from '../invariants/fleet/copies.ts'
import type { AppSpecs } from '../machine/app-spec.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { broughtFile } from './expected.ts'
import { knownEndsMs } from './known-ends.ts'

/** A unit's main process, or a container that it has detached. */
type Copy = EventOf<'unit.up' | 'unit.detached'>
type End = EventOf<'unit.down' | 'unit.detached-ended'>

/** Nothing tells of a detached container that its unit has removed, but for another one that takes its name. */
const nameOf = (event: Copy | End): string =>
  event.kind === 'unit.up' || event.kind === 'unit.down'
    ? processOf(event)
    : `${event.machine} container ${event.container}`

const isDetachedBeside = (one: Copy, other: Copy): boolean =>
  [one, other].every(({ kind }) => kind === 'unit.detached') && one.unit === other.unit && one.machine === other.machine

/** So late a program is taken not to end after all. On a busy host it begins seconds after its process or its container. */
const OVERDUE_MS = 10_000

export class OwnEnds {
  readonly #apps: AppSpecs
  /** By hash. */
  readonly #files = new Map<string, Unit>()
  /** By unit: the hash of the file that it was last seen with. */
  readonly #hashes = new Map<string, string>()
  /** By unit and hash: how long it may run, where no copy has ended yet that ran so long. */
  readonly #unseenMs = new Map<string, readonly number[]>()
  readonly #running = new Map<string, Copy>()
  /** By unit: the last sign that it was still starting, as while its image is fetched. Its time may count only from then. */
  readonly #startedAt = new Map<string, number>()
  /** A program's time stands still while its machine hangs. */
  #mendedAt = 0

  constructor({ steps, apps = {} }: Pick<Schedule, 'steps' | 'apps'>) {
    this.#apps = apps
    for (const step of steps) this.add(step)
  }

  add(step: Step): void {
    const file = 'file' in step && step.file !== undefined ? broughtFile(step.unit, step.file).read() : undefined
    if (file) this.#files.set(file.hash, file)
  }

  see(event: Event): void {
    switch (event.kind) {
      case 'unit.up':
      case 'unit.detached':
        this.#running.set(nameOf(event), event)
        return this.#stirred(event)
      case 'unit.state':
      case 'unit.container-up':
      case 'unit.answers':
        return this.#stirred(event)
      case 'unit.down':
      case 'unit.detached-ended':
        return this.#ended(event)
      case 'machine.off':
        for (const [name, { machine }] of this.#running) if (machine === event.machine) this.#running.delete(name)
        break
      case 'step.mended':
        this.#mendedAt = event.at
        break
      default:
    }
  }

  /** Until when the programs are waited for that may end by then; 0: there is none. */
  awaitedUntil(by: number): number {
    let latest = 0
    for (const copy of this.#running.values()) {
      const since = Math.max(this.#startedAt.get(copy.unit) ?? 0, this.#mendedAt)
      for (const ms of this.#unseenOf(copy)) if (copy.at + ms <= by) latest = Math.max(latest, since + ms + OVERDUE_MS)
    }
    return latest
  }

  #stirred(event: { readonly unit: string; readonly at: number; readonly hash?: string }): void {
    this.#startedAt.set(event.unit, event.at)
    if (event.hash !== undefined) this.#hashes.set(event.unit, event.hash)
  }

  /** One that was stopped tells nothing of the ends that were still to come. */
  #ended(end: End): void {
    const copy = this.#running.get(nameOf(end))
    if (copy === undefined) return
    this.#running.delete(nameOf(end))
    if (this.#running.values().some((other) => isDetachedBeside(other, copy))) return // the unit is not seen to be down
    const before = this.#unseenOf(copy)
    const later = before.filter((ms) => copy.at + ms > end.at)
    const isKnownEnd = later.length < before.length && (end.kind !== 'unit.down' || isOwnEnd(end))
    this.#unseenMs.set(this.#keyOf(copy), isKnownEnd ? [] : later)
  }

  #unseenOf(copy: Copy): readonly number[] {
    const read = () => knownEndsMs(copy.unit, this.#files.get(this.#hashOf(copy)), this.#apps)
    return this.#unseenMs.getOrInsertComputed(this.#keyOf(copy), read)
  }

  #keyOf(copy: Copy): string {
    return `${copy.unit} ${this.#hashOf(copy)}`
  }

  #hashOf(copy: Copy): string {
    return copy.kind === 'unit.up' ? copy.hash : (this.#hashes.get(copy.unit) ?? '')
  }
}
