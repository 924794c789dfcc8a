// What `%i` and its like stand for in a unit's file.
//
// Source: systemd.unit(5), "Specifiers"; src/shared/specifier.c, src/basic/unit-name.c. A letter that systemd does not know
// makes the whole value unreadable; a percent sign before anything else stands for itself.

import { nameInfo } from '../../unit-file/names.ts'
import type { UnitName } from '../../unit.ts'
import type { MachineFiles } from '../manager.ts'
import { assignments } from './environment-file.ts'

/** Expands the specifiers in a text; undefined: there is one that nobody knows. */
export type Expand = (text: string) => string | undefined

/** What is the same for every unit of the system's own manager. */
const FIXED: Readonly<Record<string, string>> = {
  ...{ '%': '%', a: 'x86-64', C: '/var/cache', E: '/etc', g: 'root', G: '0', h: '/root', L: '/var/log' },
  ...{ s: '/bin/sh', S: '/var/lib', t: '/run', T: '/tmp', u: 'root', U: '0', V: '/var/tmp', Y: '/run/fleet/units' },
  ...{ r: '/system.slice', R: '' },
}

/** Fields of os-release(5). */
const OF_SYSTEM: Readonly<Record<string, string>> = {
  ...{ A: 'IMAGE_VERSION', B: 'BUILD_ID', M: 'IMAGE_ID', o: 'ID', w: 'VERSION_ID', W: 'VARIANT_ID' },
}

export function specifiersOf(unit: UnitName, files: MachineFiles): Expand {
  return (text) => {
    if (!text.includes('%')) return text
    let isKnown = true
    const expanded = text.replace(/%([a-zA-Z0-9%])/g, (_specifier, letter: string) => {
      const value = FIXED[letter] ?? ofUnit(unit, letter) ?? ofMachine(files, letter)
      isKnown &&= value !== undefined
      return value ?? ''
    })
    return isKnown ? expanded : undefined
  }
}

/** The same for the name of a unit, which takes none that may stand for a slash. */
export const inNames =
  (expand: Expand): Expand =>
  (text) =>
    /%[^aAbBgGHijlmMnNopquUvwW]/.test(text) ? undefined : expand(text)

function ofUnit(unit: UnitName, letter: string): string | undefined {
  const { stem = unit, prefix = unit, instance = '' } = nameInfo(unit) ?? {}
  const last = prefix.slice(prefix.lastIndexOf('-') + 1)
  switch (letter) {
    case 'n':
      return unit
    case 'N':
      return stem
    case 'p':
      return prefix
    case 'P':
      return unescaped(prefix)
    case 'i':
      return instance
    case 'I':
      return unescaped(instance)
    case 'j':
      return last
    case 'J':
      return unescaped(last)
    case 'f':
      return `/${unescaped(instance === '' ? prefix : instance)}`
    case 'c':
      return `/system.slice/${unit}`
    case 'd':
      return `/run/credentials/${unit}`
    case 'y':
      return `/run/fleet/units/${unit}`
    default:
      return undefined
  }
}

function ofMachine(files: MachineFiles, letter: string): string | undefined {
  const line = (path: string): string => (files[path] ?? '').trim()
  const host = line('/etc/hostname')
  switch (letter) {
    case 'H':
      return host
    case 'l':
    case 'q':
      return host.split('.')[0]
    case 'm':
      return line('/etc/machine-id')
    case 'b':
      return line('/proc/sys/kernel/random/boot_id').replaceAll('-', '')
    case 'v':
      return line('/proc/sys/kernel/osrelease')
    default: {
      const field = OF_SYSTEM[letter]
      return field && (assignments(files['/etc/os-release'] ?? '')[field] ?? '')
    }
  }
}

/** A dash stands for a slash, `\x2d` for a dash. */
export const unescaped = (text: string): string =>
  text.replace(/-|\\x([0-9a-fA-F]{2})/g, (_found, code?: string) =>
    code === undefined ? '/' : String.fromCharCode(Number.parseInt(code, 16)),
  )
