// Commands that people write as they would in a terminal, and of which systemd makes something else without a word.

import type { UnitOption } from '../../unit-file/unit-file.ts'
import type { Definition, Unusable } from './definition.ts'
import { lostIn } from './variables.ts'
import { wordsOf } from './words.ts'

/** A line each. */
export const writtenForAShell = (
  options: readonly UnitOption[],
  definition: Definition | Unusable,
): readonly string[] => [...lostWords(definition), ...options.flatMap(operatorIn)]

const OPERATOR = /^(?:&&?|\|\|?|[12&]?>.*|<|#)$/

function operatorIn({ name, value }: UnitOption): readonly string[] {
  const word = name.startsWith('Exec') ? wordsOf(value).words.find(({ written }) => OPERATOR.test(written)) : undefined
  return word ? [`${word.written} in ${name}= is an argument like any other, since systemd runs no shell`] : []
}

function lostWords(definition: Definition | Unusable): readonly string[] {
  const commands = definition.kind === 'service' ? Object.values(definition.service.commands).flat() : []
  return commands.flatMap(lostIn).map((word) => {
    const [, name, rest] = /^\$([A-Za-z_]\w*)(.+)$/s.exec(word) ?? []
    const remedy = name === undefined ? 'with $$ for $ a shell gets it' : `expected \${${name}}${rest}`
    return `${word} comes to nothing, since systemd takes it for one variable: ${remedy}`
  })
}
