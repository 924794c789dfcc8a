// What a unit's [X-Fleet] asks of its machine and its neighbours, as the judge reads it. The reference has code for the same
// rules, which judges do not call: a mistake in there would be measured by itself.

import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'

type Requirements = Unit['requirements']

/** MachineID: the whole id, or the eight characters of it that fleetctl shows. */
export const isItsMachine = ({ machineId: wanted }: Pick<Requirements, 'machineId'>, machine: MachineId): boolean =>
  wanted === undefined || [machine, machine.substring(0, 8)].includes(wanted)

/** MachineMetadata: one of the values for every key. */
export const hasItsMetadata = (
  { metadata: wanted }: Pick<Requirements, 'metadata'>,
  has: ReadonlyMap<string, string>,
): boolean => [...wanted].every(([key, values]) => values.some((value) => has.get(key) === value))

/** Conflicts: whether either of the two names the other. */
export const areInConflict = (one: Unit, other: Unit): boolean =>
  one.name !== other.name && (rulesOut(one, other) || rulesOut(other, one))

/** Replaces: the unit leaves the machine that the other one comes to. */
export const isReplacedBy = ({ name }: Unit, by: Unit): boolean =>
  by.name !== name && isNamed(name, by.requirements.replaces)

const rulesOut = ({ requirements }: Unit, { name }: Unit): boolean => isNamed(name, requirements.conflicts)

/** As far as the judge can tell: a glob about which it has no opinion may name any unit. */
export const mayBeNamed = (name: string, globs: readonly string[]): boolean =>
  globs.some((glob) => glob === name || expressionFor(glob)?.test(name) !== false)

export const isNamed = (name: string, globs: readonly string[]): boolean =>
  globs.some((glob) => glob === name || expressionFor(glob)?.test(name) === true)

const expressions = new Map<string, RegExp | undefined>()
const EXPRESSIONS_MAX = 1_000

function expressionFor(glob: string): RegExp | undefined {
  if (!expressions.has(glob)) {
    if (expressions.size >= EXPRESSIONS_MAX) expressions.clear()
    expressions.set(glob, expressionOf(glob))
  }
  return expressions.get(glob)
}

/** A star, a question mark, a class of plain characters and ranges, an escaped character, any other. */
const PARTS = /\*|\?|\[\^?(?:[^\]\\^-](?:-[^\]\\^-])?)+\]|\\[^]|[^[\\]/gu

/** Undefined: the glob is malformed, or so unusual that the judge has no opinion about it. */
function expressionOf(glob: string): RegExp | undefined {
  const parts = glob.match(PARTS) ?? []
  if (parts.join('') !== glob) return undefined
  const source = parts.map((part) => {
    if (part === '*') return '[^/]*'
    if (part === '?') return '[^/]'
    return part.startsWith('[') ? part : RegExp.escape(part.replace(/^\\/, ''))
  })
  try {
    return new RegExp(`^${source.join('')}$`, 'su')
  } catch {
    return undefined // a range from high to low
  }
}
