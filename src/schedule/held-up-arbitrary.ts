// What a machine is asked for while its calls are held up: it is told that nobody knows what became of them, goes on, and has other
// plans by the time at which they are made. Either units change, or the machine reboots again.

import { reboots } from '../actions/ask-reboot.ts'
import { delayOf } from '../faults/slowed.ts'
import { firstFleetOf, membersOf } from '../machine/topology.ts'
import { numbersFrom, pickingBy } from './chance.ts'
import { FEW_MACHINES } from './few-machines.ts'
import type { Schedule, Step, When } from './schedule.ts'
import { lockCallsOf, RESTART_MS } from './ways.ts'

const CHANGES = ['start-unit', 'stop-unit', 'unload-unit', 'destroy-unit'] as const

type Start = Extract<Step, { readonly do: 'start-unit' }>

/**
 * One of the schedule's own units is changed so, and then it is started again, or another one is.
 * @param chance where the choices come from: the same number gives the same steps
 */
export function changedWhileHeldUp(
  { topology, tuning: { callTimeoutMs }, steps }: Schedule,
  chance: number,
): readonly Step[] {
  const below = numbersFrom(chance)
  const pick = pickingBy(below)
  const present = firstFleetOf(topology)
  const started = steps.filter((step): step is Start => step.do === 'start-unit' && 'at' in step.when)
  const [unit, other, machine, through] = [pick(started), pick(started), pick(present), pick(present)]
  if (!unit || !other || machine === undefined || through === undefined || membersOf(topology).length === 0) return []
  const change = pick(CHANGES) ?? 'start-unit'
  const startedAt = 'at' in unit.when ? unit.when.at : 0
  const at = change === 'start-unit' ? startedAt : startedAt + callTimeoutMs + below(2 * callTimeoutMs)
  const next = below(2) === 0 ? unit : other
  return [
    {
      when: { at },
      ...{ do: 'lose-answer', machine, calls: 'writes', applied: true, lateMs: 1 + below(2 * callTimeoutMs) },
      forMs: 1 + below(Math.ceil(callTimeoutMs / 4)),
    },
    ...(change === 'start-unit' ? [] : [{ when: { at }, do: change, machine: through, unit: unit.unit }]),
    { ...next, when: { at: at + below(callTimeoutMs) }, machine: through },
  ]
}

/** What an operator asks for, and what a moment later. */
const TAKEN_BACK = [
  ['start-unit', 'destroy-unit'],
  ['start-unit', 'unload-unit'],
  ['unload-unit', 'start-unit'],
  ['stop-unit', 'start-unit'],
  ['destroy-unit', 'start-unit'],
] as const

interface TakenBack {
  /** When the first order is given. */
  readonly at: number
  /** None where the schedule has that one already. */
  readonly first: readonly Step[]
  readonly second: (when: When) => Step
  /** The machines that are not asked. */
  readonly others: readonly string[]
}

/** Two such orders about the schedule's first unit. Undefined: it has none. */
function takenBack(
  { topology, tuning: { callTimeoutMs }, steps }: Schedule,
  below: (bound: number) => number,
): TakenBack | undefined {
  const made = steps.find((step): step is Start => step.do === 'start-unit')
  const [first, second] = TAKEN_BACK[below(TAKEN_BACK.length)] ?? []
  if (!made || !('at' in made.when) || !first || !second || membersOf(topology).length === 0) return undefined
  const { machine, unit } = made
  const at = made.when.at + (first === 'start-unit' ? 0 : callTimeoutMs + below(2 * callTimeoutMs))
  const order = (verb: typeof first | typeof second, when: When): Step =>
    verb === 'start-unit' ? { ...made, when } : { when, do: verb, machine, unit }
  return {
    at,
    first: first === 'start-unit' ? [] : [order(first, { at })],
    second: (when) => order(second, when),
    others: firstFleetOf(topology).filter((id) => id !== machine),
  }
}

/**
 * An order is taken back at once, and other machines have slow links, one or all: what they do about the first comes after the second, and none
 * of their calls is given up.
 * @param chance as above
 */
export function takenBackAtOnce(schedule: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance)
  const orders = takenBack(schedule, below)
  if (orders === undefined) return []
  const [{ at, first, second, others }, { callTimeoutMs }] = [orders, schedule.tuning]
  const delayMs = delayOf(callTimeoutMs / 6)
  return [
    ...others
      .slice(0, below(2) === 0 ? 1 : FEW_MACHINES)
      .map((machine): Step => ({ when: { at }, do: 'slow-link', machine, delayMs, forMs: callTimeoutMs })),
    ...first,
    second({ at: at + below(3 * delayMs) }),
  ]
}

/** An order has a machine write little more than a unit's state and its claim. */
const MOST_WRITES = 3

/**
 * The first writes about an order are held up, fleet crashes there, and the order is taken back before that runs again. A daemon waits for the end
 * of its own calls, but knows nothing of those of the one before it.
 * @param chance as above
 */
