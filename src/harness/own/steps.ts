// Faults and actions of one's own, held to what their types say. One that throws or answers with something else is a harness fault in
// the history, and the trial goes on to its end: so there is a run to look at, and a schedule to play again.

import type { Answered } from '../../actions/action.ts'
import type { Applied, Observation } from '../../faults/fault.ts'
import type { ConductorFact } from '../../history/event.ts'
import { type Program, record, sleep } from '../../runtime/operation.ts'
import {
  fieldOf,
  fields,
  FUNCTION,
  is,
  isAwaitable,
  oneOf,
  returnedWrong,
  type Shape,
  TEXT,
} from '../../runtime/shapes.ts'
import { threw } from './failures.ts'

/** An operation will do too: it is only waited for by `yield*`. */
const PROGRAM = is('a program: it is a generator, written with a star', isAwaitable)
/** Its parts are looked at when they are called: a fault that lasts for good is never mended. */
const IN_FORCE = fields({}, '{ begun, mend, ended }, or a text that says why it cannot be done')
const APPLIED: Shape = (value) => (typeof value === 'string' ? undefined : IN_FORCE(value))
const OBSERVATION = fields({ verdict: TEXT, evidence: TEXT })
const ANSWERED = fields({ outcome: oneOf('ok', 'fail', 'unknown'), detail: TEXT })
const ANYTHING: Shape = () => undefined

const FAILED = 'its own code failed'
const UNSEEN: Observation = { verdict: 'unseen', evidence: FAILED }

interface Kind {
  readonly do: string
}

/** @param given what `apply` takes */
export function* applyOwnFault(
  underWay: UnderWay,
  fault: Kind,
  ...given: readonly unknown[]
): Program<Applied | string> {
  const whose = `the fault ${fault.do}`
  const applied = yield* called<object | string>(
    { underWay, whose, holder: fault, part: 'apply', given },
    APPLIED,
    FAILED,
  )
  if (typeof applied === 'string') return applied
  const of = { underWay, whose, holder: applied, given: [] }
  return {
    begun: () => called({ ...of, part: 'begun' }, OBSERVATION, UNSEEN),
    mend: () => called({ ...of, part: 'mend' }, ANYTHING, undefined),
    ended: () => called({ ...of, part: 'ended' }, OBSERVATION, UNSEEN),
  }
}

export function applyOwnAction(underWay: UnderWay, action: Kind, ...given: readonly unknown[]): Program<Answered> {
  const call = { underWay, whose: `the action ${action.do}`, holder: action, part: 'apply', given }
  return called<Answered>(call, ANSWERED, { outcome: 'unknown', detail: FAILED })
}

/** The calls of one storm that have not returned. */
export type UnderWay = Set<OwnCall>

/** How long they may outlast the storm, beyond the time for settling. In the simulation waiting costs next to nothing. */
const PATIENCE_MS = 3_600_000

/** Begins when the storm is over, and ends only where a call has not returned in time: then the trial cannot go on. */
export function* overdue(underWay: UnderWay, settleMs: number): Program<void> {
  const limitMs = settleMs + PATIENCE_MS
  yield* sleep(limitMs)
  while (underWay.size === 0) yield* sleep(limitMs) // a built-in step takes its time
  const evidence = `it was still under way ${limitMs} ms after the storm`
  for (const { whose, part } of underWay)
    yield* harnessFault(`${part} of ${whose} does not return`, evidence, undefined)
}

interface OwnCall {
  readonly underWay: UnderWay
  readonly whose: string
  readonly holder: object
  readonly part: string
  readonly given: readonly unknown[]
}

/** @param instead what the step goes on with where it fails */
function* called<T>(call: OwnCall, shape: Shape, instead: T): Program<T> {
  const { underWay, whose, holder, part, given } = call
  const failed = (how: string, evidence: string) => harnessFault(`${part} of ${whose} ${how}`, evidence, instead)
  const own = fieldOf(holder, part)
  if (typeof own !== 'function') return yield* failed('cannot be called', `it ${FUNCTION(own)?.why}`)
  underWay.add(call)
  try {
    const program: unknown = Reflect.apply(own, holder, given)
    const noProgram = PROGRAM(program)
    if (noProgram) return yield* failed('cannot be run', returnedWrong('what it returns', noProgram))
    const answer = yield* program as Program<T>
    const found = shape(answer)
    return found ? yield* failed('gave no answer', returnedWrong('what it returns', found)) : answer
  } catch (error) {
    return yield* failed('failed', `it ${threw(error)}`)
  } finally {
    underWay.delete(call)
  }
}

function* harnessFault<T>(what: string, evidence: string, instead: T): Program<T> {
  yield* record<ConductorFact>({ kind: 'harness.fault', what, evidence })
  return instead
}
