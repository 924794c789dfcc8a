// When a unit's program may end by itself, as far as its file and the schedule's `apps` say. No script is run for this: any word may
// be the program or its image, behind `docker run` or a shell. A wrong guess only makes a run a little longer; one that is missing
// makes a unit look as if it ran for ever.

import type { CommandLine } from '../fleet/manager/read/command-line.ts'
import { definitionOf, type ReadOn } from '../fleet/manager/read/definition.ts'
import type { Service } from '../fleet/manager/read/service.ts'
import type { Unit } from '../fleet/unit.ts'
import { behaviourOf } from '../machine/app.ts'
import { type AppSpecs, namesOfImage, specOf } from '../machine/app-spec.ts'

/** A command of a script, as its words. */
type Words = readonly string[]

const ANY_MACHINE: ReadOn = { defaults: { stopTimeoutMs: Infinity }, files: {} }

/**
 * In milliseconds since its start; none: nothing says that it ends.
 * @param file undefined: no step has brought it
 */
export function knownEndsMs(unit: string, file: Unit | undefined, apps: AppSpecs): readonly number[] {
  const read = file && definitionOf(unit, file, ANY_MACHINE)
  if (read?.kind !== 'service') return scriptEndsMs(unit, [], apps)
  const { environment, runtimeMaxMs, watchdogMs } = read.service
  const own = lastingCommands(read.service).flatMap(({ argv }) => scriptEndsMs(unit, scriptOf(argv, environment), apps))
  return [...own, watchdogMs, runtimeMaxMs].filter((ms) => ms <= runtimeMaxMs && ms < Infinity)
}

/** The main ones, and those before and after them that leave a container behind. */
const lastingCommands = ({ commands }: Service): readonly CommandLine[] => [
  ...commands.main,
  ...[...commands['start-pre'], ...commands['start-post']].filter(({ argv }) => MAKES_CONTAINER.test(argv.join(' '))),
]

const MAKES_CONTAINER = /\bdocker (?:container )?(?:create|run) /

const VARIABLE = /\$+\{?(\w+)\}?/g
const END_OF_COMMAND = /[;&|()\n]|\d?[<>]/
/** What is assigned to a variable is a word of its own, and so is its default. */
const END_OF_WORD = /[\s"'\\={}]+|:-/

const scriptOf = (argv: Words, environment: Service['environment']): readonly Words[] =>
  argv
    .join(' ')
    .replace(VARIABLE, (written, name: string) => (Object.hasOwn(environment, name) && environment[name]) || written)
    .split(END_OF_COMMAND)
    .map((command) => command.split(END_OF_WORD).filter((word) => word !== ''))

/** After any one of the commands that take a known time, or after all of them. */
function scriptEndsMs(unit: string, script: readonly Words[], apps: AppSpecs): readonly number[] {
  const app = specOf(apps, unit, script.flat().flatMap(namesOfImage))?.ends?.afterMs
  const parts = [...lengthsMs(script), ...(app === undefined ? [] : [app])]
  return parts.length > 1 ? [...parts, parts.reduce((sum, ms) => sum + ms)] : parts
}

/** How long each command takes of which that is known, in all passes of a `for`. How often a `while` goes round is not known. */
function* lengthsMs(script: readonly Words[]): Generator<number> {
  const loops: number[] = []
  for (const words of script) {
    const list = words.includes('for') ? words.indexOf('in') : -1
    if (list >= 0) loops.push(Math.max(1, words.length - list - 1))
    else if (words.includes('while') || words.includes('until')) loops.push(0)
    else if (words[0] === 'done') loops.pop()
    const ms = loops.reduce((product, passes) => product * passes, commandMs(words))
    if (ms > 0) yield ms
  }
}

/** No program that is known takes more arguments, and a command may have a hundred thousand. */
const MOST_WORDS = 16

/** 0: it is not known. */
function commandMs(words: Words): number {
  let isLimited = false
  for (const [index, word] of words.entries()) {
    isLimited ||= /(?:^|\/)timeout$/.test(word)
    // the limit of `timeout` is written as the time of `sleep` is
    const ms = endMs(words.slice(index, index + MOST_WORDS)) || (isLimited ? endMs(['sleep', word]) : 0)
    if (ms > 0) return ms
  }
  return 0
}

const endMs = (argv: Words): number => behaviourOf(argv)?.ends?.afterMs ?? 0
