// Late changes (late-changes-arbitrary.ts) to schedules in which machines update themselves.

import { reboots } from '../actions/ask-reboot.ts'
import { membersOf, updatersOf } from '../machine/topology.ts'
import { below, oneOf } from './chance.ts'
import { notApplicable } from './kinds.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

/**
 * The power fails as often as a new release may be tried, each time before the boot can be good. One that was good before stays. It
 * begins early, in the trial boot, or once that was good.
 */
export function powerFailsAgain({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const machines = updatersOf(topology)
  const machine = oneOf(machines, chance, 19)
  if (machine === undefined) return []
  const { bootMs, goodAfterMs, callTimeoutMs, updates } = tuning
  const forMs = 1 + below(bootMs, chance, 20)
  const eachMs = forMs + bootMs + below(goodAfterMs, chance, 21)
  const on = oneOf([undefined, 'boot.slot', 'boot.good'] as const, chance, 126)
  const from = below(on === 'boot.slot' ? goodAfterMs : 8 * callTimeoutMs, chance, 22)
  const times = (updates?.bootTries ?? 1) + below(3, chance, 23)
  return Array.from({ length: times }, (_, index) => ({
    when: delayed(on ? { on, machine, plusMs: from } : { at: from }, index * eachMs),
    ...{ do: 'power-cut', machine, forMs },
  }))
}

/** A machine cannot reach the store for all the time in which its release has to prove healthy, which is no fault of that release. */
export function cutOffOnTrial(
  { topology, tuning: { callTimeoutMs, updates } }: Schedule,
  chance: number,
): readonly Step[] {
  const machine = oneOf(updatersOf(topology), chance, 124)
  if (machine === undefined || updates === undefined || membersOf(topology).length === 0) return []
  const forMs = updates.healthWithinMs + callTimeoutMs
  return [{ when: { on: 'boot.slot', machine, plusMs: 0 }, do: 'cut', machine, direction: 'both', forMs }]
}

/** A rollout is to stop if its first update fails. One machine, which is seldom the first, loses its power in its trial boot. */
export function failsAfterOthers({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const { id: machine, channel: track } = topology.machines.findLast(({ channel }) => channel === 'alpha') ?? {}
  if (machine === undefined || track === undefined) return []
  const when = { on: 'boot.slot', machine, plusMs: below(tuning.goodAfterMs, chance, 48) } as const
  return [
    { when: { at: 0 }, do: 'set-policy', track, policy: { safeMode: false, disableUpdatesOnFailedRollout: true } },
    { when, do: 'power-cut', machine, forMs: 1 + below(tuning.bootMs, chance, 49) },
  ]
}

/** The boot order changes after each of the first, and by each of the second the machine has said how that went. */
const ORDER_CHANGES = [
  ['slot.written', 'update.failed'],
  ['boot.slot', 'boot.good'],
] as const

const DISK_TROUBLES = [{ applied: true }, { applied: false }, { applied: false, refused: true }] as const

/** A disk refuses one of the writes that change the boot order, or does not say what became of it. A reboot then shows what it holds. */
export function diskInDoubt({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const rebootable = reboots(topology)
  const machines = updatersOf(topology).filter((id) => rebootable.includes(id))
  const machine = oneOf(machines, chance, 40)
  const [on, told] = oneOf(ORDER_CHANGES, chance, 41) ?? []
  const trouble = oneOf(DISK_TROUBLES, chance, 42)
  if (machine === undefined || on === undefined || trouble === undefined) return []
  // the engine's note of what it has installed is under way by then, and its answer is the first to be lost
  const count = on === 'slot.written' && trouble.applied ? 2 : 1
  return [
    {
      when: { on, machine, plusMs: 0 },
      ...{ do: 'lose-answer', machine, calls: 'disk', ...trouble, count },
      ...(below(2, chance, 43) === 0 && { oneIn: 2 }),
      forMs: tuning.goodAfterMs + tuning.callTimeoutMs,
    },
    { when: { on: told, machine, plusMs: 0 }, do: 'ask-reboot', machine },
  ]
}

/**
 * A later update first takes its slot out of the boot order, between two other writes. The disk drops some of all three, and the power
 * fails while the slot is written.
 */
export function slotInUse({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const machine = oneOf(updatersOf(topology), chance, 72)
  if (machine === undefined || steps.filter((step) => step.do === 'publish').length < 2) return []
  const { bootMs, callTimeoutMs, stormMs } = tuning
  return [
    {
      when: { on: 'update.installed', machine, plusMs: Math.round(callTimeoutMs / 10) },
      ...{
        do: 'lose-answer',
        machine,
        calls: 'disk',
        applied: false,
        oneIn: 3,
        forMs: Math.max(1, Math.round(stormMs / 3)),
      },
    },
    {
      when: { on: 'slot.writing', machine, nth: 2, plusMs: below(50, chance, 73) },
      ...{ do: 'power-cut', machine, forMs: 1 + below(bootMs, chance, 74) },
    },
  ]
}

/** A machine loses its power in a trial boot, and once it has told of its fallback an operator builds it anew. */
export function replacedAfterFallback({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const machines = updatersOf(topology)
  const machine = oneOf(machines, chance, 44)
  if (machine === undefined) return []
  const { bootMs, goodAfterMs, callTimeoutMs } = tuning
  const forMs = 1 + below(bootMs, chance, 45)
  const replaced = { do: 'replace-machine', machine, forMs } as const
  if (notApplicable(replaced, topology) !== undefined) return []
  return [
    { when: { on: 'boot.slot', machine, plusMs: below(goodAfterMs, chance, 46) }, do: 'power-cut', machine, forMs },
    { when: { on: 'update.rolled-back', machine, plusMs: below(callTimeoutMs, chance, 47) }, ...replaced },
  ]
}
