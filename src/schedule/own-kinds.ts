// Faults and actions of one's own. They join the built-in ones: schedules may name them, hunts draw them, reports speak of them.

import type { z } from 'zod'
import type { Action } from '../actions/action.ts'
import { actions } from '../actions/index.ts'
import type { Fault } from '../faults/fault.ts'
import { faults } from '../faults/index.ts'
import type { StepFields } from '../steps/step-kind.ts'
import { kinds } from './kinds.ts'

/** What it says of its steps only `defineFault` knows. */
export interface OwnFault {
  readonly do: string
  readonly kind: 'fault'
}

export interface OwnAction {
  readonly do: string
  readonly kind: 'action'
}

export interface OwnKinds {
  readonly faults?: readonly OwnFault[] | undefined
  readonly actions?: readonly OwnAction[] | undefined
}

export const defineFault = <Fields extends StepFields & { readonly forMs?: number | undefined }>(
  fault: Fault<Fields>,
): OwnFault => ({ ...fault, kind: 'fault' })

export const defineAction = <Fields extends StepFields>(action: Action<Fields>): OwnAction => ({
  ...action,
  kind: 'action',
})

type Sort = 'fault' | 'action'

/** As they were given, by their names. */
const added = new Map<string, OwnFault | OwnAction>()

export const isOwnKind = (kind: { readonly do: string }): boolean => added.has(kind.do)

export const hasOwnKinds = (): boolean => added.size > 0

/** All that this process knows. */
export const addedKinds = (): OwnKinds => ({
  faults: [...added.values()].filter((kind): kind is OwnFault => Object.hasOwn(faults, kind.do)),
  actions: [...added.values()].filter((kind): kind is OwnAction => Object.hasOwn(actions, kind.do)),
})

/**
 * From here on this process knows them. To add the same ones again does nothing.
 * @param checked what is listed in the place of each
 * @throws RangeError where one lacks a field, or its name is taken
 */
export function addKinds(own: OwnKinds, checked: (kind: OwnFault | OwnAction, sort: Sort) => object): void {
  const lists = [
    ['fault', faults, own.faults ?? []],
    ['action', actions, own.actions ?? []],
  ] as const
  for (const [sort, , list] of lists) {
    if (!Array.isArray(list)) throw new RangeError(`${sort}s is no list, expected [ … ]`)
    for (const [index, kind] of (list as readonly unknown[]).entries()) refuseUnfit(kind, sort, `${sort}s[${index}]`)
  }
  for (const [sort, registry, list] of lists) {
    for (const kind of list) {
      if (added.get(kind.do) === kind) continue
      if (Object.hasOwn(kinds, kind.do)) throw new RangeError(`a kind of step is called "${kind.do}" already`)
      const listed = { [kind.do]: checked(kind, sort) }
      for (const each of [registry, kinds]) Object.assign(each, listed)
      added.set(kind.do, kind)
    }
  }
}

const NEEDED = ['words', 'arbitrary', 'apply']
const OPTIONAL = ['notApplicable', 'canMoveTo', 'simpler', 'targets', 'cutsOff', 'aftermath']

/** What types would tell, where nobody checks them: a hunt would stumble over it later, in our source. */
function refuseUnfit(kind: unknown, sort: Sort, place: string): void {
  const valueOf = (field: string): unknown => Reflect.get(Object(kind), field)
  const name = valueOf('do')
  if (typeof name !== 'string') throw new RangeError(`${place} has no do, expected its name in schedules`)
  const refuse = (why: string): never => {
    throw new RangeError(`${place} (${name})${why}`)
  }
  const other = sort === 'fault' ? 'action' : 'fault'
  if (valueOf('kind') === other) refuse(` belongs in ${other}s`)
  for (const field of ['schema', ...NEEDED]) if (valueOf(field) === undefined) refuse(` has no ${field}`)
  if (!('safeParse' in Object(valueOf('schema')))) refuse(': its schema is none of zod')
  if (losesItsName(valueOf('schema') as Partial<z.ZodObject>))
    refuse(`: its schema has no field do, expected do: z.literal('${name}')`)
  for (const field of [...NEEDED, ...OPTIONAL]) {
    const value = valueOf(field)
    if (value === undefined) continue
    if (typeof value !== 'function') refuse(`: ${field} is no function`)
    if (!Object.prototype.toString.call(value).includes('Async')) continue
    const expected = field === 'apply' ? 'a generator without it: a program waits by yield*' : 'a function without it'
    refuse(`: ${field} is async, expected ${expected}`)
  }
}

/** An object of zod refuses or drops a field that it does not know, unless it is a loose one. */
const losesItsName = ({ shape, def }: Partial<z.ZodObject>): boolean =>
  shape !== undefined && def !== undefined && !('do' in shape) && (def.catchall?._zod.def.type ?? 'never') === 'never'
