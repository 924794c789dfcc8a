// What can be typed next, from the commands as they are declared: their names, their options, and what these take.

import type { Argument, Command, Option } from 'commander'
import { FILES } from './scripts.ts'
import { valuesOf } from './values.ts'

/** Something that can be typed, and what it does. */
type Offer = readonly [typed: string, says?: string]

/** bash asks behind these too. */
const REDIRECTS = /^[\d&]?(?:>>?|<)$/

/**
 * What fits where the last of the words stands, a line each.
 * @param program with the commands that the words name declared in full
 */
export async function offersFor(program: Command, words: readonly string[]): Promise<readonly string[]> {
  if (REDIRECTS.test(words.at(-2) ?? '')) return [FILES]
  const word = words.at(-1) ?? ''
  const { command, given, open } = placeOf(program, words.slice(0, -1))
  const [, flag = '', value] = /^(--[^=]+)=(.*)$/s.exec(word) ?? []
  const assigned = flag === '' ? undefined : optionOf(command, flag)
  const option = open ?? assigned
  const offers = option
    ? await taken(option, command, words)
    : word.startsWith('-')
      ? optionsOf(command).flatMap(({ hidden, long, description }): readonly Offer[] =>
          hidden || !long ? [] : [[long, description]],
        )
      : [...(given === 0 ? commandsOf(command) : []), ...(await argument(command, given, words))]
  const [before, begun] = assigned && !open ? [`${flag}=`, value ?? ''] : ['', word]
  return offers
    .filter(([typed]) => typed === FILES || typed.startsWith(begun))
    .map(([typed, says]) => (typed === FILES ? typed : `${before}${typed}${says ? `\t${says.split('\n')[0]}` : ''}`))
}

interface Place {
  readonly command: Command
  /** How many arguments stand there already. */
  readonly given: number
  /** The option whose value is typed next. */
  readonly open: Option | undefined
}

function placeOf(program: Command, words: readonly string[]): Place {
  let [command, given, open] = [program, 0, undefined as Option | undefined]
  for (const word of words) {
    if (open) open = undefined
    else if (word.startsWith('-')) open = takesValue(optionOf(command, word))
    else if (word !== 'help' || given > 0) {
      const next = given === 0 ? command.commands.find((each) => each.name() === word) : undefined
      if (next) command = next
      else given++
    }
  }
  return { command, given, open }
}

const takesValue = (option: Option | undefined): Option | undefined =>
  option?.required === true || option?.optional === true ? option : undefined

/** Those of a command, and of the commands that it is below: `fleetctl --endpoint URL list-units`. */
const optionsOf = (command: Command): readonly Option[] => [
  ...command.createHelp().visibleOptions(command),
  ...(command.parent?.parent ? optionsOf(command.parent) : []),
]

const optionOf = (command: Command, flag: string): Option | undefined =>
  optionsOf(command).find(({ long, short }) => flag === long || flag === short)

const commandsOf = (command: Command): readonly Offer[] =>
  command
    .createHelp()
    .visibleCommands(command)
    .map((each) => [each.name(), each.description()])

const placeholder = ({ flags }: Option): string => /[<[]([^>\]]+)/.exec(flags)?.[1] ?? ''

const taken = async (option: Option, command: Command, words: readonly string[]): Promise<readonly Offer[]> =>
  (option.argChoices ?? (await valuesOf({ command: command.name(), takes: placeholder(option), words }))).map((one) => [
    one,
  ])

async function argument(command: Command, given: number, words: readonly string[]): Promise<readonly Offer[]> {
  const all: readonly Argument[] = command.registeredArguments
  const last = all.at(-1)
  const asked = all[given] ?? (last?.variadic ? last : undefined)
  if (!asked) return []
  const values = asked.argChoices ?? (await valuesOf({ command: command.name(), takes: asked.name(), words }))
  return values.map((one) => [one])
}
