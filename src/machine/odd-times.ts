// The times of a cluster one by one, and which of them are not those of its pace. Hunts draw such, shrinking takes back those that play
// no part, and a report names what is left.

import { QUICK_FLEET, QUICK_UPDATES, REALISTIC_FLEET, REALISTIC_UPDATES, type Tuning } from './tuning.ts'

const OF_MACHINES = [
  'bootMs',
  'goodAfterMs',
  'callTimeoutMs',
  'electionMs',
  'lockBackoffMs',
  'lockBackoffMaxMs',
  'reconcileMs',
] as const
const OF_UPDATES = [
  'initialMs',
  'fuzzMs',
  'periodicMs',
  'quickMs',
  'maxBackoffMs',
  'payloadBackoffMs',
  'fetchStallMs',
  'healthWithinMs',
] as const
const OF_FLEET = [
  'ttlSeconds',
  'engineTtlSeconds',
  'engineIntervalMs',
  'agentIntervalMs',
  'stopTimeoutMs',
  'fenceMs',
  'drainMs',
] as const

/** One field of a tuning. */
export interface Time {
  /** As it stands in a file: `fleet.fenceMs`. */
  readonly path: string
  /** Undefined: that cluster has no such time. */
  readonly in: (tuning: Tuning) => number | undefined
  readonly set: (tuning: Tuning, value: number) => Tuning
}

/** Not how long a trial may last, which is nothing that a cluster has. */
export const TIMES: readonly Time[] = [
  ...OF_MACHINES.map((name): Time => ({
    path: name,
    in: (tuning) => tuning[name],
    set: (tuning, value) => ({ ...tuning, [name]: value }),
  })),
  ...OF_UPDATES.map((name): Time => ({
    path: `updates.${name}`,
    in: ({ updates }) => updates?.[name],
    set: (tuning, value) => (tuning.updates ? { ...tuning, updates: { ...tuning.updates, [name]: value } } : tuning),
  })),
  ...OF_FLEET.map((name): Time => ({
    path: `fleet.${name}`,
    in: ({ fleet }) => fleet?.[name],
    set: (tuning, value) => (tuning.fleet ? { ...tuning, fleet: { ...tuning.fleet, [name]: value } } : tuning),
  })),
]

export interface OddTime {
  readonly time: Time
  readonly value: number
  /** What the pace has there. */
  readonly usual: number
}

/** A hunt draws no more. With more, the times are somebody's own, and those of no pace. */
export const MOST_ODD_TIMES = 4

const QUICKEST: Tuning = { ...QUICK_UPDATES, fleet: QUICK_FLEET }
const OF_PRODUCTION: Tuning = { ...REALISTIC_UPDATES, fleet: REALISTIC_FLEET }

/** The pace is told by the heartbeat, which is never drawn. */
export function oddTimesIn(tuning: Tuning): readonly OddTime[] {
  const pace = tuning.heartbeatMs === QUICKEST.heartbeatMs ? QUICKEST : OF_PRODUCTION
  return TIMES.flatMap((time) => {
    const [value, usual] = [time.in(tuning), time.in(pace)]
    return value === undefined || usual === undefined || value === usual ? [] : [{ time, value, usual }]
  })
}
