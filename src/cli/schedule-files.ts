// Files that a schedule names in place of their text: `"file": "@my-app@.service"`, relative to the schedule. From here on
// the schedule has the text itself, so that whatever is written of its run can be played again anywhere.

import { isAbsolute, join, resolve } from 'node:path'
import { kindOfUnit } from '../fleet/unit-file/names.ts'
import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import { confKind, isOfZincati } from '../machine/conf/kind.ts'
import { KEYS } from '../machine/conf/update-conf-remarks.ts'
import { writtenIn } from '../machine/conf/written.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { dropInsOf, warnOfDropIn } from './drop-ins.ts'
import { UsageError } from './exit.ts'
import { notice } from './notice.ts'
import { statOf } from './read-text.ts'

export type ReadText = (path: string) => string

/**
 * Says what of the files will have no effect.
 * @param folder that of the schedule
 * @throws UsageError with the step's place, where a file cannot be had or is no unit file
 */
export function withFiles(schedule: Schedule, folder: string, read: ReadText): Schedule {
  const dropIns = new Set<string>()
  const steps = schedule.steps.map((step, index): Step => {
    const at = `steps[${index}]`
    if ('text' in step && step.text?.startsWith('@') === true) {
      const name = step.text.slice(1)
      const text = told(`${at}.text`, () => read(resolve(folder, name)))
      const doubt = step.do === 'configure' ? noUpdateConf(name, text) : undefined
      if (doubt !== undefined) notice('mind', `${at}.text: ${doubt}`)
      return { ...step, text }
    }
    if (!('file' in step) || step.file?.startsWith('@') !== true) return step
    const typed = step.file.slice(1)
    const found = unitAt(isAbsolute(typed) ? typed : join(folder, typed), step.unit)
    const path = resolve(found)
    const file = told(`${at}.file`, () => unitFile(path, read(path)))
    for (const dropIn of dropInsOf(found, step.unit)) dropIns.add(dropIn)
    return { ...step, file }
  })
  for (const file of [...dropIns].toSorted()) warnOfDropIn(file)
  return { ...schedule, steps }
}

/** A machine takes any file of `key=value` without a word. Undefined: this one may be meant for it. */
function noUpdateConf(name: string, text: string): string | undefined {
  const { lines } = writtenIn({ name, text })
  if (isOfZincati(text) || lines.length === 0 || lines.some(({ key }) => KEYS.includes(key))) return undefined
  const better =
    confKind({ name, text }) === 'fleet.conf' ? ': the step set-metadata changes what fleet knows of a machine' : ''
  return `${name} sets nothing that update_engine or locksmithd reads, and is taken for an update.conf${better}`
}

/** In a folder: the unit's own file, or else that of its template. */
function unitAt(path: string, unit: string): string {
  if (statOf(path)?.isDirectory() !== true) return path
  const own = join(path, unit)
  return statOf(own) === undefined ? join(path, kindOfUnit(unit)) : own
}

/** The text, if it is a unit file. */
function unitFile(path: string, text: string): string {
  try {
    parseTypedUnitFile(text)
    return text
  } catch (cause) {
    if (!(cause instanceof UnitFileInvalid)) throw cause
    throw new UsageError(`${path}: ${cause.message}`, { cause })
  }
}

function told(place: string, read: () => string): string {
  try {
    return read()
  } catch (cause) {
    if (!(cause instanceof UsageError)) throw cause
    throw new UsageError(`${place}: ${cause.message}`, { cause })
  }
}
