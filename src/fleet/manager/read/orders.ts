// What a unit has systemd do besides running it: `systemctl` in its commands, and the end of its machine. No world plays the latter.
//
// Source: systemctl(1); systemd.unit(5), "FailureAction=" and "StartLimitAction=".

import type { Unit, UnitName } from '../../unit.ts'
import { commandsIn } from './commands.ts'
import { isOnEveryMachine } from './machine-units.ts'
import { Settings } from './settings.ts'
import { specifiersOf } from './specifiers.ts'

export interface UnitOrder {
  /** As it was written. */
  readonly says: string
  readonly verb: string
  /** Undefined: any, since a variable or a pattern stands there. */
  readonly units: readonly UnitName[] | undefined
}

/** A reboot or a shutdown, for which nobody takes the lock. */
export interface MachineOrder {
  readonly says: string
  /** Whenever the unit does that. */
  readonly when: 'runs' | 'fails' | 'ends' | 'is at its start limit'
}

export interface Orders {
  readonly toUnits: readonly UnitOrder[]
  readonly toMachine: readonly MachineOrder[]
}

type Written = Pick<Unit, 'name' | 'options'>

const ACTIONS = {
  FailureAction: 'fails',
  SuccessAction: 'ends',
  StartLimitAction: 'is at its start limit',
} as const

const ACTION = /^(?:none|(?:reboot|poweroff|exit)(?:-force|-immediate)?)$/
const OF_UNITS = /^(?:start|stop|kill|(?:try-)?(?:reload-or-)?restart)$/
const OF_MACHINE = /^(?:reboot|poweroff|halt|kexec|shutdown)$/

/** Options of `systemctl` whose value is the next word. */
const WITH_VALUE = /^(?:-s|--signal|--kill-whom?|--job-mode)$/

const known = new WeakMap<Written, Orders>()

export const ordersOf = (unit: Written): Orders => known.getOrInsertComputed(unit, read)

/** Those that it may have started by `systemctl`, as far as their names are known. */
export const startedByOrder = (unit: Written): readonly UnitName[] =>
  ordersOf(unit).toUnits.flatMap(({ verb, units = [] }) =>
    verb.endsWith('start') ? units.filter((name) => name !== unit.name && !isOnEveryMachine(name)) : [],
  )

function read({ name, options }: Written): Orders {
  const [toUnits, toMachine]: [UnitOrder[], MachineOrder[]] = [[], []]
  if (options.some((option) => option.name.endsWith('Action'))) toMachine.push(...actionsIn(new Settings(options)))
  for (const option of options) {
    if (option.section !== 'Service' || !option.name.startsWith('Exec') || option.name === 'ExecReload') continue
    if (!/systemctl|reboot|poweroff|halt|shutdown/.test(option.value)) continue
    for (const [program, ...args] of commandsIn(option.value, specifiersOf(name, {}))) {
      const verb = program === 'systemctl' ? withoutOptions(args)[0] : program
      const order = program === 'systemctl' ? unitOrderOf(args) : undefined
      if (order) toUnits.push(order)
      else if (OF_MACHINE.test(verb ?? '') && !args.includes('-c'))
        toMachine.push({ says: [program, ...args].join(' '), when: 'runs' })
    }
  }
  return { toUnits, toMachine }
}

/** By the arguments of `systemctl`; undefined: they start, stop or signal no unit. */
export function unitOrderOf(args: readonly string[]): UnitOrder | undefined {
  const [verb = '', ...names] = withoutOptions(args)
  if (!OF_UNITS.test(verb) || names.length === 0) return undefined
  return { says: ['systemctl', ...args].join(' '), verb, units: unitsAmong(names) }
}

const withoutOptions = (args: readonly string[]): readonly string[] =>
  args.filter((word, i) => !word.startsWith('-') && !WITH_VALUE.test(args[i - 1] ?? ''))

/** Two of them stood under `[Service]` once, and are still taken there. */
function* actionsIn(settings: Settings): Generator<MachineOrder> {
  for (const [name, when] of Object.entries(ACTIONS)) {
    const sections = when === 'ends' ? ['Unit'] : ['Service', 'Unit']
    const action = sections.flatMap(
      (section) => settings.last(section, [name], (text) => ACTION.exec(text)?.[0]) ?? [],
    )[0]
    if (action !== undefined && action !== 'none') yield { says: `${name}=${action}`, when }
  }
}

const unitsAmong = (names: readonly string[]): readonly UnitName[] | undefined =>
  names.some((name) => /[$*?%]/.test(name))
    ? undefined
    : names.map((name) =>
        /\.(?:service|socket|timer|path|(?:auto)?mount|target)$/.test(name) ? name : `${name}.service`,
      )
