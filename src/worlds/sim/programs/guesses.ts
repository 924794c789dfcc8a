// Where only the real machine could tell how a unit's command comes out, it does what the unit expects of it.

import type { Command, Exit } from '../../../fleet/manager/processes.ts'
import { codeOf, exited } from './running.ts'

/**
 * A command that guards a start lets it go on: as with `ConditionPathExists=`, the machine is one for which the unit was written. A main
 * process cannot be made to go on, so its failure says what it rests on.
 */
export function taken(guess: Exit, { role, argv }: Command): Exit {
  const code = role === 'main' ? codeOf(guess) : 0
  return code === 0
    ? exited(0)
    : exited(code, `${argv.join(' ')} exited with ${code}, by a guess at what only the real machine can tell`)
}

/**
 * A process of a unit whose start or stop may be a program of which nothing is known: `ExecStart=/opt/run.sh` with
 * `ExecStop=docker stop web`, or `ExecStop=/opt/stop.sh`. The one is taken to reach the other.
 */
interface Part {
  readonly command: Command
  /** `actsUnseen`: see Order. */
  readonly heard: { readonly actsUnseen: boolean }
}

/**
 * How a command comes out that has looked in vain for a container which such a program may have made. A stop goes on. A start cannot,
 * and says why it may on the real machine.
 * @param others the processes that its unit has had in this boot
 */
export function withUnseenContainer({ role }: Command, exit: Exit, others: readonly Part[]): Exit {
  if (exit.says?.includes('No such container') !== true) return exit
  const maker = others.findLast(({ command, heard }) => heard.actsUnseen && !command.role.startsWith('stop'))
  if (maker === undefined) return exit
  if (role.startsWith('stop')) return exited(0)
  const hint = `if ${maker.command.argv.join(' ')} makes it, only containers can show that`
  return { ...exit, says: `${exit.says} (${hint})` }
}

/** Whether a command of a stop may have ended the main process in a way that is not simulated. */
export const mayEndUnseen = (stop: Part, main: Part): boolean =>
  stop.heard.actsUnseen || (main.heard.actsUnseen && /\bdocker\s/.test(stop.command.argv.join(' ')))
