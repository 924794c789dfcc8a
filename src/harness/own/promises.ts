// Promises and goals of one's own, held to what their types say: JavaScript has none, and many runners strip them unchecked. A judge
// that throws, or answers with something else than a verdict, has not seen its promise kept. As a test that throws it fails, and
// a hunt hands over the smallest schedule at which it does.

import type { OwnPromises } from '../judge.ts'
import { goals } from '../../invariants/goals.ts'
import { comesUp } from '../../invariants/comes-up.ts'
import type { View } from '../../invariants/history/view.ts'
import { invariants } from '../../invariants/index.ts'
import { type Counted, held, type Invariant, undecided, violated } from '../../invariants/invariant.ts'
import { noCrash } from '../../invariants/no-crash.ts'
import { putToTheTest } from '../../invariants/put-to-the-test.ts'
import type { Violation } from '../../invariants/verdict.ts'
import { suggestion } from '../../runtime/meant.ts'
import {
  fieldOf,
  fields,
  FUNCTION,
  is,
  listOf,
  oneOf,
  optional,
  returnedWrong,
  type Shape,
  TEXT,
  wrong,
} from '../../runtime/shapes.ts'
import { isAsync, threw } from './failures.ts'
import { ownView } from './views.ts'

const VIOLATION = fields(
  { says: TEXT, at: optional(is('milliseconds', Number.isFinite)), events: optional(listOf(TEXT)) },
  '{ says, at, events }',
)
const VERDICTS = new Map<unknown, Shape>([
  ['holds', fields({ judged: is('a count', (value) => Number.isSafeInteger(value) && Number(value) >= 0) })],
  ['undecided', fields({ why: TEXT })],
  ['violated', fields({ violation: VIOLATION })],
])
const VERDICT: Shape = (value) => {
  const shape = VERDICTS.get(fieldOf(value, 'kind'))
  return shape ? shape(value) : wrong(value, 'what each, held, violated or undecided return')
}

/** With the fields of a verdict, all of them and no others. */
function plain(verdict: Counted): Counted {
  if (verdict.kind === 'holds') return held(verdict.judged)
  if (verdict.kind === 'undecided') return undecided(verdict.why)
  const { says, at, events }: Pick<Violation, 'says'> & Partial<Violation> = verdict.violation
  return violated({ says, at: at ?? 0, events: [...(events ?? [])] })
}

/** @throws RangeError where one lacks a field, or its name is taken */
export function checkedPromises(own: OwnPromises): OwnPromises {
  refuse('invariants', own.invariants ?? [], ['promise', 'nature', 'cases', 'judge'], invariants)
  refuse('goals', own.goals ?? [], ['says', 'met'], goals)
  refuseExceptions(own)
  return {
    ...(own.invariants && { invariants: own.invariants.map(checkedPromise) }),
    ...(own.goals && { goals: own.goals }),
    ...(own.except && { except: own.except }),
  }
}

/** Without them a run in which nothing happened would hold. */
const ALWAYS_JUDGED = [comesUp.id, noCrash.id, putToTheTest.id]

function refuseExceptions({ except = [], ...own }: OwnPromises): void {
  const found = listOf(TEXT)(except)
  if (found) throw new RangeError(`except${found.path} ${found.why}`)
  for (const id of except) {
    const why = ALWAYS_JUDGED.includes(id)
      ? `${id} cannot be left out: all other promises rest on it`
      : noSuchPromise(id, own)
    if (why !== undefined) throw new RangeError(`except: ${why}`)
  }
}

/** A hunt for a promise that there is not would find nothing, whatever breaks. @returns undefined: there is one */
export function noSuchPromise(invariant: string | undefined, own: OwnPromises): string | undefined {
  const known = [...invariants, ...(own.invariants ?? [])].map(({ id }) => id)
  if (invariant === undefined) return undefined
  if (own.except?.includes(invariant)) return `the invariant "${invariant}" is looked for, and in except`
  if (known.includes(invariant)) return undefined
  return `there is no invariant "${invariant}"${suggestion(invariant, known) || `, expected one of ${known.join(', ')}`}`
}

const NO_TEXTS: Readonly<Record<string, Shape>> = {
  judge: FUNCTION,
  met: FUNCTION,
  nature: oneOf('safety', 'liveness'),
}

function refuse(
  list: string,
  given: unknown,
  needed: readonly string[],
  taken: readonly { readonly id: string }[],
): void {
  if (!Array.isArray(given)) throw new RangeError(`${list} is no list, expected [ … ]`)
  const ids = new Set<unknown>(taken.map(({ id }) => id))
  for (const [index, one] of (given as readonly unknown[]).entries()) {
    const valueOf = (field: string): unknown => fieldOf(one, field)
    const missing = ['id', ...needed].find((field) => valueOf(field) === undefined)
    if (missing !== undefined) throw new RangeError(`${list}[${index}] has no ${missing}`)
    const waits = needed.find((field) => isAsync(valueOf(field)))
    if (waits !== undefined)
      throw new RangeError(`${list}[${index}]: ${waits} is async, expected a function without it`)
    for (const field of ['id', ...needed]) {
      const found = (NO_TEXTS[field] ?? TEXT)(valueOf(field))
      if (found) throw new RangeError(`${list}[${index}].${field} ${found.why}`)
    }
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
      const verdict = one.judge(ownView(view))
      const found = VERDICT(verdict)
      return found ? failed(`gave no verdict: ${returnedWrong('what it returns', found)}`) : plain(verdict)
    } catch (error) {
      return failed(threw(error))
    }
  }
  return { id, promise, nature, cases, judge }
}
