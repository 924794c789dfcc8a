// Commands that fail on what they made themselves at an earlier start. Such a unit runs until its machine reboots. No simulated machine
// keeps files, so only the unit's own file can tell.
//
// Source: mkdir(1), ln(1), useradd(8), groupadd(8), docker-run(1).

import type { CommandLine } from './command-line.ts'
import { type Command, programName } from './commands.ts'
import type { Definition, Unusable } from './definition.ts'

/** A path that outlasts a boot. One with a variable may be another one each time. */
const isKept = (path = ''): boolean => /^\/(?!(?:run|var\/run|tmp|var\/tmp|dev)\/)[^$]+$/.test(path)

interface Maker {
  readonly failsAgain: (args: readonly string[]) => boolean
  readonly remedy: string
}

const lacks = (args: readonly string[], flag: RegExp): boolean => !args.some((word) => flag.test(word))

const MAKERS: ReadonlyMap<string, Maker> = new Map<string, Maker>([
  ['mkdir', { failsAgain: (args) => lacks(args, /^-(?:v*p|-parents)/) && args.some(isKept), remedy: '-p' }],
  ['ln', { failsAgain: (args) => lacks(args, /^-(?:\w*[fb]|-force|-backup)/) && isKept(args.at(-1)), remedy: '-f' }],
  ['useradd', { failsAgain: (args) => lacks(args, /^-(?:D|-defaults)$|\$/), remedy: 'a - before it' }],
  ['groupadd', { failsAgain: (args) => lacks(args, /^-(?:\w*f|-force)|\$/), remedy: '-f' }],
])

const UNDOES = /^(?:rm|rmdir|unlink|mv|find|umount|userdel|groupdel)$/

/**
 * A line each. Nothing is said of a unit that may look first, or clear up behind itself.
 * @param commands all that it may run
 */
export function worksOnlyOnce(definition: Definition | Unusable, commands: readonly Command[]): readonly string[] {
  if (definition.kind !== 'service') return []
  const { condition, 'start-pre': before, main, 'start-post': after } = definition.service.commands
  const looksFirst = definition.conditions.length + condition.length > 0
  if (looksFirst || commands.some(([program = '']) => UNDOES.test(program))) return []
  return [...before, ...main, ...after].flatMap(remarkOn)
}

function remarkOn({ argv: [path = '', ...args], ignoresFailure }: CommandLine): readonly string[] {
  const program = programName(path)
  if (ignoresFailure) return []
  if (program === 'docker') return ofIdFile(args)
  const maker = MAKERS.get(program)
  if (!maker?.failsAgain(args)) return []
  return [
    `${[program, ...args].join(' ')} fails on what an earlier start has made, as after a reboot: expected ${maker.remedy}`,
  ]
}

/** Docker leaves the file, also with `--rm`. One in a directory below /run may go with its unit, by `RuntimeDirectory=`. */
function ofIdFile(args: readonly string[]): readonly string[] {
  const path = /(?:^| )--cidfile[ =](\S+)/.exec(args.join(' '))?.[1] ?? ''
  const stays = isKept(path) || /^(?:\/var)?\/run\/[^/$]+$/.test(path)
  return stays ? [`--cidfile ${path} fails on the file of an earlier start: expected an rm -f of it before`] : []
}
