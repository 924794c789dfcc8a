// A unit that runs nothing: a target, a socket, a mount. It is active once it was started.

import { now, type Program } from '../../../runtime/operation.ts'
import type { Definition } from '../read/definition.ts'
import type { RunContext, UnitRun } from './unit-run.ts'

export type PlainDefinition = Extract<Definition, { readonly kind: 'plain' }>

export class PlainUnit implements UnitRun {
  active: 'active' | 'inactive' = 'inactive'
  readonly alive = false
  readonly starting = false
  readonly answers = undefined
  readonly #around: RunContext<PlainDefinition>

  constructor(around: RunContext<PlainDefinition>) {
    this.#around = around
  }

  get sub(): string {
    return this.atRest ? 'dead' : this.#around.definition().sub
  }

  get atRest(): boolean {
    return this.active === 'inactive'
  }

  *start(): Program<void> {
    if (this.atRest) yield* this.#enter('active')
  }

  *stop(): Program<void> {
    if (this.atRest) return
    yield* this.#enter('inactive')
    yield* this.#around.rested()
  }

  *reconsider(): Program<void> {
    if ((yield* now()) >= this.#around.allowedUntil()) yield* this.stop()
  }

  *retire(): Program<void> {}
  *run(): Program<void> {}

  *#enter(active: 'active' | 'inactive'): Program<void> {
    this.active = active
    yield* this.#around.changed()
  }
}
