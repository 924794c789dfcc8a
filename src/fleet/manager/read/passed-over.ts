// Lines of a unit file that do not do what was likely meant, and of which systemd says no more than a word in its journal. Which
// settings count is not listed here: the file is read as a machine reads it, and it is noted what that asks for.

import { closestName } from '../../../runtime/meant.ts'
import type { UnitOption } from '../../unit-file/unit-file.ts'
import type { UnitName } from '../../unit.ts'
import { commandsOf } from './commands.ts'
import { bySettings } from './definition.ts'
import { writtenForAShell } from './for-a-shell.ts'
import { isLeftOpen, joinedOptions } from './lines.ts'
import { worksOnlyOnce } from './only-once.ts'
import { type Reader, Settings } from './settings.ts'
import type { Expand } from './specifiers.ts'

/** What these stand for is not known here, so a value with one may well be right. */
const OF_INSTANCE_OR_MACHINE = /%[iIfHlmbq]/

class NotingSettings extends Settings {
  /** The sections in which each name was looked for. */
  readonly asked = new Map<string, Set<string>>()
  /** What is to be said of values. */
  readonly unread = new Set<string>()

  override list(section: string, name: string): readonly string[] {
    this.#ask(section, [name])
    return super.list(section, name)
  }

  override among(section: string, names: Readonly<Record<string, unknown>>): readonly UnitOption[] {
    this.#ask(section, Object.keys(names))
    return super.among(section, names)
  }

  override last<Value>(section: string, names: readonly string[], read: Reader<Value>, expand?: Expand) {
    this.#ask(section, names)
    return super.last(section, names, read, expand)
  }

  override read<Value>(option: UnitOption, read: Reader<Value>, expand?: Expand) {
    const { name, value } = option
    const found = super.read(option, read, expand)
    if (found !== undefined || value === '') return found
    if (expand && expand(value) === undefined)
      this.unread.add(`${name}=${value} is passed over: systemd takes no such specifier there`)
    else if (!expand || !OF_INSTANCE_OR_MACHINE.test(value))
      this.unread.add(`${name}=${value} is not understood, and passed over`)
    return found
  }

  #ask(section: string, names: readonly string[]): void {
    for (const name of names) this.asked.set(name, (this.asked.get(name) ?? new Set()).add(section))
  }
}

/** A line each. */
export function passedOverBySystemd(unit: UnitName, written: readonly UnitOption[]): readonly string[] {
  const options = joinedOptions(written)
  const settings = new NotingSettings(options)
  const definition = bySettings(unit.replace('@.', '@1.'), settings, { defaults: { stopTimeoutMs: 0 }, files: {} })
  const lines = [
    ...misplaced(options, settings.asked),
    ...settings.unread,
    ...swallowed(written),
    ...writtenForAShell(options, definition),
    ...worksOnlyOnce(definition, commandsOf({ name: unit, options: written })),
  ]
  return [...new Set(lines)]
}

/** Names and sections that are next to the right ones. */
function misplaced(options: readonly UnitOption[], asked: NotingSettings['asked']): readonly string[] {
  const sections = new Set([...asked.values()].flatMap((each) => [...each]))
  return options.flatMap(({ section, name }) => {
    if (!sections.has(section) && section !== 'Install') {
      const meant = closestName(section, sections)
      return meant === undefined ? [] : `[${section}] is passed over, expected [${meant}]`
    }
    const [home] = asked.get(name) ?? []
    if (asked.get(name)?.has(section)) return []
    if (home !== undefined) return `${name}= is passed over under [${section}], expected it under [${home}]`
    const meant = name.startsWith('X-') ? undefined : closestName(name, asked.keys())
    return meant === undefined ? [] : `${name}= is passed over, expected ${meant}=`
  })
}

const swallowed = (options: readonly UnitOption[]): readonly string[] =>
  options.flatMap((option, index) => {
    const next = options[index + 1]
    return next?.section === option.section && isLeftOpen(option)
      ? `${next.name}= is taken for the rest of ${option.name}=: a comment does not end a line that goes on`
      : []
  })
