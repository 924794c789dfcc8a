// Schedules as the package reads them: a kept find may name kinds of step of one's own, which must be known before it is read.

import { parseSchedule as plainParse, ScheduleInvalid } from '../../schedule/codec.ts'
import type { OwnKinds } from '../../schedule/own-kinds.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { addOwnKinds } from './kinds.ts'

const REMEDY = "for kinds of one's own: parseSchedule(text, { faults, actions })"

/**
 * Reads a schedule from JSON text, which may begin with a byte-order mark.
 * @param own kinds of step that it may name; they stay known until the process ends
 * @throws ScheduleInvalid
 */
export function parseSchedule(text: string, own: OwnKinds): Schedule
/** Of built-in steps, and those that are known already. */
export function parseSchedule(text: string): Schedule // a form by itself, or `texts.map(parseSchedule)` would not compile
export function parseSchedule(text: string, own?: OwnKinds): Schedule {
  if (own) addOwnKinds(own)
  try {
    return plainParse(text)
  } catch (cause) {
    if (!(cause instanceof ScheduleInvalid && /^steps\[\d+\]\.do: unknown step/.test(cause.message))) throw cause
    throw new ScheduleInvalid(`${cause.message}; ${REMEDY}`, { cause })
  }
}
