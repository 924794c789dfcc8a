// An operator comes back to what was set before (see late-changes-arbitrary.ts). The first change of a thing takes another way through a
// program than the second, and steps that are drawn one by one hardly ever name the same thing twice.

import { endOf } from '../actions/publish.ts'
import { nextVersion } from '../actions/versions.ts'
import { firstFleetOf, membersOf, updatersOf } from '../machine/topology.ts'
import { turnMs } from '../machine/tuning.ts'
import { below, inTurn, oneOf } from './chance.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Schedule, Step, When } from './schedule.ts'

/**
 * A machine is put into a zone, gets a second key, and is put into another zone or into none. Every second time another machine is
 * asked for that, and mostly the one that it is about is off for a part of it. Else the first write may be made only after the last.
 */
export function relabelled({ topology, tuning: { callTimeoutMs } }: Schedule, chance: number): readonly Step[] {
  const [machine, through] = inTurn(firstFleetOf(topology), chance, 81)
  if (machine === undefined) return []
  const [first, last] = oneOf(ZONES_IN_TURN, chance, 82) ?? ['a', null]
  const from = below(4 * callTimeoutMs, chance, 83)
  const changes = [
    { key: 'zone', value: first },
    { key: 'rack', value: '1' },
    { key: 'zone', value: last },
  ]
  const isFromAfar = through !== undefined && below(2, chance, 111) === 0
  const steps = changes.map((change, index): Step => ({
    when: { at: from + 2 * index * callTimeoutMs },
    ...{ do: 'set-metadata', machine, ...(isFromAfar && { through }), ...change },
  }))
  if (!isFromAfar && below(2, chance, 119) === 0) {
    const late = { calls: 'writes', applied: true, lateMs: 5 * callTimeoutMs, count: 1, forMs: callTimeoutMs } as const
    return [{ when: { at: from }, do: 'lose-answer', machine, ...late }, ...steps]
  }
  if (!isFromAfar || below(4, chance, 112) === 0) return steps
  const [at, forMs] = [from + below(4 * callTimeoutMs, chance, 113), 1 + below(8 * callTimeoutMs, chance, 114)]
  return [...steps, { when: { at }, do: 'power-cut', machine, forMs }]
}

const ZONES_IN_TURN = [
  ['a', 'b'],
  ['b', 'a'],
  ['b', null],
] as const

/**
 * The first release is followed by one that is as good or bad, and that is withdrawn: the channel has to find another. Where the first
 * was good it has been barred from there meanwhile, and every second time let in again.
 */
export function withdrawnAfterAll({ topology, tuning, steps }: Schedule, chance: number): readonly Step[] {
  const published = steps.filter((step) => step.do === 'publish')
  const [first] = published
  const version = nextVersion(published.map((step) => step.version))
  const machine = topology.machines.find(({ channel, spare }) => channel === first?.channel && !spare)?.id
  if (first === undefined || version === undefined || machine === undefined) return []
  const { channel, behaviour = 'boots' } = first
  const on = behaviour === 'boots' ? 'update.installed' : endOf(behaviour)
  if (behaviour !== 'boots' && on !== 'update.rolled-back') return []
  const after = (nth: 1 | 2, plusMs: number): When => ({ on, machine, ...(nth > 1 && { nth }), plusMs })
  const next: Step = { ...first, when: after(1, 0), version }
  if (behaviour !== 'boots') return [next, { when: after(2, 0), do: 'withdraw', version }]
  const { callTimeoutMs } = tuning
  const barred = (calls: number, channels: readonly string[]): Step => ({
    when: after(1, calls * callTimeoutMs),
    ...{ do: 'blacklist', version: first.version, channels },
  })
  return [
    next,
    barred(1, [channel]),
    ...(below(2, chance, 84) === 0 ? [] : [barred(2, [])]),
    { when: after(1, 3 * callTimeoutMs + below(turnMs(tuning), chance, 85)), do: 'withdraw', version },
  ]
}

/** One of the requests about releases meets another that goes against it. */
export function contradicted(schedule: Schedule, chance: number): readonly Step[] {
  const stories = schedule.steps.map((step) => against(step, schedule)).filter(({ length }) => length > 0)
  // by kind first: most of them are promotions
  const kinds = [...Map.groupBy(stories, ([first]) => first?.do).values()]
  return oneOf(oneOf(kinds, chance, 86) ?? [], chance, 87) ?? []
}

function against(step: Step, { steps, tuning: { callTimeoutMs } }: Schedule): readonly Step[] {
  const later = (calls: number): When => delayed(step.when, Math.ceil(calls * callTimeoutMs))
  switch (step.do) {
    case 'promote':
      return [{ when: step.when, do: 'blacklist', version: step.version, channels: [step.channel] }]
    case 'mark-floor':
      return [{ when: later(1.5), do: 'withdraw', version: step.version }]
    case 'withdraw': {
      const published = steps.find((other) => other.do === 'publish' && other.version === step.version)
      return published ? [{ ...published, when: later(1) }] : []
    }
    case 'set-policy': {
      if (step.policy.updatesEnabled !== undefined) return []
      const enabled = (calls: number, updatesEnabled: boolean): Step => ({
        ...step,
        when: later(calls),
        policy: { updatesEnabled },
      })
      return [enabled(0.5, false), { ...step, when: later(1) }, enabled(1.5, true)]
    }
    default:
      return []
  }
}

/** A machine that came with its reboots switched off is to take the lock from now on, and is then asked to reboot. */
export function switchedOn({ topology, tuning: { callTimeoutMs } }: Schedule, chance: number): readonly Step[] {
  const updaters = updatersOf(topology)
  const off = topology.machines.filter(({ id, strategy }) => strategy === 'off' && updaters.includes(id))
  const { id: machine, group } = oneOf(off, chance, 181) ?? {}
  if (machine === undefined || membersOf(topology).length === 0) return []
  const isServed = topology.machines.some((other) => other.group === group && other.strategy === 'fleetlock')
  const at = below(4 * callTimeoutMs, chance, 182)
  return [
    { when: { at }, do: 'configure', machine, strategy: isServed ? 'fleetlock' : 'etcd-lock' },
    { when: { at: at + callTimeoutMs + below(4 * callTimeoutMs, chance, 183) }, do: 'ask-reboot', machine },
  ]
}

/** A machine that came with a reboot window is given another one, which is open for most of the day. */
export function otherWindow({ topology, tuning }: Schedule, chance: number): readonly Step[] {
  const windowed = topology.machines.filter(({ window, channel, spare }) => window && channel !== undefined && !spare)
  const { id: machine, channel } = oneOf(windowed, chance, 88) ?? {}
  if (machine === undefined) return []
  const when = { at: below(4 * tuning.callTimeoutMs, chance, 89) }
  return [{ when, do: 'configure', machine, channel, window: { start: '0:00', length: '23h' } }]
}
