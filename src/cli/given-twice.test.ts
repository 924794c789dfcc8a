import { Command } from 'commander'
import { expect, test } from '@jest/globals'
import { tellOfRepeats } from './given-twice.ts'

test.each([
  ['--one a --one b --one c', ['--one is given more than once, and only the last one counts']],
  ['--one a --one a', []],
  ['--many a --many b --flag --flag', []],
])('%s', (typed, told) => {
  const command = new Command()
    .option('--one <value>')
    .option('--many <value>', '', (value, others?: string[]) => [...(others ?? []), value])
    .option('--flag')
  const lines: string[] = []
  tellOfRepeats(command, (line) => lines.push(line))
  command.parse(typed.split(' '), { from: 'user' })
  expect(lines).toEqual(told)
})
