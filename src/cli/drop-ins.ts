// Drop-ins beside people's unit files. systemd would read them, and fleet does not.

import { readdirSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isRecognised, kindOfUnit } from '../fleet/unit-file/names.ts'
import { notice } from './notice.ts'

export const isDropIn = (file: string): boolean =>
  file.endsWith('.conf') && dirname(file).endsWith('.d') && isRecognised(dirname(file).slice(0, -'.d'.length))

/** Those that lie beside the unit's file, and that systemd would read for the unit. */
export const dropInsOf = (file: string, unit: string): readonly string[] =>
  [basename(file), unit, kindOfUnit(unit)].flatMap((name) => confsIn(join(dirname(file), `${name}.d`)))

function confsIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).flatMap((name) => (/^[^.].*\.conf$/.test(name) ? join(folder, name) : []))
  } catch {
    return [] // mostly there is no such folder, and the unit does not need it
  }
}

export const warnOfDropIn = (file: string): void =>
  notice('left out', `${file}: fleet takes no drop-ins, so its unit runs without it`)
