// Files that a schedule names in place of their text: `"file": "@my-app@.service"`, relative to the schedule. From here on
// the schedule has the text itself, so that whatever is written of its run can be played again anywhere.

import { join, resolve } from 'node:path'
import { nameInfo } from '../fleet/unit-file/names.ts'
import { UnitFileInvalid } from '../fleet/unit-file/parse.ts'
import { parseTypedUnitFile } from '../fleet/unit-file/typed.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { UsageError } from './exit.ts'
import { statOf } from './read-text.ts'

export type ReadText = (path: string) => string

/**
 * @param folder that of the schedule
 * @throws UsageError with the step's place, where a file cannot be had or is no unit file
 */
export function withFiles(schedule: Schedule, folder: string, read: ReadText): Schedule {
  const steps = schedule.steps.map((step, index): Step => {
    const at = `steps[${index}]`
    if ('text' in step && step.text?.startsWith('@') === true) {
      return { ...step, text: told(`${at}.text`, () => read(resolve(folder, step.text?.slice(1) ?? ''))) }
    }
    if (!('file' in step) || step.file?.startsWith('@') !== true) return step
    const path = unitAt(resolve(folder, step.file.slice(1)), step.unit)
    const file = told(`${at}.file`, () => unitFile(path, read(path)))
    return { ...step, file }
  })
  return { ...schedule, steps }
}

/** In a folder: the unit's own file, or else that of its template. */
function unitAt(path: string, unit: string): string {
  if (statOf(path)?.isDirectory() !== true) return path
  const own = join(path, unit)
  return statOf(own) === undefined ? join(path, nameInfo(unit)?.template ?? unit) : own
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
