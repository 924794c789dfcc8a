// Promises and goals of one's own, held to what their types say: JavaScript has none, and many runners strip them unchecked. A judge
// that throws, or answers with something else than a verdict, has not seen its promise kept. As a test that throws it fails, and
// a hunt hands over the smallest schedule at which it does.

import { types } from 'node:util'
import { z } from 'zod'
import type { OwnPromises } from '../harness/judge.ts'
import { goals } from '../invariants/goals.ts'
import type { View } from '../invariants/history/view.ts'
import { invariants } from '../invariants/index.ts'
import { type Counted, type Invariant, violated } from '../invariants/invariant.ts'
import { suggestion } from '../runtime/meant.ts'
import { stackOf } from './exit.ts'

const VERDICT = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('holds'), judged: z.int().min(0) }),
  z.object({ kind: z.literal('undecided'), why: z.string() }),
  z.object({
    kind: z.literal('violated'),
    violation: z.object({ says: z.string(), at: z.number().default(0), events: z.array(z.string()).default([]) }),
  }),
])

/** @throws RangeError where one lacks a field, or its name is taken */
export function checkedPromises(own: OwnPromises): OwnPromises {
  refuse('invariants', own.invariants ?? [], ['promise', 'nature', 'cases', 'judge'], invariants)
  refuse('goals', own.goals ?? [], ['says', 'met'], goals)
  return {
    ...(own.invariants && { invariants: own.invariants.map(checkedPromise) }),
    ...(own.goals && { goals: own.goals }),
  }
}

/** A hunt for a promise that there is not would find nothing, whatever breaks. @returns undefined: there is one */
export function noSuchPromise(invariant: string | undefined, own: OwnPromises): string | undefined {
  const known = [...invariants, ...(own.invariants ?? [])].map(({ id }) => id)
  if (invariant === undefined || known.includes(invariant)) return undefined
  return `there is no invariant "${invariant}"${suggestion(invariant, known) || `, expected one of ${known.join(', ')}`}`
}

function refuse(
  list: string,
  given: unknown,
  fields: readonly string[],
  taken: readonly { readonly id: string }[],
): void {
  if (!Array.isArray(given)) throw new RangeError(`${list} is no list, expected [ … ]`)
  const ids = new Set<unknown>(taken.map(({ id }) => id))
  for (const [index, one] of (given as readonly unknown[]).entries()) {
    const valueOf = (field: string): unknown => Reflect.get(Object(one), field)
    const missing = ['id', ...fields].find((field) => valueOf(field) === undefined)
    if (missing !== undefined) throw new RangeError(`${list}[${index}] has no ${missing}`)
    const waits = fields.find((field) => types.isAsyncFunction(valueOf(field)))
    if (waits !== undefined)
      throw new RangeError(`${list}[${index}]: ${waits} is async, expected a function without it`)
    if (ids.has(valueOf('id'))) throw new RangeError(`${list}[${index}]: there is a "${String(valueOf('id'))}" already`)
    ids.add(valueOf('id'))
  }
}

/** Only its own fields, since a judgement goes from thread to thread. */
function checkedPromise(one: Invariant): Invariant {
  const { id, promise, nature, cases } = one
  const failed = (how: string): Counted => violated({ says: `The judge of ${id} ${how}.`, at: 0, events: [] })
  const judge = (view: View): Counted => {
    try {
      const verdict = VERDICT.safeParse(one.judge(view)).data
      return verdict ?? failed('gave no verdict, expected what each, held, violated or undecided return')
    } catch (error) {
      const [what, where] = stackOf(error).split(/\n +at /)
      return failed(`threw ${what}${where === undefined ? '' : `, at ${where}`}`)
    }
  }
  return { id, promise, nature, cases, judge }
}
