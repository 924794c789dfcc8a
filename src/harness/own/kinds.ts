// Kinds of step of one's own, held to what their types say wherever schedules are drawn, read, shrunk and put into words. There is no
// run yet that could be a harness fault: a slip ends the command or the test, and names the kind and its field.

import fc from 'fast-check'
import type { z } from 'zod'
import type { Setting } from '../../machine/setting.ts'
import type { Topology } from '../../machine/topology.ts'
import { fieldOf, fields, is, listOf, optional, returnedWrong, type Shape, TEXT } from '../../runtime/shapes.ts'
import { kinds, namedBy } from '../../schedule/kinds.ts'
import { addKinds, type OwnAction, type OwnFault, type OwnKinds } from '../../schedule/own-kinds.ts'
import { type Operation, type Step, stepProblems } from '../../schedule/schedule.ts'
import { wrongField } from '../../schedule/wrong-field.ts'
import { threw } from './failures.ts'

/** Makes what is thrown at a slip. */
type Refusal = (why: string, options?: ErrorOptions) => Error

/**
 * From here on this process knows them.
 * @throws RangeError where one lacks a field, or its name is taken
 */
export function addOwnKinds(own: OwnKinds, refusal: Refusal = (why, options) => new TypeError(why, options)): void {
  addKinds(own, (kind, sort) => new Checks(kind, sort, refusal).kind())
}

const ARBITRARY = is(
  'an arbitrary of fast-check, such as fc.record({ … }), or undefined',
  (value) => !value || typeof fieldOf(value, 'generate') === 'function',
)
const WHY_NOT = is('a text that says why, or undefined', (value) => value === undefined || typeof value === 'string')
const KIND = is('a kind of step', (name) => Object.hasOwn(kinds, String(name)))

/** What those return that a kind need not have, and that are only passed on. */
const RETURNS: Readonly<Record<string, Shape>> = {
  canMoveTo: () => undefined,
  simpler: optional(listOf(fields({ do: KIND }))),
  targets: listOf(TEXT),
  cutsOff: optional(TEXT),
  aftermath: (value) => (value ? fields({ machine: TEXT, will: TEXT })(value) : undefined),
}

/** Of one kind. */
class Checks {
  readonly #own: OwnFault | OwnAction
  readonly #whose: string
  readonly #refusal: Refusal
  readonly #schema: z.ZodType

  constructor(own: OwnFault | OwnAction, sort: string, refusal: Refusal) {
    this.#own = own
    this.#whose = `the ${sort} ${own.do}`
    this.#refusal = refusal
    this.#schema = fieldOf(own, 'schema') as z.ZodType // addKinds has seen to that
  }

