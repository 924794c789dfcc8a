// Records the containers that units start without attaching to them. The engine tells of starts and ends, but not who has asked
// for a start: that is told from which units were at work just then, and what their files name.

import { nameInfo } from '../../../../fleet/unit-file/names.ts'
import type { UnitName } from '../../../../fleet/unit.ts'
import type { MachineId } from '../../../../history/event.ts'
import type { Properties } from './client.ts'
import type { ContainerEvent } from './engine.ts'
import type { Say } from './main-processes.ts'

/** The last start of a unit, by systemd's times: Unix time in milliseconds, and Infinity for what is still to come. */
interface Start {
  readonly text: string
  readonly began: number
  readonly done: number
  readonly mainBegan: number
  readonly mainEnded: number
}

interface Known {
  /** A client has attached to it since it last ran. */
  isAttached?: boolean
  /** It was signalled to end. */
  isAsked?: boolean
  /** The unit that has detached it. */
  unit?: UnitName | undefined
}

/** SIGHUP, SIGUSR1 and SIGUSR2, by which apps are told to reload. */
const RELOADS: ReadonlySet<string | undefined> = new Set(['1', '10', '12'])

export class DetachedContainers {
  readonly #machine: MachineId
  readonly #say: Say
  readonly #starts = new Map<UnitName, Start>()
  /** When the command of a forking service was last at work: systemd does not count it as a main process. */
  readonly #forks = new Map<UnitName, { readonly began: number; ended: number }>()
  readonly #known = new Map<string, Known>()

  constructor(machine: MachineId, say: Say) {
    this.#machine = machine
    this.#say = say
  }

  /**
   * @param text of its file
   * @param type its `Type=`
   */
  hearUnit(unit: UnitName, text: string, properties: Properties, type?: string): void {
    const time = (name: string): number => Number(properties[name] ?? 0) / 1_000
    if (type === 'forking' && 'SubState' in properties)
      this.#hearFork(unit, properties['SubState'], time('StateChangeTimestamp'))
    const { began = Infinity, done = Infinity, mainBegan = Infinity, mainEnded = 0 } = this.#starts.get(unit) ?? {}
    const start = { text, began, done, mainBegan, mainEnded }
    if (time('InactiveExitTimestamp') > 0) {
      start.began = time('InactiveExitTimestamp')
      const isOver = properties['ActiveState'] !== 'activating'
      const ends = [time('ActiveEnterTimestamp'), time('InactiveEnterTimestamp')].filter((at) => at >= start.began)
      start.done = isOver ? Math.min(...ends) : Infinity
    }
    if (time('ExecMainStartTimestamp') > 0) {
      const exit = time('ExecMainExitTimestamp')
      start.mainBegan = time('ExecMainStartTimestamp')
      start.mainEnded = exit >= start.mainBegan ? exit : Infinity
    }
    this.#starts.set(unit, start)
  }

  hearEngine({ action, id, at, attributes }: ContainerEvent): void {
    const { name: container = id, image = '', signal, exitCode } = attributes
    const known = this.#known.getOrInsertComputed(id, () => ({}))
    const machine = this.#machine
    switch (action) {
      case 'attach':
        known.isAttached = true
        return
      case 'kill':
        known.isAsked ||= !RELOADS.has(signal)
        return
      case 'start':
        known.isAsked = false
        // its restart policy starts it while no unit is at work
        known.unit = known.isAttached ? undefined : (known.unit ?? this.#whoStarted(container, image, at))
        if (known.unit !== undefined) this.#say({ kind: 'unit.detached', machine, unit: known.unit, container }, at)
        return
      case 'die':
        known.isAttached = false
        if (known.unit === undefined || known.isAsked) return
        return this.#say(
          { kind: 'unit.detached-ended', machine, unit: known.unit, container, code: Number(exitCode) },
          at,
        )
      case 'destroy':
        this.#known.delete(id)
    }
  }

  /** The ids of those that a unit has detached, whether they still run or not. */
  of(unit: UnitName): readonly string[] {
    return [...this.#known].flatMap(([id, known]) => (known.unit === unit ? [id] : []))
  }

  /** The unit that has detached this container, if its main process was at work at that time. */
  mainAt(id: string, at: number): UnitName | undefined {
    const unit = this.#known.get(id)?.unit
    if (unit === undefined) return undefined
    const [start, fork] = [this.#starts.get(unit), this.#forks.get(unit)]
    const isMain =
      (start && start.mainBegan <= at && at <= start.mainEnded) || (fork && fork.began <= at && at <= fork.ended)
    return isMain ? unit : undefined
  }

  #hearFork(unit: UnitName, sub: unknown, at: number): void {
    const fork = this.#forks.get(unit)
    if (sub === 'start') this.#forks.set(unit, { began: at, ended: Infinity })
    else if (fork) fork.ended = Math.min(fork.ended, at)
  }

  /** Undefined: that cannot be told, and no unit is to be blamed for another's container. */
  #whoStarted(container: string, image: string, at: number): UnitName | undefined {
    const atWork = [...this.#starts].filter(
      ([, start]) => start.began <= at && at <= Math.max(start.done, start.mainEnded),
    )
    const naming = atWork.filter(([, { text }]) => names(text, container) || names(text, image))
    const likely = naming.length > 0 ? naming : atWork.filter(([, { done }]) => at <= done)
    const [only, other] =
      likely.length > 1 ? likely.filter(([unit, { text }]) => isNamedAfter(unit, text, container)) : likely
    return other === undefined ? only?.[0] : undefined
  }
}

const names = (text: string, word: string): boolean => text.split(/[\s="';]+/).includes(word)

/** Units of one image differ by their containers' names, and the instances of a template by what they put into those. */
function isNamedAfter(unit: UnitName, text: string, container: string): boolean {
  const info = nameInfo(unit)
  const instance = info?.kind === 'instance' ? info.instance : undefined
  return names(text, container) || container.split(/[-_.]/).includes(instance ?? unit.replace(/\.\w+$/, ''))
}
