// What a unit file comes to once systemd has read it.

import type { UnitName } from '../../unit.ts'
import type { MachineFiles } from '../manager.ts'
import { BadSetting } from './command-line.ts'
import { type Condition, readConditions } from './conditions.ts'
import { readPath, readPlain, type WatchedPath } from './other-types.ts'
import type { ReadFile } from './read-file.ts'
import { hasDefaultDependencies, readRelations, type Relations } from './relations.ts'
import { readService, type Service, type ServiceDefaults } from './service.ts'
import { Settings } from './settings.ts'
import { type Expand, specifiersOf } from './specifiers.ts'
import { readTimer, type Timer } from './timer.ts'
import { readAccepts, readTriggered } from './trigger.ts'

export type Body =
  | { readonly kind: 'service'; readonly service: Service }
  | { readonly kind: 'timer'; readonly timer: Timer }
  | { readonly kind: 'path'; readonly path: WatchedPath }
  /** Runs nothing: it shows `sub` once it was started. */
  | { readonly kind: 'plain'; readonly sub: string }

export type Definition = Body & {
  readonly hash: string
  /** Absent: it has no relation to other units. */
  readonly relations?: Relations | undefined
  /** The unit that a timer, a path or a socket is there to start. Absent: it needs none. */
  readonly starts?: UnitName | undefined
  readonly conditions: readonly Condition[]
  readonly asserts: readonly Condition[]
  /** It is stopped as soon as no unit that is up needs or wants it. */
  readonly stopsWhenUnneeded: boolean
  /** A target that groups it comes after it. */
  readonly isOrderedByDefault: boolean
  /** Orders that it takes only for the sake of other units, and not from fleet. */
  readonly refuses: Readonly<Record<'start' | 'stop', boolean>>
}

export type ServiceDefinition = Extract<Definition, { readonly kind: 'service' }>

/** The unit cannot be started. */
export interface Unusable {
  readonly kind: 'bad-setting'
  readonly reason: string
}

/** What a machine brings to the reading of its files. */
export interface ReadOn {
  readonly defaults: ServiceDefaults
  readonly files: MachineFiles
}

export const definitionOf = (
  unit: UnitName,
  { options, hash }: Pick<ReadFile, 'options' | 'hash'>,
  on: ReadOn,
): Definition | Unusable => bySettings(unit, new Settings(options), on, hash)

export function bySettings(unit: UnitName, settings: Settings, on: ReadOn, hash = ''): Definition | Unusable {
  if (unit.includes('@.')) return { kind: 'bad-setting', reason: 'the name of a template has no instance' }
  const expand = specifiersOf(unit, on.files)
  try {
    const starts = readAccepts(unit, settings) ? undefined : readTriggered(unit, settings, expand)
    const body = bodyOf(unit, settings, expand, on.defaults, starts)
    const relations = readRelations(unit, settings, expand, starts)
    const conditions = readConditions(settings, expand, 'Condition')
    const asserts = readConditions(settings, expand, 'Assert')
    const says = (name: string): boolean => settings.flag('Unit', name) === true
    const stopsWhenUnneeded = says('StopWhenUnneeded')
    const refuses = { start: says('RefuseManualStart'), stop: says('RefuseManualStop') }
    const isOrderedByDefault = hasDefaultDependencies(settings)
    return { ...body, hash, relations, starts, conditions, asserts, stopsWhenUnneeded, isOrderedByDefault, refuses }
  } catch (error) {
    if (!(error instanceof BadSetting)) throw error
    return { kind: 'bad-setting', reason: error.message }
  }
}

/**
 * @param starts what a timer or a path unit is there to start
 * @throws BadSetting
 */
function bodyOf(unit: UnitName, settings: Settings, expand: Expand, defaults: ServiceDefaults, starts = unit): Body {
  const type = unit.slice(unit.lastIndexOf('.') + 1)
  if (type === 'service') return { kind: 'service', service: readService(settings, expand, defaults) }
  if (type === 'timer') return { kind: 'timer', timer: readTimer(settings, expand, starts) }
  if (type === 'path') return { kind: 'path', path: readPath(settings, expand, starts) }
  return { kind: 'plain', sub: readPlain(unit, settings, expand) }
}