  /** The same kind, whose functions are checked. */
  kind(): object {
    const passedOn = Object.entries(RETURNS)
      .filter(([field]) => fieldOf(this.#own, field) !== undefined)
      .map(([field, shape]) => [field, (...given: unknown[]) => this.#ask(field, shape, given)] as const)
    const checked = {
      ...Object.fromEntries(passedOn),
      words: (step: Operation) => this.#ask('words', TEXT, [step]),
      notApplicable: (step: Operation, topology: Topology) => this.#notApplicable(step, topology),
      arbitrary: (setting: Setting, ...more: unknown[]) => this.#arbitrary(setting, more),
      apply: (...given: unknown[]) => this.#call('apply', given), // steps.ts checks it, within the trial
    }
    return Object.setPrototypeOf(checked, this.#own) as object
  }

  /** Asked of each step that is read, drawn or changed, before it is played. */
  #notApplicable(step: Operation, topology: Topology): unknown {
    const isThere = (id: string): boolean => topology.machines.some((machine) => machine.id === id)
    if (!namedBy(atOnce(step)).every(isThere)) return undefined // that is told, and a kind may rely on its machines
    // shrinking shortens a fault, and knows nothing of the least that its schema allows
    const lost = this.#notReadBack(step)
    if (lost !== undefined)
      return `the schema of ${this.#whose} must read its own result as the same again, since a run is kept with that: ${lost}`
    const why = fieldOf(this.#own, 'notApplicable') ? this.#ask('notApplicable', WHY_NOT, [step, topology]) : undefined
    if (why === undefined) this.#ask('words', TEXT, [step]) // now, while nothing has been started
    return why
  }

  /** A schema may fill in or tidy up once; one that goes on changing a step would have a replay play another. */
  #notReadBack(step: object): string | undefined {
    try {
      const stored = asStored(step)
      const read = this.#schema.safeParse(JSON.parse(stored))
      if (!read.success) return this.#unfit(step)
      const once = asStored(read.data)
      if (once === stored) return undefined
      const again = this.#schema.safeParse(JSON.parse(once))
      return again.success && asStored(again.data) === once ? undefined : `${stored} becomes ${once}`
    } catch (error) {
      return `it ${threw(error)}`
    }
  }

  /** What its schema says against the step, as a file would hold it. */
  #unfit(step: object): string | undefined {
    const stored: unknown = JSON.parse(asStored(step))
    const { error } = this.#schema.safeParse(stored)
    const wrong = error && wrongField(this.#schema, stored, error)
    return wrong && [...(wrong.path.length > 0 ? [wrong.path.map(String).join('.')] : []), wrong.message].join(': ')
  }

  #arbitrary(setting: Setting, more: readonly unknown[]): fc.Arbitrary<unknown> | undefined {
    const own = this.#ask('arbitrary', ARBITRARY, [setting, ...more]) as fc.Arbitrary<unknown> | undefined
    if (!own) return undefined
    return new Checked(own, (draw) => {
      const drawn = this.#tried('arbitrary', draw)
      this.#refuseDrawn(drawn.value, setting.topology)
      return drawn
    })
  }

  /** A find with such a step would be written, and could never be read. */
  #refuseDrawn(drawn: unknown, topology: Topology): void {
    const name = fieldOf(drawn, 'do')
    if (name !== this.#own.do) {
      const has = name === undefined ? 'no do' : `the do ${JSON.stringify(name)}`
      throw this.#slip('arbitrary', `what it draws has ${has}, expected "${this.#own.do}"`)
    }
    const step = drawn as Operation
    const why = this.#tried('arbitrary', () => this.#unfit(step)) ?? stepProblems(atOnce(step), topology)[0]
    if (why === undefined) return
    throw this.#slip('arbitrary', `it drew ${JSON.stringify(step)}, which no schedule can hold: ${why}`)
  }

  #ask(field: string, shape: Shape, given: readonly unknown[]): unknown {
    const answer = this.#tried(field, () => this.#call(field, given))
    const found = shape(answer)
    if (found) throw this.#slip(field, returnedWrong('what it returns', found))
    return answer
  }

  #call(field: string, given: readonly unknown[]): unknown {
    return Reflect.apply(fieldOf(this.#own, field) as () => unknown, this.#own, given)
  }

  #tried<T>(field: string, attempt: () => T): T {
    try {
      return attempt()
    } catch (cause) {
      throw this.#slip(field, `it ${threw(cause)}`, { cause })
    }
  }

  #slip(field: string, how: string, options?: ErrorOptions): Error {
    const error = this.#refusal(`${field} of ${this.#whose}: ${how}`, options)
    error.stack = `${error.name}: ${error.message}` // the lines would be ours
    return error
  }
}

const atOnce = (step: Operation): Step => ({ ...step, when: { at: 0 } })

const asStored = (step: unknown): string => JSON.stringify({ ...(step as object), when: undefined })

type Around = (draw: () => fc.Value<unknown>) => fc.Value<unknown>

/** Draws the same as the one that it is given. `map` would not hear of what that one throws. */
class Checked extends fc.Arbitrary<unknown> {
  readonly #own: fc.Arbitrary<unknown>
  readonly #around: Around

  constructor(own: fc.Arbitrary<unknown>, around: Around) {
    super()
    this.#own = own
    this.#around = around
  }

  override generate(random: fc.Random, biasFactor: number | undefined): fc.Value<unknown> {
    return this.#around(() => this.#own.generate(random, biasFactor))
  }

  override canShrinkWithoutContext(value: unknown): value is unknown {
    return this.#own.canShrinkWithoutContext(value)
  }

  override shrink(value: unknown, context: unknown): fc.Stream<fc.Value<unknown>> {
    return this.#own.shrink(value, context)
  }
}
