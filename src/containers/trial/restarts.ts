// How often services have ended by themselves, and were started again by their restart policy.

import type { Subject } from './ports.ts'

/** By service; one to which it has not happened is not named. */
export type Restarted = Readonly<Record<string, number>>

export class Restarts {
  readonly #counts = new Map<string, number>()

  /** Undefined: there were none. */
  get all(): Restarted | undefined {
    return this.#counts.size === 0 ? undefined : Object.fromEntries(this.#counts)
  }

  add(service: string, times: number): void {
    if (times > 0) this.#counts.set(service, (this.#counts.get(service) ?? 0) + times)
  }

  /** The engine counts anew from each start by hand: so this is done once before each, and at the end. */
  async take(subject: Subject, service: string): Promise<void> {
    this.add(service, (await subject.restartsOf?.(service)) ?? 0)
  }
}
