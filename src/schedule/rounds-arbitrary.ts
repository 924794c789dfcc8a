// The same change is made and taken back, round after round, and some writes of each round arrive in the next one.
//
// A late write that meets another state than it was meant for fails at almost any guard. The one that does harm finds all as it was
// (the ABA problem): the same unit on the same machine, the same machine registered again. Amid other steps that hardly ever comes
// about, so this takes the place of a schedule's steps, but for a few of its units.

import { reboots } from '../actions/ask-reboot.ts'
import { firstFleetOf, hasUpdates, membersOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { hasHours } from '../machine/window.ts'
import { below, numbersFrom, pickingBy, scattered } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Operation, Schedule, Step } from './schedule.ts'
import { RESTART_MS } from './ways.ts'
import { unitsOf } from './with-units.ts'

/** Of the schedules whose cluster is fit for it. */
const ONE_IN = 12

/** `late`: the change, with late writes. `again`: without. `other`: another change, which shows what the late writes have left. */
const COURSES = [
  ['late', 'late', 'late', 'again', 'other'],
  ['late', 'other', 'late', 'other', 'late', 'other'],
] as const

const MOST_UNITS = 4

/** What is done in a round. All is as before when it has lasted for `forMs`. */
interface Change {
  readonly first: readonly Operation[]
  /** Half-way through. */
  readonly then?: readonly Operation[]
  readonly forMs: number
}

type Start = Extract<Operation, { readonly do: 'start-unit' }>

/**
 * Undefined: it is not this schedule's turn, or it has no units.
 * @param isFixed its times are somebody's own: the storm is made no longer
 */
export function asRounds(schedule: Schedule, isFixed: boolean): Schedule | undefined {
  const { topology, tuning } = schedule
  const chance = scattered(schedule.seed)
  if (below(ONE_IN, chance, 140) !== 0 || hasUpdates(topology) || membersOf(topology).length === 0) return undefined
  const next = numbersFrom(chance + 141)
  const pick = pickingBy(next)
  const machines = firstFleetOf(topology).slice(0, FEW_MACHINES)
  const units = unitsOf(schedule).slice(0, MOST_UNITS)
  // of machines that have equally few units, fleet takes the first
  const [through, machine] = [pick(machines), pick(machines.slice(0, units.length))]
  if (through === undefined || machine === undefined) return undefined

  const starts = units.map(({ name: unit, text: file }): Start => ({ do: 'start-unit', machine: through, unit, file }))
  const [ofUnits, ofMachine] = [toUnits(starts, tuning), toMachine(machine, schedule, next)]
  const kinds = pick([[ofUnits], [ofMachine], [ofMachine], [ofUnits, ofMachine]]) ?? []
  const oneOfEach = (some: readonly (readonly Change[])[]) => some.flatMap((kind) => pick(kind) ?? [])
  const repeated = oneOfEach(kinds)

  const steps = [...at(0, starts)]
  let begins = 2 * tuning.callTimeoutMs
  for (const round of pick(COURSES) ?? []) {
    if (isFixed && begins >= tuning.stormMs) break
    const changes = round === 'other' ? oneOfEach([ofMachine]) : repeated
    const roundMs = Math.max(...changes.map(({ forMs }) => forMs))
    const late = round === 'late' ? machines.map((each) => lateWrites(each, roundMs, next)) : []
    steps.push(...at(begins, [...late, ...changes.flatMap(({ first }) => first)]))
    steps.push(...changes.flatMap(({ then = [] }) => at(begins + Math.ceil(roundMs / 2), then)))
    begins += roundMs
  }
  const stormMs = isFixed ? tuning.stormMs : Math.max(tuning.stormMs, begins)
  return { ...schedule, tuning: { ...tuning, stormMs }, steps }
}

const at = (ms: number, operations: readonly Operation[]): readonly Step[] =>
  operations.map((operation) => ({ when: { at: ms }, ...operation }))

const toUnits = (starts: readonly Start[], { callTimeoutMs, fleet }: Tuning): readonly Change[] =>
  (['stop-unit', 'unload-unit', 'destroy-unit'] as const).map((verb) => ({
    first: starts.map(({ machine, unit }) => ({ do: verb, machine, unit })),
    then: starts,
    forMs: 2 * callTimeoutMs + 4 * (fleet?.agentIntervalMs ?? 0),
  }))

function toMachine(machine: string, { topology, tuning }: Schedule, next: (most: number) => number): readonly Change[] {
  const { bootMs, goodAfterMs, callTimeoutMs, fleet } = tuning
  const [ttlMs, backMs] = [1_000 * (fleet?.ttlSeconds ?? 0), bootMs + goodAfterMs + 3 * callTimeoutMs]
  const [briefMs, awayMs] = [1 + next(RESTART_MS), ttlMs + next(2 * ttlMs)]
  const mayReboot = reboots(topology).includes(machine) && !topology.machines.some(hasHours) // else it waits for its window
  const rebooted: Change = { first: [{ do: 'ask-reboot', machine }], forMs: backMs }
  return [
    ...(mayReboot ? [rebooted, rebooted] : []),
    { first: [{ do: 'power-cut', machine, forMs: briefMs }], forMs: briefMs + backMs },
    { first: [{ do: 'crash-daemon', machine, daemon: 'fleet', forMs: briefMs }], forMs: briefMs + 2 * callTimeoutMs },
    { first: [{ do: 'revoke-leases', machine }], forMs: ttlMs },
    { first: [{ do: 'cut', machine, direction: 'both', forMs: awayMs }], forMs: awayMs + ttlMs },
  ]
}

/** Its programs try again, and mostly get through. The fault is over a moment before the next one begins. */
const lateWrites = (machine: string, roundMs: number, next: (most: number) => number): Operation => ({
  ...{ do: 'lose-answer', machine, calls: 'writes', applied: true, oneIn: 2 + next(3) },
  ...{ lateMs: Math.ceil(roundMs / 4) + next(roundMs), forMs: Math.floor(0.9 * roundMs) },
})
