// A test template: a folder of executables whose names say when each may run, by the naming of Antithesis.
// https://antithesis.com/docs/test_templates/test_composer_reference/

import { closestName } from '../../runtime/meant.ts'
import { RandomStream } from '../../runtime/random.ts'

/** Longer prefixes do not begin with shorter ones, so the order does not matter. */
const PREFIXES = {
  first: 'first_',
  parallel: 'parallel_driver_',
  serial: 'serial_driver_',
  singleton: 'singleton_driver_',
  anytime: 'anytime_',
  eventually: 'eventually_',
  finally: 'finally_',
} as const

export type CommandKind = keyof typeof PREFIXES
const KINDS = Object.keys(PREFIXES) as readonly CommandKind[]

/** Files and folders that commands share. */
export const HELPER = 'helper_'

/** The names of the commands of each kind, sorted. */
export type Template = Readonly<Record<CommandKind, readonly string[]>>

/** The folder cannot be a workload. Says why, and what would help. */
export class WorkloadInvalid extends Error {
  readonly code = 'WORKLOAD_INVALID'
}

/** @param name in a folder of its own, perhaps: `main/first_setup` @returns undefined: not the name of a command */
export const kindOf = (name: string): CommandKind | undefined =>
  KINDS.find((kind) => name.startsWith(PREFIXES[kind], name.lastIndexOf('/') + 1))

/** @throws WorkloadInvalid when nothing in it would do anything to the services, or a command is misnamed */
export function readTemplate(names: readonly string[]): Template {
  const sorted = names.toSorted()
  const of = (kind: CommandKind): readonly string[] => sorted.filter((name) => kindOf(name) === kind)
  const template: Template = {
    ...{ first: of('first'), parallel: of('parallel'), serial: of('serial'), singleton: of('singleton') },
    ...{ anytime: of('anytime'), eventually: of('eventually'), finally: of('finally') },
  }
  const { parallel, serial, singleton, anytime } = template
  const slips = sorted.flatMap((name) => slipIn(name) ?? [])
  if (slips.length > 0) throw new WorkloadInvalid(slips.join('\n'))
  if (parallel.length + serial.length + singleton.length + anytime.length > 0) return template
  const found = sorted.length === 0 ? 'it has no executables' : `it has only ${sorted.slice(0, 5).join(', ')}`
  const other = sorted.find((name) => !kindOf(name) && !name.startsWith(HELPER) && !name.startsWith('.'))
  const hint = other && `${other} is no command: what others only use is called ${HELPER}…`
  throw new WorkloadInvalid(
    `the workload has nothing to run on the services: ${found}. ${hint ?? `An executable's name must begin with ${PREFIXES.parallel}, ${PREFIXES.serial}, ${PREFIXES.singleton} or ${PREFIXES.anytime}.`}`,
  )
}

/** Where a file never runs, and was meant to: a check that is passed over would make a run green. */
export function slipIn(path: string, kinds: readonly CommandKind[] = KINDS): string | undefined {
  const name = path.slice(path.lastIndexOf('/') + 1)
  if (kindOf(name)) return undefined
  const words = name.toLowerCase().split(/[-\s._]/)
  for (const prefix of kinds.map((kind) => PREFIXES[kind])) {
    const meant = prefix.split('_').slice(0, -1)
    const typed = words.slice(0, meant.length).join('_')
    const isMeant = `${typed}_` === prefix || closestName(typed, [meant.join('_')]) !== undefined
    // `finallyCount` and `finally2` lack only the `_`, while `firstborn` is another word
    const [, joined] = new RegExp(`^${meant.join('_')}([A-Z\\d].*)`).exec(name) ?? []
    if (!isMeant && joined === undefined) continue
    const rest = joined ?? (name.slice(typed.length + 1) || '…')
    return `${path} never runs: call it ${prefix}${rest}, or ${HELPER}… if it is not to`
  }
  return undefined
}

/**
 * Of several test templates in one place, each in a folder of its own, a run uses one: the seed chooses.
 * @param ran the commands of a run that is played again, whose template goes first
 */
export function ofOneTemplate(names: readonly string[], seed: number, ran: readonly string[] = []): readonly string[] {
  const folders = names.flatMap((name) =>
    name.includes('/') && kindOf(name) ? [name.slice(0, name.indexOf('/'))] : [],
  )
  const there = [...new Set(folders)].filter((folder) => !folder.startsWith(HELPER)).toSorted()
  const before = there.find((folder) => ran.some((name) => name.startsWith(`${folder}/`)))
  const chosen = before ?? there[new RandomStream(seed, 'template').below(there.length)]
  return names.filter((name) => (chosen === undefined ? !name.includes('/') : name.startsWith(`${chosen}/`)))
}
