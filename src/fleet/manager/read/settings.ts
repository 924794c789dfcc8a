// The options of a unit file as systemd counts them: of a single value the last one that makes sense stands, lists grow with
// each, and an empty assignment takes back what a list had before.
//
// Source: systemd.syntax(7); src/core/load-fragment.c. What systemd does not know or cannot read it passes over.

import type { UnitOption } from '../../unit-file/unit-file.ts'
import { joinedOptions } from './lines.ts'
import type { Expand } from './specifiers.ts'
import { parseTimeSpan } from './time-span.ts'

const TRUE: ReadonlySet<string> = new Set(['1', 'yes', 'y', 'true', 't', 'on'])
const FALSE: ReadonlySet<string> = new Set(['0', 'no', 'n', 'false', 'f', 'off'])

/** Undefined: the text makes no sense there. */
export type Reader<Value> = (text: string, name: string) => Value | undefined

/** The keys are names of settings. */
type Names = Readonly<Record<string, unknown>>

export function flagOf(text: string): boolean | undefined {
  const word = text.toLowerCase()
  return TRUE.has(word) || (FALSE.has(word) ? false : undefined)
}

const NONE: readonly UnitOption[] = []

export class Settings {
  readonly #sections = new Map<string, UnitOption[]>()

  constructor(options: readonly UnitOption[]) {
    for (const option of joinedOptions(options)) {
      const section = this.#sections.get(option.section)
      if (section) section.push(option)
      else this.#sections.set(option.section, [option])
    }
  }

  /** All values of an option, in order, as they were written. */
  list(section: string, name: string): readonly string[] {
    let values: string[] | undefined
    for (const option of this.#sections.get(section) ?? NONE) {
      if (option.name !== name) continue
      if (option.value.trim() === '') values = undefined
      else (values ??= []).push(option.value)
    }
    return values ?? []
  }

  /** The options of a section whose names are among these, in the order of the file. */
  among(section: string, names: Names): readonly UnitOption[] {
    return (this.#sections.get(section) ?? NONE).filter(({ name }) => Object.hasOwn(names, name))
  }

  /**
   * What can be read of one list to which several settings add.
   * @param expand absent: they take no specifiers
   */
  all<Value>(section: string, names: Names, read: Reader<Value>, expand?: Expand): readonly Value[] {
    let values: Value[] = []
    for (const option of this.among(section, names)) {
      if (option.value === '') values = []
      const found = option.value === '' ? undefined : this.read(option, read, expand)
      if (found !== undefined) values.push(found)
    }
    return values
  }

  /** The last value that can be read; several names may stand for one setting. */
  last<Value>(section: string, names: readonly string[], read: Reader<Value>, expand?: Expand): Value | undefined {
    const options = this.#sections.get(section) ?? NONE
    for (let i = options.length - 1; i >= 0; i--) {
      const option = options[i] as UnitOption
      const found = names.includes(option.name) ? this.read(option, read, expand) : undefined
      if (found !== undefined) return found
    }
    return undefined
  }

  /** Of a setting that stood under `[Service]` once and is still taken there, what the later section says. */
  moved<Value>(inUnit: Value | undefined, inService: Value | undefined): Value | undefined {
    if (inUnit === undefined || inService === undefined) return inUnit ?? inService
    const sections = [...this.#sections.keys()]
    return sections.indexOf('Unit') > sections.indexOf('Service') ? inUnit : inService
  }

  /** One option, or one word of it. */
  read<Value>({ name, value }: UnitOption, read: Reader<Value>, expand?: Expand): Value | undefined {
    const text = expand ? expand(value) : value
    return text === undefined ? undefined : read(text, name)
  }

  /** One of some words. */
  oneOf<Value extends string>(section: string, name: string, values: readonly Value[]): Value | undefined {
    return this.last(section, [name], (text) => values.find((value) => value === text))
  }

  /** Milliseconds, perhaps Infinity. */
  span(section: string, ...names: readonly string[]): number | undefined {
    return this.last(section, names, parseTimeSpan)
  }

  flag(section: string, name: string): boolean | undefined {
    return this.last(section, [name], flagOf)
  }

  /** A whole number, 0 or more. */
  count(section: string, name: string): number | undefined {
    return this.last(section, [name], (text) => (/^\d{1,9}$/.test(text) ? Number(text) : undefined))
  }
}
