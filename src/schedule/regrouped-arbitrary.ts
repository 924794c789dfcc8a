// A machine changes its reboot group in the middle of a reboot (see late-changes-arbitrary.ts).

import { reboots } from '../actions/ask-reboot.ts'
import { membersOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { below, oneOf } from './chance.ts'
import { namedBy } from './kinds.ts'
import type { Schedule, Step } from './schedule.ts'

/**
 * While a machine reboots under the lock of its group it is taken over into another one, where nobody reboots for now, nor by hand.
 * Every second time it hears nothing when it first looks for its old slot.
 */
export function regrouped({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const rebootable = reboots(topology)
  const able = topology.machines.filter(
    ({ id, strategy, channel, ...machine }) =>
      strategy === 'etcd-lock' && channel !== undefined && machine.spare !== true && rebootable.includes(id),
  )
  const machine = oneOf(able, chance, 9)?.id
  if (machine === undefined || membersOf(topology).length === 0) return []
  const plusMs = below(tuning.goodAfterMs, chance, 10)
  const unheard: Step = {
    when: { on: 'boot.good', machine, plusMs: 0 },
    ...{ do: 'lose-answer', machine, calls: 'reads', applied: false, forMs: 2 * tuning.callTimeoutMs },
  }
  // also by hand it would reboot beside its old group; said twice, since the store may be away at first
  const closed = { do: 'set-max', group: CLOSED, max: 0 } as const
  return [
    { when: { at: 0 }, ...closed },
    { when: { at: firstWriteMs(tuning) }, do: 'ask-reboot', machine },
    { when: { on: 'boot.started', machine, plusMs }, do: 'configure', machine, text: REGROUPING },
    ...(below(2, chance, 24) === 0 ? [] : [unheard]),
    { when: { on: 'boot.good', machine, plusMs: tuning.callTimeoutMs }, ...closed },
    { when: { on: 'boot.good', machine, plusMs: 5 * tuning.callTimeoutMs }, do: 'operator-reboot', machine },
  ]
}

const CLOSED = 'closed'
const REGROUPING = `LOCKSMITHD_GROUP=${CLOSED}\nREBOOT_STRATEGY=off\n`

/** How long the group takes to be closed, at most, by a store that is well. A member that reboots meanwhile may take the write with it. */
const firstWriteMs = ({ callTimeoutMs }: Tuning): number => Math.ceil(callTimeoutMs / 10)

/**
 * A store that is full, or whose members fail or reboot from the beginning, may fail to close the group both times, and in a hunt without
 * `set-max` nobody tries. A reboot by hand would then break promises on any platform.
 */
export function keptClosed({ topology, tuning, steps }: Schedule): readonly Step[] {
  const members = membersOf(topology)
  const hitsFirstWrite = (step: Step): boolean =>
    'at' in step.when && step.when.at < firstWriteMs(tuning) && namedBy(step).some((id) => members.includes(id))
  const isTried = steps.some((step) => step.do === 'set-max')
  if (isTried && !steps.some((step) => step.do === 'fill-store' || hitsFirstWrite(step))) return steps
  const moved = steps.flatMap((step) => (step.do === 'configure' && step.text === REGROUPING ? [step.machine] : []))
  return steps.filter((step) => step.do !== 'operator-reboot' || !moved.includes(step.machine))
}
