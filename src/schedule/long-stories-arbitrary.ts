// Draws groups of steps that take their time, and would hardly ever coincide if they were drawn one by one.

import fc from 'fast-check'
import { reboots } from '../actions/ask-reboot.ts'
import { SWITCHED_OFF, WRONG_FILES } from '../actions/configure.ts'
import { delayOf } from '../faults/slowed.ts'
import type { Setting } from '../machine/setting.ts'
import { membersOf, updatersOf } from '../machine/topology.ts'
import { engineTrouble } from './interrupted-arbitrary.ts'
import type { Step, When } from './schedule.ts'

/**
 * A machine goes down with the lock and stays away for long, while others wait for it and back off as far as they do. Then it comes
 * back, or an operator frees its slot. Undefined: nothing can be locked.
 */
export function slotHeldLong({ topology, tuning }: Setting): fc.Arbitrary<readonly Step[]> | undefined {
  const [machines, members] = [reboots(topology), membersOf(topology)]
  if (machines.length < 2 || members.length === 0) return undefined
  const { lockBackoffMaxMs, callTimeoutMs, stormMs } = tuning
  return fc
    .record({
      order: fc.shuffledSubarray([...machines], { minLength: 2, maxLength: Math.min(3, machines.length) }),
      at: fc.nat({ max: 2 * callTimeoutMs }),
      plusMs: fc.nat({ max: 20 }),
      forMs: fc.integer({ min: lockBackoffMaxMs, max: Math.max(lockBackoffMaxMs, Math.floor(stormMs / 3)) }),
      how: fc.constantFrom('power-cut' as const, 'power-cut' as const, 'hang' as const),
      freed: fc.boolean(),
    })
    .map(({ order: [machine = '', ...others], at, plusMs, forMs, how, freed }) => {
      const when = { on: 'lock.granted' as const, machine, plusMs }
      return [
        { when: { at }, do: 'ask-reboot', machine },
        { when, do: how, machine, forMs },
        ...others.map((other): Step => ({ when, do: 'ask-reboot', machine: other })),
        ...(freed ? [{ when: { ...when, plusMs: Math.ceil(0.8 * forMs) }, do: 'unlock' as const, machine }] : []),
      ]
    })
}

/**
 * A machine is given a file that its daemons refuse, or that switches something off, and later one that is right. What the later one
 * leaves out is as it was delivered. Undefined: no machine reads any.
 */
export function configuredWrongly({ topology, tuning }: Setting): fc.Arbitrary<readonly Step[]> | undefined {
  const updaters = new Set(updatersOf(topology))
  const machines = topology.machines.filter(({ id }) => updaters.has(id))
  if (machines.length === 0) return undefined
  const rebootMs = tuning.bootMs + tuning.goodAfterMs
  return fc
    .record({
      spec: fc.constantFrom(...machines),
      text: fc.constantFrom(...WRONG_FILES, ...SWITCHED_OFF),
      hasStrategy: fc.boolean(),
      at: fc.nat({ max: 4 * rebootMs }),
      laterMs: fc.integer({ min: tuning.callTimeoutMs, max: 4 * rebootMs + tuning.callTimeoutMs }),
    })
    .map(({ spec: { id: machine, channel, strategy }, text, hasStrategy, at, laterMs }) => [
      { when: { at }, do: 'configure', machine, text },
      { when: { at: at + laterMs }, do: 'configure', machine, channel, ...(hasStrategy && { strategy }) },
    ])
}

/**
 * A machine asks for the lock over a slow line while its window closes or opens: what was so when it asked is not when it is answered.
 * Undefined: there is no window, or nothing can be locked.
 */
export function askedOverEdge(
  { topology, tuning: { callTimeoutMs } }: Setting,
  edges: readonly number[],
): fc.Arbitrary<readonly Step[]> | undefined {
  const machines = reboots(topology)
  if (edges.length === 0 || machines.length === 0 || membersOf(topology).length === 0) return undefined
  const delayMs = delayOf(callTimeoutMs / 3) // there and back in time, and two calls are needed
  return fc
    .record({
      machine: fc.constantFrom(...machines),
      edge: fc.constantFrom(...edges),
      beforeMs: fc.nat({ max: 2 * callTimeoutMs }),
    })
    .map(({ machine, edge, beforeMs }) => {
      const at = Math.max(0, Math.ceil(edge) - beforeMs)
      return [
        { when: { at }, do: 'slow-link', machine, delayMs, forMs: 3 * callTimeoutMs },
        { when: { at }, do: 'ask-reboot', machine },
      ]
    })
}

/**
 * Nobody may reboot while a release is installed, and meanwhile a newer one comes: machines have one update waiting and are at the
 * next. Every second time one of them has trouble with that. Undefined: nobody would have to wait.
 * @param newer steps that publish a release at a time
 */
export function overtakenWhileWaiting(
  setting: Setting,
  newer: (instants: fc.Arbitrary<When>) => fc.Arbitrary<readonly Step[]>,
): fc.Arbitrary<readonly Step[]> | undefined {
  const { topology, tuning } = setting
  const updaters = new Set(updatersOf(topology))
  const locked = topology.machines.filter(({ id, strategy }) => updaters.has(id) && strategy === 'etcd-lock')
  if (locked.length === 0 || membersOf(topology).length === 0) return undefined
  const { initialMs = 0, fuzzMs = 0, periodicMs = 0 } = tuning.updates ?? {}
  // a release takes some calls to reach the machines' channel, which at a quick pace is longer than from one check to the next
  const onItsWayMs = 3 * tuning.callTimeoutMs
  const checkedMs = onItsWayMs + initialMs + fuzzMs
  return fc
    .record({
      group: fc.constantFrom(...new Set(locked.map(({ group }) => group))),
      release: newer(fc.record({ at: fc.integer({ min: checkedMs, max: checkedMs + periodicMs }) })),
      laterMs: fc.nat({ max: periodicMs + fuzzMs }),
      trouble: fc.option(
        fc.record({
          machine: fc.constantFrom(...locked.map(({ id }) => id)),
          at: fc.integer({ min: checkedMs, max: checkedMs + 2 * periodicMs }),
          of: engineTrouble(setting),
        }),
        { freq: 2 },
      ),
    })
    .map(({ group, release, laterMs, trouble }) => [
      // first, since a schedule may be cut short: nobody could reboot any more
      { when: { at: checkedMs + onItsWayMs + 2 * periodicMs + laterMs }, do: 'set-max', group, max: 1 },
      { when: { at: 0 }, do: 'set-max', group, max: 0 },
      ...release,
      ...(trouble === null ? [] : [{ when: { at: trouble.at }, ...trouble.of(trouble.machine) }]),
    ])
}
