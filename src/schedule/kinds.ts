// What is known of a step by its kind. Each kind of fault and of action is a record that says it; here a step of any kind is asked,
// so that nobody else needs a list of them.

import { actionOf, actions } from '../actions/index.ts'
import { faultOf, faults, type FaultStep } from '../faults/index.ts'
import type { MachineId } from '../history/event.ts'
import type { Topology } from '../machine/topology.ts'
import type { StepKind } from '../steps/step-kind.ts'
import type { Operation, Step } from './schedule.ts'

export const kinds = { ...actions, ...faults }

/** The cast is right because each kind is listed under its own name. */
const kindOf = (step: Operation): StepKind<Operation> => kinds[step.do] as unknown as StepKind<Operation>

export const isFault = <S extends Operation>(step: S): step is S & FaultStep => Object.hasOwn(faults, step.do)

/** Half a sentence; of a fault without how long it lasts. */
export const wordsOf = (step: Operation): string => kindOf(step).words(step)

/** Why the step cannot be done in this cluster; undefined: it can. That its machines are there is not looked at. */
export const notApplicable = (step: Operation, topology: Topology): string | undefined =>
  kindOf(step).notApplicable?.(step, topology)

/** The step on this machine, or as it is, where its kind has no machine or may not be moved there. */
export function movedTo(step: Step, machine: MachineId, topology: Topology): Step {
  const { canMoveTo = () => true } = kindOf(step)
  if (!('machine' in step) || !canMoveTo(machine, topology)) return step
  const moved = { ...step, machine }
  return notApplicable(moved, topology) === undefined ? moved : step
}

/** The step with one thing less in it, for each that it can do without, or with another in its place. */
export const simplerSteps = (step: Step): readonly Step[] =>
  (kindOf(step).simpler?.(step) ?? []).map((simpler) => ({ ...simpler, when: step.when }))

/**
 * What simpler kinds of step do to the same machine, or with the same unit. An earlier kind is the simpler one, and a rare one stands
 * in for no other. None says more than the step did; where that names no machine it is this one.
 */
export function otherKinds(step: Step, machine: MachineId): readonly Step[] {
  const { when, do: own, ...fields } = { machine, ...step }
  const names = KINDS.slice(0, placeOf(own)).filter((kind) => isFault(step) === Object.hasOwn(faults, kind))
  return names
    .flatMap((kind) => (kinds[kind].rare ? [] : (saying(kind, fields) ?? [])))
    .map((each) => ({ when, ...each }))
}

/** What each kind does that needs to be told no more than a machine, and how long: the simplest kind first. */
export const plainSteps = (machine: MachineId, forMs: number): readonly Operation[] =>
  KINDS.flatMap((kind) => (kinds[kind].rare ? [] : (saying(kind, { machine, forMs }) ?? [])))

/** The same of the rare kinds. */
export const rareSteps = (machine: MachineId, forMs: number): readonly Operation[] =>
  KINDS.flatMap((kind) => (kinds[kind].rare ? (saying(kind, { machine, forMs }) ?? []) : []))

const KINDS = Object.keys(kinds) as Operation['do'][]

/** Among all kinds: an earlier one is the simpler one, and those of one's own come last. */
export const placeOf = (kind: Operation['do']): number => {
  const place = KINDS.indexOf(kind)
  return place === -1 ? KINDS.length : place
}

/** A step of this kind that says as much of the fields as it can. */
function saying(kind: Operation['do'], fields: object): Operation | undefined {
  for (const some of subsets(Object.entries(fields))) {
    const parsed = kinds[kind].schema.safeParse({ do: kind, ...Object.fromEntries(some) })
    if (parsed.success) return parsed.data
  }
  return undefined
}

/** The largest first. */
const subsets = <T>(values: readonly T[]): readonly (readonly T[])[] =>
  values
    .reduce<readonly (readonly T[])[]>((found, value) => [...found, ...found.map((each) => [...each, value])], [[]])
    .toSorted((one, other) => other.length - one.length)

/** Those of the fields that the step has, each with its text. */
function textsIn(step: Operation, fields: readonly string[]): readonly (readonly [field: string, text: string])[] {
  return fields
    .map((field) => [field, Reflect.get(step, field) as unknown] as const)
    .filter((entry): entry is readonly [string, string] => typeof entry[1] === 'string')
}

const machinesIn = (step: Operation) => textsIn(step, kindOf(step).machineFields ?? ['machine'])

/** Every machine that a step names, in its trigger or in its fields. */
export function namedBy(step: Step): readonly MachineId[] {
  const trigger = 'on' in step.when && step.when.machine !== undefined ? [step.when.machine] : []
  return [...trigger, ...machinesIn(step).map(([, machine]) => machine)]
}

/** The step with its machines called by other names. */
export function renamed(step: Step, names: ReadonlyMap<MachineId, MachineId>): Step {
  const to = (id: MachineId): MachineId => names.get(id) ?? id
  const { when } = step
  const at = 'on' in when && when.machine !== undefined ? { ...when, machine: to(when.machine) } : when
  return { ...step, when: at, ...Object.fromEntries(machinesIn(step).map(([field, id]) => [field, to(id)])) }
}

/** The machine that has no store while the step's fault lasts. */
export const cutOffBy = (step: Step): MachineId | undefined =>
  isFault(step) ? faultOf(step).cutsOff?.(step) : undefined

/** The name of a reboot group or of a channel in a step. */
export interface Reference {
  readonly field: string
  readonly to: 'group' | 'channel'
  readonly name: string
}

export function referencesIn(step: Step): readonly Reference[] {
  if (isFault(step)) return []
  const fields = Object.entries(actionOf(step).refersTo ?? {}) as [string, Reference['to']][]
  return fields.flatMap(([field, to]) => textsIn(step, [field]).map(([, name]) => ({ field, to, name })))
}
