// Of an option that takes one value the last one counts, so that a script's can be overruled. Whoever meant both is told.

import type { Command } from 'commander'

/** Before the command reads what was typed. Values are not shown: one may be a password. */
export function tellOfRepeats(command: Command, tell: (line: string) => void): void {
  for (const option of command.options.filter(({ required }) => required)) {
    const given = new Set<string>()
    command.on(`option:${option.name()}`, (value: string) => {
      const gathers = Array.isArray(command.getOptionValue(option.attributeName()))
      if (gathers || given.has(value) || given.add(value).size !== 2) return
      tell(`--${option.name()} is given more than once, and only the last one counts`)
    })
  }
}
