// What the calendar shows in a run. Where machines have windows, a find may hang on the day alone.

import { hasHours, localTime, startOf, zoneOf } from '../machine/window.ts'
import type { RunResult } from './result.ts'

const MOST_ZONES = 3

/** A line; none where the schedule names no day, or no machine goes by it. */
export function calendarWords(result: RunResult): readonly string[] {
  const { startsAt, topology } = result.schedule
  const zones = new Set(topology.machines.filter(hasHours).map(zoneOf))
  if (startsAt === undefined || zones.size === 0) return []
  const times = [...zones].slice(0, MOST_ZONES).map((zone) => localTime(startOf(startsAt), zone))
  return [`The run begins at ${times.join(', which is ')}.${stormWords(result)}`]
}

/** Windows are exact to the second. */
const LATE_MS = 1_000

function stormWords({ schedule: { stormAt = 0 }, events }: RunResult): string {
  const began = events.find((event) => event.kind === 'phase' && event.phase === 'storm')?.at
  if (stormAt === 0 || began === undefined) return ''
  const due = ` Its steps count from ${seconds(began)} later`
  if (began - stormAt < LATE_MS) return `${due}.`
  return `${due}: the machines came up ${seconds(began - stormAt)} too late, and a step may have missed its window.`
}

const seconds = (ms: number): string => `${Math.round(ms / 1000)} s`
