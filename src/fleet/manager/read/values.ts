// Paths and names of units, as systemd takes them wherever a setting has one.
//
// Source: src/shared/parse-helpers.c, path_simplify_and_warn; src/basic/unit-name.c; systemd.unit(5), "Description".

import { nameInfo } from '../../unit-file/names.ts'
import type { UnitName } from '../../unit.ts'

/** Without slashes and dots that say nothing; undefined: it is not absolute, or has a `..`. */
export function pathOf(text: string): string | undefined {
  const parts = text.split('/').filter((part) => part !== '' && part !== '.')
  return text.startsWith('/') && !parts.includes('..') ? `/${parts.join('/')}` : undefined
}

const PLAIN = /^[\w:\-.\\]+\.(?:service|socket|target|device|mount|automount|swap|timer|path|slice|scope)$/
const INSTANCE = /^[\w:\-.\\]+@[\w:\-.\\@]+\.(?:service|socket|target|timer|path)$/

/** The unit that a word in the file of `by` names. A template stands for its instance of the same name. */
export function unitNamed(word: string, by: UnitName): UnitName | undefined {
  if (!word.includes('@')) return PLAIN.test(word) ? word : undefined
  const { instance = '', prefix = '' } = nameInfo(by) ?? {}
  const name = word.replace('@.', `@${instance === '' ? prefix : instance}.`)
  return INSTANCE.test(name) ? name : undefined
}
