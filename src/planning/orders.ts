// In which order groups have their turns depends on when a release is published, and the loss of a machine harms only those that come
// later. So each window is made the first, and a loss is tried where its group leads, and with the next release where it cannot.

import type { MachineId } from '../history/event.ts'
import { openAround } from '../locksmith/window.ts'
import type { MachineSpec } from '../machine/topology.ts'
import { differentHours, type Hours, type Span, spansOf, windowOf } from '../machine/window.ts'
import type { Arrival } from './arrivals.ts'
import { withoutBlackouts } from './blackouts.ts'
import { hasSeasons, type Planned, SOME_WEEK, takingPart } from './rollout.ts'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const WEEK_MS = 7 * DAY_MS

/** So many orders are tried for each window that is the first, and for each group that loses a machine: the cost grows with these alone. */
const MOST_ORDERS = 3

/** A release that is published as a window closes or opens. */
export interface Edge {
  /** Unix time in milliseconds. */
  readonly at: number
  /** Those that wait for a window ask for it at once, the next window's first: a short one would else be missed by chance. */
  readonly asking: readonly MachineId[]
}

/** Those after which the windows come in different orders. None where all machines have the same times. */
export function edgesOf(planned: Planned): readonly Edge[] {
  const machines = takingPart(planned.topology).map(withoutBlackouts)
  const windowless = machines.some(({ window }) => window === undefined)
  const all: readonly Hours[] = [...differentHours({ machines }), ...(windowless ? [{}] : [])]
  if (all.length < 2) return []
  // from a Tuesday on, when offices are open in every zone: of times with the same order the earliest is taken
  const weeks = (hasSeasons(planned) ? [0, 26] : [0]).map((week) => SOME_WEEK + DAY_MS + week * WEEK_MS)
  const spans = weeks.flatMap((from) => all.flatMap((hours) => spansOf(hours, { from, to: from + WEEK_MS })))
  const times = [spans.map(({ to }) => to + 1), spans.map(({ from }) => from)].flatMap((some) =>
    [...new Set(some)].toSorted((a, b) => a - b),
  )
  const next = all.map(nextOf)
  const orders = times.map((at) => ({ at, ...orderOf(next.map((spanAt, name) => ({ name, ...spanAt(at) }))) }))
  const byFirst = Map.groupBy(
    distinct(orders).toSorted((a, b) => b.meetings - a.meetings),
    ({ first }) => first,
  )
  return [...byFirst.values()]
    .flatMap((its) => its.slice(0, MOST_ORDERS))
    .map(({ at }) => ({ at, asking: waitingAt(at, machines) }))
}

/** When such machines may take a release of some time. Without a window they have it within the hour. */
function nextOf(hours: Hours): (at: number) => Span {
  const window = windowOf(hours)
  return (at) => {
    const { from, to } = window ? openAround(window, at) : { from: -Infinity, to: at + HOUR_MS }
    // where it was open before, machines ask in their own time, and so after those whose window opens just now
    return { from: from < at ? at + 1 : from, to }
  }
}

const waitingAt = (at: number, machines: readonly MachineSpec[]): readonly MachineId[] =>
  machines
    .flatMap((machine) => {
      const window = windowOf(machine)
      return window && machine.channel !== undefined ? [{ id: machine.id, ...openAround(window, at) }] : []
    })
    .filter(({ from }) => from >= at)
    .toSorted((a, b) => a.from - b.from)
    .map(({ id }) => id)

/**
 * The rollouts in which a group is to lose a machine: the first of all, and those in which most machines of other groups come later.
 * None where it never reboots.
 */
export function leadingIn<R extends { readonly arrivals: readonly Arrival[] }>(
  group: string,
  rollouts: readonly R[],
): readonly { readonly rollout: R; readonly first: MachineId }[] {
  const all = rollouts.flatMap((rollout) => {
    const rebooted = rebootsIn(rollout.arrivals)
    const own = rebooted.find(({ name }) => name === group)
    if (own === undefined) return []
    const later = rebooted.filter(({ name, to }) => name !== group && to > own.from)
    const { key, meetings } = orderOf(turnsOf(later))
    return [{ rollout, machine: own.machine, later: later.length, meetings, key: `${later.length} ${key}` }]
  })
  const most = Math.max(...all.map(({ later }) => later))
  const leading = all.filter(({ later }) => later === most).toSorted((a, b) => b.meetings - a.meetings)
  return distinct([...all.slice(0, 1), ...leading])
    .slice(0, MOST_ORDERS)
    .map(({ rollout, machine }) => ({ rollout, first: machine }))
}

/**
 * The rollouts that are to have a next release, after a machine of this group was lost: those in which the other groups meet most.
 * None where the group leads them all in such a one, since then they follow the loss with the first release already.
 */
export function trailingIn<R extends { readonly arrivals: readonly Arrival[] }>(
  group: string,
  lost: MachineId,
  rollouts: readonly R[],
): readonly R[] {
  const all = rollouts.flatMap((rollout) => {
    const rebooted = rebootsIn(rollout.arrivals)
    const own = rebooted.find(({ name }) => name === group)
    if (own === undefined) return []
    const others = rebooted.filter(({ name }) => name !== group)
    const [leads, loses] = [others.every(({ to }) => to > own.from), rebooted.some(({ machine }) => machine === lost)]
    return [{ rollout, leads, loses, others: others.length, ...orderOf(turnsOf(others)) }]
  })
  const leading = all.filter(({ leads }) => leads)
  const untried = all.filter(
    ({ loses, others, meetings }) =>
      loses && !leading.some((tried) => tried.others >= others && tried.meetings >= meetings),
  )
  return distinct(untried.toSorted((a, b) => b.meetings - a.meetings || b.others - a.others))
    .slice(0, MOST_ORDERS)
    .map(({ rollout }) => rollout)
}

/** When a group is at its reboots, from the publication on. */
type Turn = Span & { readonly name: string }

/** Earliest first. */
const rebootsIn = (arrivals: readonly Arrival[]): readonly (Turn & { readonly machine: MachineId })[] =>
  arrivals
    .flatMap(({ machine, group, rebootsMs: from, afterMs: to = Infinity }) =>
      from === undefined ? [] : [{ machine, name: group, from, to }],
    )
    .toSorted((a, b) => a.from - b.from)

const turnsOf = (reboots: readonly Turn[]): readonly Turn[] =>
  [...Map.groupBy(reboots, ({ name }) => name)].map(([name, its]) => ({
    name,
    from: Math.min(...its.map(({ from }) => from)),
    to: Math.max(...its.map(({ to }) => to)),
  }))

interface Order {
  /** The same where the same ones follow and meet each other. */
  readonly key: string
  readonly first: string | number | undefined
  /** How many begin before an earlier one is over. */
  readonly meetings: number
}

function orderOf(turns: readonly (Span & { readonly name: string | number })[]): Order {
  const sorted = turns.toSorted((a, b) => a.from - b.from)
  const marked = sorted.map(({ name, from }, index) => ({
    name,
    meets: sorted.slice(0, index).some(({ to }) => to >= from),
  }))
  return { key: JSON.stringify(marked), first: sorted[0]?.name, meetings: marked.filter(({ meets }) => meets).length }
}

/** The first of each order. */
const distinct = <T extends Pick<Order, 'key'>>(all: readonly T[]): readonly T[] =>
  [...Map.groupBy(all, ({ key }) => key).values()].flatMap((same) => same.slice(0, 1))
