// The networks of an engine, or its volumes: which there are, and what `prune` goes by.

import type { Clock } from '../power-timers.ts'
import { isUnknown } from '../programs/unknown.ts'

export interface Made {
  readonly madeAt: number
  /** `key` or `key=value` */
  readonly labels: readonly string[]
}

/** Whether a container or a volume may be called so. */
export const isName = (name: string): boolean => /^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name) || isUnknown(name)

export const networkNotThere = (name: string): string => `network ${name} not found`

export class Named {
  /** Every engine has them, and keeps them. */
  readonly predefined: readonly string[]
  readonly isInUse: (name: string) => boolean
  readonly #clock: Clock
  readonly #made = new Map<string, Made>()

  constructor(clock: Clock, predefined: readonly string[], isInUse: (name: string) => boolean) {
    this.#clock = clock
    this.predefined = predefined
    this.isInUse = isInUse
  }

  get all(): readonly string[] {
    return [...this.predefined, ...this.#made.keys()]
  }

  has(name: string): boolean {
    return this.#made.has(name) || this.predefined.includes(name)
  }

  /** One that is there stays as it is. */
  add(name: string, labels: readonly string[] = []): void {
    this.#made.getOrInsert(name, { madeAt: this.#clock.now(), labels })
  }

  /** False: it was not there. */
  remove(name: string): boolean {
    return this.#made.delete(name)
  }

  prune(passes: (made: Made) => boolean): void {
    for (const [name, made] of this.#made) if (passes(made) && !this.isInUse(name)) this.#made.delete(name)
  }
}
