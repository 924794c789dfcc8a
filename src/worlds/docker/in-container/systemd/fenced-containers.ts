// Kills the container of a unit that is past its deadline. The engine carries a start through although its client is dead, so
// that may be a container which does not run yet.

import type { UnitName } from '../../../../fleet/unit.ts'
import type { Properties } from './client.ts'
import { type CommandLine, containerOf, startsContainer } from './container-of.ts'
import { allContainers, type ContainerEvent, killContainer } from './engine.ts'

interface Fenced {
  /** Unix time in milliseconds. */
  readonly at: number
  /** Of its container, once the engine has told it. */
  id?: string | undefined
}

export class FencedContainers {
  /** By unit, until it is started again. */
  readonly #fenced = new Map<UnitName, Fenced>()

  /**
   * @param commands of the unit's processes, which have just been killed
   * @param since when its main process started, Unix time in milliseconds
   * @throws when the engine does not answer
   */
  async fence(unit: UnitName, commands: readonly CommandLine[], since: number): Promise<void> {
    const starts = commands.filter(startsContainer)
    if (starts.length === 0) return
    const fenced: Fenced = { at: Date.now() }
    this.#fenced.set(unit, fenced)
    fenced.id = containerOf(starts, await allContainers(), since)?.id
    if (fenced.id !== undefined && this.#fenced.get(unit) === fenced) await killContainer(fenced.id)
  }

  /** A unit that is started again may want the same container. */
  hearUnit(unit: UnitName, properties: Properties): void {
    const startedAt = Number(properties['InactiveExitTimestamp'] ?? 0) / 1_000
    if (startedAt > (this.#fenced.get(unit)?.at ?? Infinity)) this.#fenced.delete(unit)
  }

  hearEngine({ action, id }: ContainerEvent): void {
    if (action !== 'start' || ![...this.#fenced.values()].some((fenced) => fenced.id === id)) return
    void killContainer(id).catch(() => {}) // the engine has ended
  }
}
