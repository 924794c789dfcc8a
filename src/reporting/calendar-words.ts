// What the calendar shows in a run. Where machines have windows, a find may hang on the day alone.

import { hasHours, localTime, startOf, zoneOf } from '../machine/window.ts'
import type { RunResult } from './result.ts'

const MOST_ZONES = 3

/** A sentence; none where the schedule names no day, or no machine goes by it. */
export function calendarWords({ schedule: { startsAt, topology } }: RunResult): readonly string[] {
  const zones = new Set(topology.machines.filter(hasHours).map(zoneOf))
  if (startsAt === undefined || zones.size === 0) return []
  const times = [...zones].slice(0, MOST_ZONES).map((zone) => localTime(startOf(startsAt), zone))
  return [`The run begins at ${times.join(', which is ')}.`]
}
