// What a unit has systemd do to other units, by `systemctl` in its commands.
//
// Source: systemctl(1).

import type { Unit, UnitName } from '../../unit.ts'
import { commandsOf, withoutOptions } from './commands.ts'
import { machineOrderOf } from './machine-orders.ts'
import { isOnEveryMachine } from './machine-units.ts'

export interface UnitOrder {
  /** As it was written. */
  readonly says: string
  readonly verb: string
  /** Undefined: any, since a variable or a pattern stands there. */
  readonly units: readonly UnitName[] | undefined
}

type Written = Pick<Unit, 'name' | 'options'>

const VERB = /^(?:start|stop|kill|(?:try-)?(?:reload-or-)?restart)$/

const known = new WeakMap<Written, readonly UnitOrder[]>()

export const ordersOf = (unit: Written): readonly UnitOrder[] => known.getOrInsertComputed(unit, read)

/** Those that it may have started by `systemctl`, as far as their names are known. */
export const startedByOrder = (unit: Written): readonly UnitName[] =>
  ordersOf(unit).flatMap(({ verb, units = [] }) =>
    verb.endsWith('start') ? units.filter((name) => name !== unit.name && !isOnEveryMachine(name)) : [],
  )

function read(unit: Written): readonly UnitOrder[] {
  if (!unit.options.some(({ value }) => value.includes('systemctl'))) return []
  return commandsOf(unit).flatMap(([program, ...args]) => (program === 'systemctl' && unitOrderOf(args)) || [])
}

/** By the arguments of `systemctl`; undefined: they start, stop or signal no unit. */
export function unitOrderOf(args: readonly string[]): UnitOrder | undefined {
  const [verb = '', ...names] = withoutOptions(args)
  const command = ['systemctl', ...args]
  if (!VERB.test(verb) || names.length === 0 || machineOrderOf(command)) return undefined
  return { says: command.join(' '), verb, units: unitsAmong(names) }
}

const unitsAmong = (names: readonly string[]): readonly UnitName[] | undefined =>
  names.some((name) => /[$*?%]/.test(name))
    ? undefined
    : names.map((name) =>
        /\.(?:service|socket|timer|path|(?:auto)?mount|target)$/.test(name) ? name : `${name}.service`,
      )
