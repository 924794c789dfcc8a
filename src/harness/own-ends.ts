// A program that is going to end by itself looks like one that runs for ever, and the cluster as if it were at rest. Where the schedule
// says that one ends, the run has to see that once, or else it would tell of a unit that "ran all the time".

import { Settings } from '../fleet/manager/read/settings.ts'
import { kindOfUnit } from '../fleet/unit-file/names.ts'
import type { Event, EventOf } from '../history/event.ts'
import { behaviourOf } from '../machine/app.ts'
import { type AppSpecs, namesOfImage, specOf } from '../machine/app-spec.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { broughtFile } from './expected.ts'

/** A unit's main process, or a container that it has detached. */
type Copy = EventOf<'unit.up' | 'unit.detached'>

const nameOf = (event: Copy | EventOf<'unit.down' | 'unit.detached-ended'>): string =>
  event.kind === 'unit.up' || event.kind === 'unit.down' ? event.process : `container ${event.container}`

export class OwnEnds {
  readonly #apps: AppSpecs
  /** By unit or template: how long its program runs, by the file that it was given last. */
  readonly #runsMs = new Map<string, number | undefined>()
  /** The copies that run of units whose end has not been seen yet, and when each is to end. */
  readonly #due = new Map<Copy, number>()
  readonly #seen = new Set<string>()

  constructor({ steps, apps = {} }: Pick<Schedule, 'steps' | 'apps'>) {
    this.#apps = apps
    for (const step of steps) this.add(step)
  }

  add(step: Step): void {
    if (!('file' in step) || step.file === undefined) return
    this.#runsMs.set(step.unit, runsMs(step.unit, step.file, this.#apps))
  }

  see(event: Event): void {
    if (event.kind === 'unit.up' || event.kind === 'unit.detached') this.#began(event)
    if (event.kind !== 'unit.down' && event.kind !== 'unit.detached-ended' && event.kind !== 'machine.off') return
    for (const [copy, dueAt] of this.#due) {
      if (copy.machine !== event.machine || (event.kind !== 'machine.off' && nameOf(event) !== nameOf(copy))) continue
      this.#due.delete(copy)
      if (event.kind !== 'machine.off' && event.at >= dueAt) this.#seen.add(copy.unit)
    }
  }

  /** Whether a program still runs that is to end by then. */
  isAnyDueBy(at: number): boolean {
    return [...this.#due].some(([{ unit }, dueAt]) => dueAt <= at && !this.#seen.has(unit))
  }

  #began(copy: Copy): void {
    const { unit, at } = copy
    const ms =
      this.#runsMs.get(this.#runsMs.has(unit) ? unit : kindOfUnit(unit)) ?? specOf(this.#apps, unit, [])?.ends?.afterMs
    if (ms !== undefined && !this.#seen.has(unit)) this.#due.set(copy, at + ms)
  }
}

/** Undefined: nothing says that it ends. */
function runsMs(unit: string, file: string, apps: AppSpecs): number | undefined {
  const settings = new Settings(broughtFile(unit, file).read()?.options ?? [])
  const own = programMs(unit, settings.last('Service', ['ExecStart'], (command) => command) ?? '', apps)
  const limits = ['RuntimeMaxSec', 'WatchdogSec'].map((name) => settings.span('Service', name) || Infinity)
  const ms = Math.min(own ?? Infinity, ...limits)
  return ms === Infinity ? undefined : ms
}

/**
 * Any word of the command may be the program or its image, behind `docker run` or a shell: to
 * take a wrong one for it only makes the run longer.
 */
function programMs(unit: string, command: string, apps: AppSpecs): number | undefined {
  const words = command.split(/[\s"'\\]+/).filter((word) => word !== '')
  const known = words.map((_, index) => behaviourOf(words.slice(index))?.ends?.afterMs ?? 0)
  return known.find((ms) => ms > 0) ?? specOf(apps, unit, words.flatMap(namesOfImage))?.ends?.afterMs
}
