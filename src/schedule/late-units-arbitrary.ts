// Late changes (late-changes-arbitrary.ts) to schedules in which units run.

import { reboots } from '../actions/ask-reboot.ts'
import type { LoseAnswer } from '../faults/lose-answer.ts'
import { delayOf } from '../faults/slowed.ts'
import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { below, inTurn, oneOf } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Schedule, Step } from './schedule.ts'
import { AT_ONCE_MS } from './unit-groups-arbitrary.ts'
import { RESTART_MS } from './ways.ts'
import { busyMs } from './workload-arbitrary.ts'

const startedBy = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => (step.do === 'start-unit' ? [step.unit] : []))

/** Those that are likely to have a unit: of machines that have equally few, fleet takes the first. Losing another one shows little. */
export const busiest = (machines: readonly string[], { steps }: Schedule): readonly string[] =>
  machines.slice(0, Math.ceil(new Set(startedBy(steps)).size / 2))

/** When all else is over, and the units have run for a lease. */
export const whenAllIsOver = (schedule: Schedule): number =>
  Math.min(
    Math.floor(0.9 * schedule.tuning.stormMs),
    busyMs(schedule) + 2_000 * (schedule.tuning.fleet?.ttlSeconds ?? 0),
  )

/**
 * A unit is changed while machines cannot hear of it, and when they are back the store cannot tell them any more. Either keys go
 * meanwhile; or all else is over, they are back before their sessions end, and nothing but a value is another.
 */
export function forgotten(schedule: Schedule, chance: number): readonly Step[] {
  const { callTimeoutMs } = schedule.tuning
  const [through, ...others] = inTurn(firstFleetOf(schedule.topology), chance, 5)
  const unit = oneOf(startedBy(schedule.steps), chance, 6)
  if (through === undefined || others.length === 0 || unit === undefined) return []
  const isBrief = below(2, chance, 28) === 1
  const at = isBrief ? whenAllIsOver(schedule) : 4 * callTimeoutMs + below(4 * callTimeoutMs, chance, 7)
  const after = (calls: number) => ({ at: at + Math.ceil(calls * callTimeoutMs) })
  const forMs = Math.ceil((isBrief ? 1.4 : 3.5) * callTimeoutMs)
  // the store keeps the last change, and takes a call's time to forget the others
  const verbs = isBrief ? (['stop-unit', 'start-unit', 'stop-unit'] as const) : (['destroy-unit'] as const)
  return [
    ...others
      .slice(0, isBrief ? FEW_MACHINES : 1)
      .map((machine): Step => ({ when: { at }, do: 'cut', machine, direction: 'both', forMs })),
    ...verbs.map((verb, index): Step => ({ when: after(0.08 * index), do: verb, machine: through, unit })),
    { when: after(isBrief ? 0.25 : 1.75), do: 'compact' },
  ]
}

