// The JSON body of an operator's request, read field by field.

import { type Architecture, architectureNamed, USUAL } from '../architecture.ts'
import { closestName } from '../../runtime/meant.ts'
import type { Json } from '../../runtime/wire.ts'
import { type Policy, policyProblem, SEEDED_POLICY } from '../rollout/policy.ts'
import { isName } from './keys.ts'

/** A field of the body is missing or of the wrong type. Whoever sent it has to mend it. */
export class BodyInvalid extends Error {
  readonly code = 'BODY_INVALID'
}

export class Body {
  readonly #fields: Readonly<Record<string, unknown>>
  /** The names that were asked for, whether it has them or not. */
  readonly #known = new Set<string>()
  readonly #inner: Body[] = []

  constructor(body: Json) {
    const isObject = typeof body === 'object' && body !== null && !Array.isArray(body)
    if (!isObject) throw new BodyInvalid('The body must be a JSON object.')
    this.#fields = body as Readonly<Record<string, unknown>>
  }

  text(field: string): string {
    const value = this.#own(field)
    if (typeof value !== 'string') throw new BodyInvalid(`The field '${field}' must be a text.`)
    return value
  }

  /** A text that can be part of a key. */
  name(field: string): string {
    const value = this.text(field)
    if (!isName(value)) throw new BodyInvalid(`The field '${field}' must be a text of 1 to 200 characters.`)
    return value
  }

  /** Undefined where the body does not have the field, or has null. */
  maybe<T>(field: string, read: () => T): T | undefined {
    return (this.#own(field) ?? undefined) === undefined ? undefined : read()
  }

  maybeText(field: string): string | undefined {
    return this.maybe(field, () => this.text(field))
  }

  /** Of which architecture it speaks, in the field `arch`. */
  architecture(): Architecture {
    const name = this.maybeText('arch')
    const architecture = name === undefined ? USUAL : architectureNamed(name)
    if (architecture) return architecture
    throw new BodyInvalid("The field 'arch' must be amd64, arm64 or x86.")
  }

  objects(field: string): readonly Body[] {
    const value = this.#own(field)
    if (!Array.isArray(value)) throw new BodyInvalid(`The field '${field}' must be a list of objects.`)
    const bodies = value.map((each) => new Body(each as Json))
    this.#inner.push(...bodies)
    return bodies
  }

  texts(field: string): readonly string[] {
    const value = this.#own(field)
    if (Array.isArray(value) && value.every((each) => typeof each === 'string')) return value
    throw new BodyInvalid(`The field '${field}' must be a list of texts.`)
  }

  number(field: string): number {
    const value = this.#own(field)
    if (typeof value !== 'number') throw new BodyInvalid(`The field '${field}' must be a number.`)
    return value
  }

  /** Some fields of a policy, in the field `policy`. */
  policy(): Partial<Policy> {
    const value = this.#own('policy')
    if (typeof value !== 'object' || value === null || Array.isArray(value)) {
      throw new BodyInvalid("The field 'policy' must be an object.")
    }
    // Whether office hours have a time zone is judged later, with the fields that the group has already.
    const { officeHours } = value as Partial<Policy>
    const judged = officeHours === true ? { ...value, officeHours: false } : value
    const problem = policyProblem({ ...SEEDED_POLICY, ...judged })
    if (problem !== undefined) throw new BodyInvalid(`The field 'policy' is wrong: ${problem}.`)
    return value
  }

  /**
   * The fields that nobody has asked for. Clients may send more than is read here, so they are no error.
   * @throws BodyInvalid where one is likely meant for a field that is missing: the request would do something else
   */
  unread(): readonly string[] {
    const others = Object.keys(this.#fields).filter((field) => !this.#known.has(field))
    const missing = [...this.#known].filter((field) => !Object.hasOwn(this.#fields, field))
    for (const field of others) {
      const meant =
        field.toLowerCase() === 'architecture' ? missing.find((each) => each === 'arch') : closestName(field, missing)
      if (meant !== undefined) throw new BodyInvalid(`There is no field '${field}': did you mean '${meant}'?`)
    }
    return [...new Set([...others, ...this.#inner.flatMap((body) => body.unread())])]
  }

  #own(field: string): unknown {
    this.#known.add(field)
    return Object.hasOwn(this.#fields, field) ? this.#fields[field] : undefined
  }
}
