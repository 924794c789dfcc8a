// `hunt --without`: the kinds of step that somebody has typed.

import { suggestion } from '../../runtime/meant.ts'
import { kinds } from '../../schedule/kinds.ts'
import type { Step } from '../../schedule/schedule.ts'
import { UsageError } from '../exit.ts'

const isKind = (name: string): name is Step['do'] => Object.hasOwn(kinds, name)

/**
 * Each once and in one order, so that shards which were told the same in other words are those of one hunt.
 * @param typed names, with commas or spaces between them
 * @throws UsageError
 */
export function kindsNamed(typed: readonly string[]): readonly Step['do'][] {
  const known = Object.keys(kinds)
  const names = typed.flatMap((text) => text.toLowerCase().split(/[\s,]+/)).filter((name) => name !== '')
  const unknown = names.length === 0 ? '' : names.find((name) => !isKind(name))
  if (unknown === undefined) return [...new Set(names.filter(isKind))].toSorted()
  const meant = suggestion(unknown, known) || `, expected some of ${known.join(', ')}`
  throw new UsageError(`--without: there is no kind of step "${unknown}"${meant}`)
}