/** A unit is made through one machine, and at once asked about through another, whose member or whose watches are behind. */
export function askedElsewhere({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const members = membersOf(topology)
  const made = steps.find((step) => step.do === 'start-unit')
  if (made === undefined || !('at' in made.when) || members.length < 2) return []
  const others = firstFleetOf(topology).filter((id) => id !== made.machine)
  const machine = oneOf(others, chance, 70)
  // a machine asks its own member, or else the first one
  const member = members.find((id) => id === machine) ?? members[0]
  if (machine === undefined || member === undefined) return []
  const { when, unit } = made
  const delayMs = delayOf(0.4 * tuning.electionMs)
  const behind = { when, machine: member, forMs: 2 * tuning.callTimeoutMs }
  const lags: readonly Step[] = [
    { ...behind, do: 'isolate-member' },
    { ...behind, do: 'slow-peers', delayMs },
    { ...behind, do: 'slow-watches', machine, delayMs },
  ]
  const verb = oneOf(['start-unit', 'start-unit', 'stop-unit', 'destroy-unit'] as const, chance, 123) ?? 'start-unit'
  return [
    ...inTurn(lags, chance, 71).slice(0, 1),
    { when: { at: when.at + below(delayMs, chance, 72) }, do: verb, machine, unit },
  ]
}

/**
 * A machine is back about when the others give it up, two leases after they heard of it last. Some of what they write by then is made
 * late.
 */
export function backAsGivenUp(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const { callTimeoutMs, fleet } = tuning
  const machine = oneOf(busiest(firstFleetOf(topology), schedule), chance, 73)
  const others = firstFleetOf(topology).filter((id) => id !== machine)
  if (!fleet || machine === undefined || others.length === 0 || membersOf(topology).length === 0) return []
  const ttlMs = 1_000 * fleet.ttlSeconds
  const at = 2 * callTimeoutMs + below(4 * callTimeoutMs, chance, 74)
  const forMs = Math.floor(1.7 * ttlMs) + below(Math.ceil(0.4 * ttlMs), chance, 75)
  const late = { applied: true, lateMs: callTimeoutMs + below(3 * callTimeoutMs, chance, 76) }
  return [{ when: { at }, do: 'cut', machine, direction: 'both', forMs }, ...asTheyGiveUp(others, at, ttlMs, late)]
}

/** What becomes of every second write of these machines, about when they give up one that has been silent since then. */
const asTheyGiveUp = (
  machines: readonly string[],
  silentAt: number,
  ttlMs: number,
  fate: Pick<LoseAnswer, 'applied' | 'lateMs'>,
): readonly Step[] =>
  machines.slice(0, FEW_MACHINES).map((machine) => ({
    when: { at: silentAt + Math.floor(1.6 * ttlMs) },
    ...{ do: 'lose-answer', machine, calls: 'writes', ...fate, oneIn: 2, forMs: Math.ceil(ttlMs / 2) },
  }))

/**
 * A machine that is failing: it loses power, comes back without having left, and a while later is gone for good. Every second time some
 * writes of the others are lost as they give it up, and nothing happens afterwards that would remind them.
 */
export function lostAfterAll(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const { callTimeoutMs, bootMs } = tuning
  const members = membersOf(topology)
  const spared = firstFleetOf(topology).filter((id) => members.length > 2 || !members.includes(id))
  const machine = oneOf(busiest(spared, schedule), chance, 92)
  if (machine === undefined || spared.length < 2) return []
  const at = 2 * callTimeoutMs + below(2 * callTimeoutMs, chance, 93)
  const forMs = 1 + below(Math.ceil(callTimeoutMs / 4), chance, 94)
  const goneAt = at + forMs + bootMs + below(4 * callTimeoutMs, chance, 95)
  const ttlMs = 1_000 * (tuning.fleet?.ttlSeconds ?? 0)
  const others = below(2, chance, 196) === 0 ? firstFleetOf(topology).filter((id) => id !== machine) : []
  return [
    { when: { at }, do: 'power-cut', machine, forMs },
    { when: { at: goneAt }, do: 'power-cut', machine },
    ...asTheyGiveUp(others, goneAt, ttlMs, { applied: false }),
  ]
}

/**
 * One short fault when all else is over and the units have run for a lease. What a cluster has to ride out is judged only where it was
 * well before, and most schedules never leave it alone for so long.
 */
export function outOfTheBlue(schedule: Schedule, chance: number): readonly Step[] {
  const { topology, tuning } = schedule
  const { callTimeoutMs, fleet } = tuning
  const machine = oneOf(busiest(firstFleetOf(topology), schedule), chance, 77)
  const member = oneOf(membersOf(topology), chance, 78)
  if (!fleet || machine === undefined || member === undefined) return []
  const when = { at: whenAllIsOver(schedule) }
  const forMs = 1 + below(Math.ceil(callTimeoutMs / 2), chance, 79)
  const faults: readonly Step[] = [
    { when, do: 'crash-daemon', machine, daemon: 'fleet', forMs },
    { when, do: 'cut', machine, direction: 'both', forMs },
    { when, do: 'hang', machine, forMs },
    { when, do: 'kill-member', machine: member, forMs },
  ]
  const fault = oneOf(faults, chance, 80)
  return fault ? [fault] : []
}

/** fleet is started anew on one machine after the other, as when it is upgraded: whichever has a unit at work has to take it over. */
export function fleetRestarted({ topology, tuning: { callTimeoutMs } }: Schedule, chance: number): readonly Step[] {
  const from = callTimeoutMs + below(4 * callTimeoutMs, chance, 113)
  const apartMs = below(Math.ceil(callTimeoutMs / 2), chance, 114)
  return firstFleetOf(topology)
    .slice(0, FEW_MACHINES)
    .map((machine, index) => ({
      when: { at: from + index * apartMs },
      do: 'crash-daemon',
      machine,
      daemon: 'fleet',
      forMs: RESTART_MS,
    }))
}

/** A broken client garbles the record of a unit that has had time to start. Drawn by itself it mostly names one that is not there. */
export function garbledInUse({ tuning: { callTimeoutMs }, steps }: Schedule, chance: number): readonly Step[] {
  // few are global, and they are told apart from the rest everywhere
  const globals = startedBy(steps.filter((step) => 'file' in step && step.file?.includes('Global=true')))
  const unit = oneOf(globals, chance, 107) ?? oneOf(startedBy(steps), chance, 107)
  if (unit === undefined) return []
  return [
    { when: { at: 3 * callTimeoutMs + below(4 * callTimeoutMs, chance, 108) }, do: 'garble-state', unit, state: '' },
  ]
}

/** So many units at most are named in one order. */
const MOST_TOGETHER = 3

/** An operator unloads units and brings them back, all by one command each time, as in `fleetctl start a b c`. */
export function askedTogether(schedule: Schedule, chance: number): readonly Step[] {
  const units = [...new Set(startedBy(schedule.steps))].slice(0, MOST_TOGETHER)
  return units.length < 2 ? [] : broughtBack(units, schedule, chance)
}

/** The same with one, while the others stay where they are: where it goes then is no matter of which request came first. */
export function askedAlone(schedule: Schedule, chance: number): readonly Step[] {
  const unit = oneOf([...new Set(startedBy(schedule.steps))].slice(1), chance, 112)
  return unit === undefined ? [] : broughtBack([unit], schedule, chance)
}

function broughtBack(
  units: readonly string[],
  { topology, tuning: { callTimeoutMs } }: Schedule,
  chance: number,
): readonly Step[] {
  const machine = oneOf(firstFleetOf(topology), chance, 29)
  if (machine === undefined) return []
  const from = 4 * callTimeoutMs + below(8 * callTimeoutMs, chance, 30)
  const verbs = ['unload-unit', below(2, chance, 31) === 0 ? 'load-unit' : 'start-unit'] as const
  return verbs.flatMap((verb, round) =>
    units.map((unit, index) => ({
      when: { at: from + round * callTimeoutMs + below(AT_ONCE_MS, chance, 32 + index) },
      ...{ do: verb, machine, unit },
    })),
  )
}

/**
 * A machine is removed for good, and some of what it says last is lost: it cannot give back all that it has. Or the store is
 * full, and refuses to give its units to others.
 */
export function leavesUnheard(schedule: Schedule, chance: number): readonly Step[] {
  const { topology } = schedule
  const { callTimeoutMs } = schedule.tuning
  const members = membersOf(topology)
  const workers = firstFleetOf(topology).filter((id) => !members.includes(id))
  const machine = oneOf(busiest(workers, schedule), chance, 24)
  if (machine === undefined || workers.length < 2) return []
  const at = 4 * callTimeoutMs + below(8 * callTimeoutMs, chance, 25)
  const leaves: Step = { when: { at }, do: 'remove-machine', machine }
  if (below(3, chance, 36) === 0) return [leaves, { when: { at }, do: 'fill-store', forMs: 2 * callTimeoutMs }]
  return [
    leaves,
    {
      // at any pace it is gone after a few calls, unless a unit is slow to stop
      when: { at: at + below(AT_ONCE_MS, chance, 26) },
      ...{ do: 'lose-answer', machine, calls: 'writes', applied: false, count: 1 + below(3, chance, 27) },
      forMs: callTimeoutMs,
    },
  ]
}

/** A machine is removed for good while it is at the lock, over a slow line: what it has begun goes on for as long as it takes to leave. */
export function leavesAtTheLock({ topology, tuning: { callTimeoutMs } }: Schedule, chance: number): readonly Step[] {
  const [members, rebootable] = [membersOf(topology), reboots(topology)]
  const workers = firstFleetOf(topology).filter((id) => !members.includes(id) && rebootable.includes(id))
  const machine = oneOf(workers, chance, 98)
  if (machine === undefined || workers.length < 2 || members.length === 0) return []
  const at = below(8 * callTimeoutMs, chance, 99)
  const delayMs = delayOf(callTimeoutMs / 6)
  return [
    { when: { at }, do: 'slow-link', machine, delayMs, forMs: 2 * callTimeoutMs },
    { when: { at: at + 3 * delayMs }, do: 'ask-reboot', machine },
    // there and back for its read of the semaphore, and again for its write
    { when: { at: at + 3 * delayMs + below(4 * delayMs, chance, 104) }, do: 'remove-machine', machine },
  ]
}
