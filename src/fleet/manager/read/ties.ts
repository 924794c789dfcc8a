// What systemd does to units for each other's sake, by their files. Judges and the drawing of schedules go by this. What fleet makes of
// the same files (placement/ties.ts) is on trial: a mistake there must not decide what is tried, or what is right.

import type { Unit, UnitName } from '../../unit.ts'
import { startedByOrder } from './orders.ts'
import { readRelations, type Relation, type Relations } from './relations.ts'
import { Settings } from './settings.ts'
import { specifiersOf } from './specifiers.ts'
import { readAccepts, readTriggered } from './trigger.ts'

/**
 * `starts`: they may be started because of it. `needs`: it is not started without them. `follows`: it is stopped with them.
 * `bound`: it is stopped whenever one of them is at rest. `leads`: they are stopped with it. `rivals`: they are stopped when it starts.
 * `after`: its start waits for theirs. `before`: theirs waits for its own.
 */
export type Tie = 'starts' | 'needs' | 'follows' | 'bound' | 'leads' | 'rivals' | 'after' | 'before'

/** Source: systemd.unit(5). */
const MEANS: Readonly<Record<Relation, readonly Tie[]>> = {
  requires: ['starts', 'needs', 'follows'],
  bindsTo: ['starts', 'needs', 'follows', 'bound'],
  requisite: ['needs', 'follows'],
  partOf: ['follows'],
  propagatesStopTo: ['leads'],
  stopPropagatedFrom: ['follows'],
  wants: ['starts'],
  upholds: ['starts'],
  onFailure: ['starts'],
  onSuccess: ['starts'],
  conflicts: ['rivals'],
  before: ['before'],
  after: ['after'],
  afterByDefault: ['after'],
}

type Written = Pick<Unit, 'name' | 'options'>

const known = new WeakMap<Written, Readonly<Record<Tie, readonly UnitName[]>>>()

export function tiesOf(unit: Written): Readonly<Record<Tie, readonly UnitName[]>> {
  const before = known.get(unit)
  if (before !== undefined) return before
  const [settings, expand] = [new Settings(unit.options), specifiersOf(unit.name, {})]
  const relations: Relations = readRelations(unit.name, settings, expand) ?? {}
  const ties: Record<Tie, UnitName[]> = {
    starts: [],
    needs: [],
    follows: [],
    bound: [],
    leads: [],
    rivals: [],
    after: [],
    before: [],
  }
  for (const [relation, names] of Object.entries(relations)) {
    for (const tie of MEANS[relation as Relation]) ties[tie].push(...names) // its keys are relations
  }
  const service = triggeredBy(unit)
  if (service !== undefined) ties.starts.push(service)
  ties.starts.push(...startedByOrder(unit))
  known.set(unit, ties)
  return ties
}

/** The unit that a timer, a path or a socket is there to start; undefined: it is none of these. */
export const triggeredBy = ({ name, options }: Written): UnitName | undefined =>
  readTriggered(name, new Settings(options), specifiersOf(name, {}))

/** The job that a timer or a path starts when its time has come; undefined: it is neither. A socket's service is there to stay. */
export const jobOf = (unit: Written): UnitName | undefined =>
  unit.name.endsWith('.socket') ? undefined : triggeredBy(unit)

/** The units that systemd starts when this one has failed, or has ended well. */
export function handlersOf({ name, options }: Written): readonly UnitName[] {
  const { onFailure = [], onSuccess = [] } = readRelations(name, new Settings(options), specifiersOf(name, {})) ?? {}
  return [...onFailure, ...onSuccess]
}

export const isOneshot = ({ options }: Written): boolean =>
  options.some(({ name, value }) => name === 'Type' && value === 'oneshot')

/** Whether it is a socket that needs no service. */
export const acceptsItself = ({ name, options }: Written): boolean => readAccepts(name, new Settings(options))
