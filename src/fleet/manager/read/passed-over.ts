// Lines of a unit file that were likely meant to count, and that systemd passes over with no more than a word in its journal. Which
// settings count is not listed here: the file is read as a machine reads it, and it is noted what that asks for.

import { closestName } from '../../../runtime/meant.ts'
import type { UnitOption } from '../../unit-file/unit-file.ts'
import type { UnitName } from '../../unit.ts'
import { bySettings } from './definition.ts'
import { Settings } from './settings.ts'
import { isUnreadTime } from './timer.ts'

class NotingSettings extends Settings {
  /** The sections in which each name was looked for. */
  readonly asked = new Map<string, Set<string>>()
  readonly unread = new Set<string>()

  override list(section: string, name: string): readonly string[] {
    this.#ask(section, [name])
    return super.list(section, name)
  }

  override among(section: string, names: Readonly<Record<string, unknown>>): readonly UnitOption[] {
    this.#ask(section, Object.keys(names))
    return super.among(section, names)
  }

  override last<Value>(section: string, names: readonly string[], read: (text: string) => Value | undefined) {
    this.#ask(section, names)
    return super.last(section, names, (text) => {
      const value = read(text)
      if (value === undefined && text !== '') for (const name of names) this.unread.add(`${name}=${text}`)
      return value
    })
  }

  #ask(section: string, names: readonly string[]): void {
    for (const name of names) this.asked.set(name, (this.asked.get(name) ?? new Set()).add(section))
  }
}

/** A line each. */
export function passedOverBySystemd(unit: UnitName, options: readonly UnitOption[]): readonly string[] {
  const settings = new NotingSettings(options)
  bySettings(unit.replace('@.', '@1.'), settings, { defaults: { stopTimeoutMs: 0 }, files: {} })
  const { asked, unread } = settings
  const sections = new Set([...asked.values()].flatMap((each) => [...each]))
  const lines = options.flatMap(({ section, name, value }) => {
    if (!sections.has(section) && section !== 'Install') {
      const meant = closestName(section, sections)
      return meant === undefined ? [] : `[${section}] is passed over, expected [${meant}]`
    }
    const [home] = asked.get(name) ?? []
    if (asked.get(name)?.has(section))
      return unread.has(`${name}=${value}`) || isUnreadTime({ section, name, value })
        ? `${name}=${value} is not understood, and passed over`
        : []
    if (home !== undefined) return `${name}= is passed over under [${section}], expected it under [${home}]`
    const meant = name.startsWith('X-') ? undefined : closestName(name, asked.keys())
    return meant === undefined ? [] : `${name}= is passed over, expected ${meant}=`
  })
  return [...new Set(lines)]
}
