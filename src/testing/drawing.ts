// What is said of schedules that are to be drawn, as the package takes it. A program of the first release may keep what it likes
// beside its options: so only slips are refused, and what may be one is warned of.

import { addOwnKinds } from '../harness/own/kinds.ts'
import { closestName, suggestion } from '../runtime/meant.ts'
import { fieldOf, fields, is, listOf, NUMBER, oneOf, optional, refuse, type Shape, TEXT } from '../runtime/shapes.ts'
import { cluster as plainCluster, type ScheduleOptions as PlainOptions } from '../schedule/arbitrary.ts'
import { kinds } from '../schedule/kinds.ts'
import type { OwnKinds } from '../schedule/own-kinds.ts'
import type { Step } from '../schedule/schedule.ts'
import { type Called, warnBelow } from './warnings.ts'

/** That of a kind of step of one's own. Beside a bare `string` editors would no longer offer the built-in ones. */
type OwnName = string & NonNullable<unknown>

export interface ScheduleOptions extends Omit<PlainOptions, 'without'>, OwnKinds {
  /** Kinds of step that are never drawn: what nobody does there, or what is known to break a promise. Absent: any may be drawn. */
  readonly without?: readonly (Step['do'] | OwnName)[] | undefined
}

/** Of options that have been checked: within, a kind of one's own passes for a built-in one. */
export const asPlain = <Options extends ScheduleOptions>(options: Options) => options as Options & PlainOptions

export const OF_KINDS: Readonly<Record<keyof OwnKinds, true>> = { faults: true, actions: true }

/** Every drawn schedule has an opening, which takes up to so many. */
const FEWEST_STEPS = 4

export const MAX_STEPS = is(
  `a whole number, ${FEWEST_STEPS} or more`,
  (most) => !NUMBER(most) && Number.isInteger(Number(most)) && Number(most) >= FEWEST_STEPS,
)

export const MACHINES = fields({ machines: listOf(fields({ id: TEXT })) })
const TOPOLOGY: Shape = (value) =>
  MACHINES(value) ??
  (fieldOf(fieldOf(value, 'machines'), 'length') === 0 ? { path: '', why: 'has no machines' } : undefined)

export const PACES = ['quick', 'realistic', 'mixed']
export const HOW_OFTEN = ['never', 'sometimes', 'always']

/** The one promise that is hunted for. */
export const SOUGHT = is('the id of a promise; those of your own go in invariants: [ … ]', (id) => !TEXT(id))

/** Kinds of one's own must be known by now. */
export const DRAWING = fields({
  ...{ pace: optional(oneOf(...PACES)), updates: optional(oneOf(...HOW_OFTEN)), fleet: optional(oneOf(...HOW_OFTEN)) },
  ...{ maxSteps: optional(MAX_STEPS), topology: optional(TOPOLOGY) },
  without: optional(listOf(is('a kind of step', (name) => Object.hasOwn(kinds, String(name))))),
})

export function refuseSlips(options: object, allowed: object): void {
  for (const name of Object.keys(options).filter((each) => !Object.hasOwn(allowed, each))) {
    const meant = suggestion(name, Object.keys(allowed))
    if (meant !== '') throw new RangeError(`there is no option ${name}${meant}`)
  }
}

/** From here on this process knows them. */
export function takeKinds(options: OwnKinds, called: Called): void {
  for (const [list, maker] of [
    ['faults', 'defineFault'],
    ['actions', 'defineAction'],
  ] as const) {
    const given = [fieldOf(options, list) ?? []].flat()
    const areKinds = given.some((each) => (fieldOf(each, 'apply') ?? fieldOf(each, 'schema')) !== undefined)
    if (areKinds) addOwnKinds({ [list]: options[list] })
    else if (given.length > 0) warnBelow(called, [`${list} is left out, expected a list of what ${maker} returns`])
  }
}

const COUNTS = { both: optional(NUMBER), members: optional(NUMBER), workers: optional(NUMBER) }

export const cluster: typeof plainCluster = (counts) => {
  refuse('cluster: counts', fields(COUNTS, '{ both } or { members, workers }')(counts), cluster)
  const known = Object.keys(COUNTS)
  const absent = known.filter((name) => fieldOf(counts, name) === undefined)
  const expected = `, expected ${known.join(', ')}`
  const strange = Object.keys(counts).filter((name) => !known.includes(name) && !NUMBER(fieldOf(counts, name)))
  const slip = strange.find((name) => closestName(name, absent) !== undefined || absent.length === known.length)
  if (slip !== undefined)
    throw new RangeError(`cluster: there is no option ${slip}${suggestion(slip, absent) || expected}`)
  warnBelow(
    cluster,
    strange.map((name) => `cluster: ${name} counts no machines${expected}`),
  )
  return plainCluster(counts)
}
