// What a unit has systemd do besides running it: `systemctl` in its commands, and the end of its machine. The model plays neither.
//
// Source: systemctl(1); systemd.unit(5), "FailureAction=" and "StartLimitAction=".

import type { Unit, UnitName } from '../../unit.ts'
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

/** Words after which a command begins. */
const BEFORE_A_COMMAND = /^(?:if|then|else|elif|do|while|until|!|exec|sudo|nohup|\w+=.*|(?:ba|da|a)?sh|-[a-z]*)$/

/** Options of `systemctl` whose value is the next word. */
const WITH_VALUE = /^(?:-s|--signal|--kill-whom?|--job-mode)$/

const known = new WeakMap<Written, Orders>()

export const ordersOf = (unit: Written): Orders => known.getOrInsertComputed(unit, read)

function read({ name, options }: Written): Orders {
  const [toUnits, toMachine]: [UnitOrder[], MachineOrder[]] = [[], []]
  if (options.some((option) => option.name.endsWith('Action'))) toMachine.push(...actionsIn(new Settings(options)))
  for (const option of options) {
    if (option.section !== 'Service' || !option.name.startsWith('Exec') || option.name === 'ExecReload') continue
    if (!/systemctl|reboot|poweroff|halt|shutdown/.test(option.value)) continue
    for (const words of commandsIn(specifiersOf(name, {})(option.value) ?? option.value)) {
      const [program = '', ...args] = words
      const plain = args.filter((word, i) => !word.startsWith('-') && !WITH_VALUE.test(args[i - 1] ?? ''))
      const [verb = '', ...names] = program === 'systemctl' ? plain : [program]
      const says = words.join(' ')
      if (OF_MACHINE.test(verb) && !args.includes('-c')) toMachine.push({ says, when: 'runs' })
      else if (OF_UNITS.test(verb) && names.length > 0) toUnits.push({ says, verb, units: unitsAmong(names) })
    }
  }
  return { toUnits, toMachine }
}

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

/** The commands of a line or of a script in it, each from its program on, which is without its folder. */
function commandsIn(line: string): readonly (readonly string[])[] {
  return line.split(/[;&|()`]|\{\s/).map((command) => {
    const words = command.split(/[\s"'\\]+/).filter((word) => word !== '' && !/^\d*[<>]/.test(word))
    const names = words.map((word) =>
      word.slice(word.lastIndexOf('/') + 1).replace(/^[-@+!:]+(?=systemctl|reboot)/, ''),
    )
    const first = names.findIndex((word) => !BEFORE_A_COMMAND.test(word))
    return first < 0 ? [] : [names[first] ?? '', ...words.slice(first + 1)]
  })
}

const unitsAmong = (names: readonly string[]): readonly UnitName[] | undefined =>
  names.some((name) => /[$*?%]/.test(name))
    ? undefined
    : names.map((name) =>
        /\.(?:service|socket|timer|path|(?:auto)?mount|target)$/.test(name) ? name : `${name}.service`,
      )
