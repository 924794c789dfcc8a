// How a unit has systemd take its machine down: by a command, or by an action in its file. Nobody takes the lock for that.
//
// Source: systemctl(1), shutdown(8); systemd.unit(5), "FailureAction=" and "StartLimitAction=".

import type { Unit } from '../../unit.ts'
import { type Command, commandsOf, withoutOptions } from './commands.ts'
import { isOnEveryMachine } from './machine-units.ts'
import { Settings } from './settings.ts'

/** What a unit does. */
export type Occasion = 'runs' | 'fails' | 'ends' | 'is at its start limit'

export interface MachineOrder {
  /** As it was written. */
  readonly says: string
  readonly when: Occasion
  /**
   * `reboot`: in order, as any other one. `guarded reboot`: the same, but only the real machine can tell whether it comes to that:
   * what stands before it may take a lock, or look whether a reboot is due. `other`: it is forced or put off, or the machine stays off.
   */
  readonly kind: 'reboot' | 'guarded reboot' | 'other'
}

type Written = Pick<Unit, 'name' | 'options'>

const ACTIONS = {
  FailureAction: 'fails',
  SuccessAction: 'ends',
  StartLimitAction: 'is at its start limit',
} as const

const ACTION = /^(?:none|(?:reboot|poweroff|exit)(?:-force|-immediate)?)$/
const VERB = /^(?:reboot|poweroff|halt|kexec|shutdown)$/

/** They decide nothing. */
const HARMLESS = /^(?:sleep(?: [\d.]+[smhd]?)+|(?:echo|logger|true|sync|date|set)(?: .*)?)$/s

const known = new WeakMap<Written['options'], readonly MachineOrder[]>()

export const machineOrdersOf = (unit: Written): readonly MachineOrder[] =>
  known.getOrInsertComputed(unit.options, () => read(unit))

function read(unit: Written): readonly MachineOrder[] {
  const { name, options } = unit
  if (!options.some(({ value }) => /reboot|poweroff|halt|kexec|shutdown|^exit/.test(value))) return []
  const commands = commandsOf(unit)
  const orders = commands.flatMap((command) => machineOrderOf(command) ?? [])
  const isGuarded =
    options.some(isGuard) || commands.some((each) => !machineOrderOf(each) && !HARMLESS.test(each.join(' ')))
  const isCertain = ({ when }: MachineOrder): boolean =>
    name.endsWith('.service') && !(isGuarded && (when === 'runs' || when === 'ends'))
  return [...actionsIn(new Settings(options)), ...orders].map((order) =>
    order.kind === 'reboot' && !isCertain(order) ? { ...order, kind: 'guarded reboot' } : order,
  )
}

/** Of a command by itself; undefined: it leaves the machine up. */
export function machineOrderOf(command: Command): MachineOrder | undefined {
  const [program = '', ...args] = command
  const [verb = '', ...rest] = program === 'systemctl' ? verbOf(withoutOptions(args)) : [program]
  if (!VERB.test(verb) || args.some((arg) => /^(?:-[ckw]|--(?:help|show|dry-run|wtmp-only))$/.test(arg)))
    return undefined
  const isForced = args.some((arg) => /^(?:-[a-z]*f[a-z]*|--force)$/.test(arg))
  const isReboot =
    verb === 'shutdown'
      ? args.some((arg) => /^(?:-r|--reboot)$/.test(arg)) && /^(?:now|\+0)$/.test(withoutOptions(args)[0] ?? '')
      : verb === 'reboot' && rest.length === 0 && !args.some((arg) => /^(?:-p|--(?:poweroff|halt|when.*))$/.test(arg))
  return { says: command.join(' '), when: 'runs', kind: isReboot && !isForced ? 'reboot' : 'other' }
}

/** `systemctl start reboot.target` is `systemctl reboot`. */
function verbOf(words: readonly string[]): readonly string[] {
  const [verb, unit = ''] = words
  return (verb === 'start' || verb === 'isolate') && unit.endsWith('.target') ? [unit.replace(/\.target$/, '')] : words
}

const isGuard = ({ name, value }: Written['options'][number]): boolean =>
  /^(?:Condition|Assert|ExecCondition)/.test(name) ||
  (/^(?:Requires|Requisite|BindsTo|After)$/.test(name) && !value.split(/\s+/).every(isOnEveryMachine))

/** Two of them stood under `[Service]` once, and are still taken there. */
function* actionsIn(settings: Settings): Generator<MachineOrder> {
  for (const [name, when] of Object.entries(ACTIONS)) {
    const under = (section: string): string | undefined =>
      settings.last(section, [name], (text) => ACTION.exec(text)?.[0])
    const action = when === 'ends' ? under('Unit') : settings.moved(under('Unit'), under('Service'))
    if (action === undefined || action === 'none') continue
    yield { says: `${name}=${action}`, when, kind: action === 'reboot' ? 'reboot' : 'other' }
  }
}
