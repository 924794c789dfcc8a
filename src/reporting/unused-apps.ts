// Keys of `apps` that no unit can mean. It goes by the words of the files, without running them, and in doubt a key is used.

import type { Schedule } from '../schedule/schedule.ts'

/** Without a text where a step only names it. */
export interface NamedUnit {
  readonly name: string
  readonly text?: string | undefined
}

export const unitsNamed = ({ steps }: Pick<Schedule, 'steps'>): readonly NamedUnit[] =>
  steps.flatMap((step) => ('unit' in step ? { name: step.unit, text: 'file' in step ? step.file : undefined } : []))

/** None where there is no unit file: a cluster's file knows of apps before it is given any. */
export function unusedApps(apps: Schedule['apps'], units: readonly NamedUnit[]): readonly string[] {
  const texts = textsOf(units)
  if (apps === undefined || texts.length === 0) return []
  const names = namesIn(units)
  const pieces = new Set([...names].flatMap(piecesOf))
  const open = [...names].filter((name) => FILLED_IN.test(name)).map((name) => name.split(FILLED_IN))
  const isFilledIn = (key: string): boolean =>
    piecesOf(key).every((piece) => pieces.has(piece)) &&
    open.some((fixed) => key.startsWith(fixed[0] ?? '') && key.endsWith(fixed.at(-1) ?? ''))
  const isQuoted = (key: string): boolean => BETWEEN_WORDS.test(key) && texts.some((text) => text.includes(key))
  return Object.keys(apps).filter((key) => !names.has(key) && !isFilledIn(key) && !isQuoted(key))
}

/** All that `apps` could go by: the units, their templates, and each word of their files as a program or as an image. */
export function namesIn(units: readonly NamedUnit[]): ReadonlySet<string> {
  const words = textsOf(units).flatMap((text) => text.split(BETWEEN_WORDS))
  return new Set([
    ...units.flatMap(({ name }) => [name, name.replace(/@.*\./, '@.')]),
    ...words.flatMap((word) => {
      const name = word.replace(/^[-@:+!]+/, '') // what systemd takes before a program
      const bare = name.replace(/@.*$/, '').replace(/:[^/:]*$/, '')
      return [bare, name === bare ? `${bare}:latest` : name]
    }),
  ])
}

const BETWEEN_WORDS = /[\s"'`\\=;&|()<>]+/

/** A specifier or a variable. What it stands for is somewhere in a unit's name or file. */
const FILLED_IN = /%\w|\$\{[^}]*\}|\$\w+/

const piecesOf = (name: string): readonly string[] => name.match(/[\p{L}\d]+/gu) ?? []

const textsOf = (units: readonly NamedUnit[]): readonly string[] => [
  ...new Set(units.flatMap(({ text }) => text ?? [])),
]
