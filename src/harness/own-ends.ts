// A program that is going to end by itself looks like one that runs for ever, and the cluster as if it were at rest. Where the schedule
// says that one ends, the run has to see that, or else it would tell of a unit that "ran all the time".

import type { Unit } from '../fleet/unit.ts'
import type { Event, EventOf } from '../history/event.ts'
import { processOf } from '../invariants/fleet/copies.ts'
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

/** So late a program is taken not to end after all. On a busy host it begins seconds after its process or its container. */
const OVERDUE_MS = 10_000

export class OwnEnds {
  readonly #apps: AppSpecs
  /** By hash. */
  readonly #files = new Map<string, Unit>()
  /** By unit: the hash of the file that it was last seen with. */
  readonly #hashes = new Map<string, string>()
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
        return this.#stillStarts(event)
      case 'unit.state':
      case 'unit.container-up':
      case 'unit.answers':
        return this.#stillStarts(event)
      case 'unit.down':
      case 'unit.detached-ended':
        this.#running.delete(nameOf(event))
        break
      case 'machine.off':
        for (const [name, { machine }] of this.#running) if (machine === event.machine) this.#running.delete(name)
        break
      case 'step.mended':
        this.#mendedAt = event.at
        break
      default:
    }
  }

  /**
   * Waits for the copies that run now and may end by then. Not for those that follow them, or a unit that is always started again would
   * keep every run going.
   * @returns until when those of them that still run are waited for; 0: none does
   */
  awaited(by: number): () => number {
    const awaited = [...this.#running].map(([name, copy]) => ({ name, copy, until: this.#overdueAt(copy, by) }))
    return () =>
      awaited.reduce(
        (last, { name, copy, until }) => (this.#running.get(name) === copy ? Math.max(last, until) : last),
        0,
      )
  }

  #overdueAt(copy: Copy, by: number): number {
    const hash = copy.kind === 'unit.up' ? copy.hash : this.#hashes.get(copy.unit)
    const endsMs = knownEndsMs(copy.unit, this.#files.get(hash ?? ''), this.#apps).filter((ms) => copy.at + ms <= by)
    const since = Math.max(this.#startedAt.get(copy.unit) ?? 0, this.#mendedAt)
    return endsMs.reduce((last, ms) => Math.max(last, since + ms + OVERDUE_MS), 0)
  }

  #stillStarts(event: { readonly unit: string; readonly at: number; readonly hash?: string }): void {
    this.#startedAt.set(event.unit, event.at)
    if (event.hash !== undefined) this.#hashes.set(event.unit, event.hash)
  }
}