export function takenBackWhileDown(schedule: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 189)
  const orders = takenBack(schedule, below)
  if (orders === undefined || orders.others.length === 0) return []
  const [{ at, first, second, others }, { callTimeoutMs }] = [orders, schedule.tuning]
  const count = 1 + below(MOST_WRITES)
  const late = { calls: 'writes', applied: true, lateMs: callTimeoutMs + below(callTimeoutMs), count } as const
  const last = { on: 'answer.lost', ...(count > 1 && { nth: count }) } as const
  return [
    ...others.slice(0, FEW_MACHINES).flatMap((machine): readonly Step[] => [
      { when: { at }, do: 'lose-answer', machine, ...late, forMs: callTimeoutMs },
      {
        when: { ...last, machine, plusMs: 0 },
        do: 'crash-daemon',
        machine,
        daemon: 'fleet',
        forMs: RESTART_MS,
      },
    ]),
    ...first,
    second({ ...last, plusMs: below(RESTART_MS / 2) }),
  ]
}

/**
 * A machine that has rebooted gives its lock back, which is held up; it is to reboot again at once, and then another machine of its
 * group is. One that asked a FleetLock server may take the lock from the store by then.
 * @param chance as above
 */
export function rebootedWhileHeldUp({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance)
  const rebootable = reboots(topology)
  const able = topology.machines.filter(
    ({ id, strategy, spare }) =>
      !spare && rebootable.includes(id) && (strategy === 'fleetlock' || strategy === 'etcd-lock'),
  )
  const spec = able[below(able.length)]
  if (spec === undefined || membersOf(topology).length === 0) return []
  const { id: machine, group } = spec
  const others = able.filter((other) => other.group === group && other !== spec)
  const other = others[below(others.length)]
  const { callTimeoutMs, goodAfterMs, lockBackoffMs } = tuning
  const halfMs = Math.ceil(callTimeoutMs / 2)
  const laterMs = below(halfMs)
  // Its daemon pauses before it goes on. A server gives a request up, and the machine relies on that: one only outlasts the next order.
  const [leastMs, moreMs] = lockCallsOf(spec) === 'writes' ? [lockBackoffMs, halfMs] : [laterMs, halfMs - laterMs]
  const leavesServer = spec.strategy === 'fleetlock' && spec.channel !== undefined && below(2) === 0
  const back = (plusMs: number) => ({ on: 'boot.good' as const, machine, plusMs })
  return [
    { when: { at: 0 }, do: 'ask-reboot', machine },
    {
      when: { on: 'boot.started', machine, plusMs: below(goodAfterMs) },
      ...{ do: 'lose-answer', machine, calls: lockCallsOf(spec), applied: true },
      ...{ lateMs: 1 + leastMs + below(moreMs), count: 1, forMs: 2 * goodAfterMs },
    },
    ...(leavesServer ? [{ when: back(laterMs), do: 'configure', machine, strategy: 'etcd-lock' } as const] : []),
    {
      when: back(laterMs + (leavesServer ? RESTART_MS : 0)),
      do: leavesServer || below(2) === 0 ? 'ask-reboot' : 'operator-reboot',
      machine,
    },
    ...(other ? [{ when: back(laterMs + below(callTimeoutMs)), do: 'ask-reboot' as const, machine: other.id }] : []),
  ]
}

/**
 * A machine loses power while its calls are held up, and they are made when it is back and knows nothing of them: it has asked for
 * the lock, or for whatever else it was at. Every second time the call by which it puts that right is held up too, and just then it is
 * to reboot after all.
 * @param chance as above
 */
export function outlivesItsBoot({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const below = numbersFrom(chance + 91)
  const rebootable = reboots(topology)
  const able = topology.machines.filter(({ id, spare }) => !spare && rebootable.includes(id))
  const spec = able[below(able.length)]
  if (spec === undefined || membersOf(topology).length === 0) return []
  const { callTimeoutMs, goodAfterMs, reconcileMs } = tuning
  const { id: machine, bootMs = tuning.bootMs } = spec
  const [at, forMs] = [below(2 * callTimeoutMs), Math.ceil(callTimeoutMs / 10)]
  const lateMs = 2 * forMs + bootMs + goodAfterMs + below(2 * callTimeoutMs)
  const heldUp = { do: 'lose-answer', machine, calls: lockCallsOf(spec), applied: true } as const
  const asked: readonly Step[] = [
    { when: { at }, ...heldUp, lateMs, forMs },
    { when: { at }, do: 'ask-reboot', machine },
  ]
  if (below(2) === 0) return [...asked, { when: { at: at + forMs - 1 }, do: 'power-cut', machine, forMs }]
  const lost = (nth: number, plusMs: number) => ({ on: 'answer.lost' as const, machine, nth, plusMs })
  // a server gives a request up, and the machine relies on that
  const latestMs = heldUp.calls === 'writes' ? bootMs + goodAfterMs : 4 * forMs
  const inNextBoot = { lateMs: forMs + below(latestMs), count: 1 }
  return [
    ...asked,
    { when: lost(1, 0), do: 'power-cut', machine, forMs },
    { when: { at: at + lateMs }, ...heldUp, ...inNextBoot, forMs: reconcileMs + callTimeoutMs },
    { when: lost(2, below(forMs)), do: 'ask-reboot', machine },
  ]
}
