// What an update engine tells of its work, and when it has none.

import type { Event, EventOf } from '../../history/event.ts'
import { GOES_ON } from '../../updates/omaha/codes.ts'

export const TOLD = [
  'update.checked',
  'update.installed',
  'update.failed',
  'update.refused',
  'machine.configured',
] as const
export type Told = EventOf<(typeof TOLD)[number]>

export const isTold = (event: Event): event is Told => TOLD.some((kind) => kind === event.kind)

/** It is not at an update; and whoever had no answer waits longer. */
export function isAtRest(event: Told): boolean {
  if (event.kind !== 'update.checked') return event.kind !== 'machine.configured'
  const { result, why } = event
  return result !== 'no-answer' && (result !== 'update' || (why !== undefined && why !== GOES_ON))
}

/** It is at no update either, and may wait for as long as `maxBackoffMs` has it. */
export const isUnanswered = (event: Told): boolean => event.kind === 'update.checked' && event.result === 'no-answer'
