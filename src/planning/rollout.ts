// One simulated rollout: a release is published at some time of some day, and machines take it as their policy lets them. What
// differs from one to the next is that time, and all that chance decides: when a machine asks for updates, who gets the lock.

import type { SetPolicy } from '../actions/set-policy.ts'
import { followedIn, ownChannelsAdded, releaseToAll } from '../harness/release-to-all.ts'
import type { Setting } from '../machine/setting.ts'
import { groupsOf, hasUpdates, type MachineSpec, membersOf, type Topology } from '../machine/topology.ts'
import { startingAt, zoneOf } from '../machine/window.ts'
import { clockChanges } from '../machine/window-dates.ts'
import { timesOf } from '../machine/window-times.ts'
import type { MachineId } from '../history/event.ts'
import { RandomStream } from '../runtime/random.ts'
import type { Limits } from '../schedule/own-policy.ts'
import type { Schedule, Step } from '../schedule/schedule.ts'
import { type Policy, SEEDED_POLICY } from '../updates/rollout/policy.ts'
import { frozenMs, type Shortened, shortened, withoutBlackouts } from './blackouts.ts'

const RELEASE = '1.1.0'
const NEXT_RELEASE = '1.2.0'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const WEEK_MS = 7 * DAY_MS

/** By then machines that were started together ask for updates each at a time of its own. */
export const PUBLISHED_AT_MS = DAY_MS / 2

/** More time is given to a rollout while that is no more than so much for all its machines together: each day costs. */
const MOST_MACHINE_MS = 400 * DAY_MS

/**
 * A rollout is given up then: each machine has had its turn, and each window was open a few times, or a weekly one once. A group that
 * comes after another may just have missed its window, and has that time again.
 */
function longestMs({ machines }: Topology): number {
  const windows = machines.flatMap(({ window }) => (window ? timesOf(window) : []))
  const turnsMs = machines.reduce((sum, { soakMs = 0, bootMs = 0 }) => sum + soakMs + bootMs, 0)
  if (windows.length === 0) return DAY_MS + turnsMs
  const onceMs = (windows.every(({ days }) => days.length === 0) ? 4 : 8) * DAY_MS
  const later = new Set(machines.flatMap(({ group, after, window }) => (after && window ? [group] : [])))
  return turnsMs + Math.max(onceMs, Math.min((1 + later.size) * onceMs, Math.floor(MOST_MACHINE_MS / machines.length)))
}

/**
 * How much longer it may take by the policies of the update server. Machines have their turns in rounds, each of which ends with its
 * period or when its updates run out of time, and the next begins when somebody asks again.
 */
function heldBackMs(planned: Planned): number {
  const { machines } = planned.topology
  const tracks = [...policiesOf(planned)].map(([track, policy]) => {
    const following = machines.filter(({ channel }) => channel === track).length
    const rounds = Math.ceil(following / policy.maxUpdatesPerPeriod) + (policy.safeMode ? 1 : 0)
    const roundMs = Math.max(policy.periodMs, policy.updateTimeoutMs) + HOUR_MS
    return policy.officeHours ? WEEK_MS * Math.ceil((rounds * roundMs) / OFFICE_WEEK_MS) : rounds * roundMs
  })
  return Math.min(Math.max(0, ...tracks), Math.floor(MOST_MACHINE_MS / machines.length))
}

const OFFICE_WEEK_MS = 40 * HOUR_MS

/** Machines that wait for days look after their slot of the lock so often: nothing comes of it here, and it took most of the time. */
const RECONCILE_MS = 900_000

/** A Monday, as good as any. */
export const SOME_WEEK = Date.UTC(2026, 0, 5)

/** A cluster, and its policy. */
export interface Planned extends Setting {
  readonly limits?: Limits | undefined
  /** Those of the update server. */
  readonly policies?: readonly SetPolicy[] | undefined
}

/** What the steps make of the policy of each track that they name and that somebody follows. */
export const policiesOf = ({ topology, policies = [] }: Planned): ReadonlyMap<string, Policy> =>
  new Map(
    [...Map.groupBy(policies, ({ track }) => track)]
      .filter(([track]) => topology.machines.some(({ channel }) => channel === track))
      .map(([track, steps]) => [
        track,
        steps.reduce<Policy>((all, step) => ({ ...all, ...step.policy }), SEEDED_POLICY),
      ]),
  )

/** Whether the windows of some machines, or the office hours of the update server, move against UTC in the course of a year. */
export function hasSeasons(planned: Planned): boolean {
  const zones = new Set([
    ...planned.topology.machines.flatMap((machine) => (machine.window ? [zoneOf(machine)] : [])),
    ...[...policiesOf(planned).values()].flatMap(({ officeHours, timeZone }) => (officeHours && timeZone) || []),
  ])
  return [...zones].some((zone) => clockChanges(zone, { from: SOME_WEEK, to: SOME_WEEK + WEEKS * WEEK_MS }).length > 0)
}

const WEEKS = 52
/** So many weeks lie between two rollouts: a few are spread over the year, and as many as it has weeks meet each. */
const WEEKS_APART = 21

export interface RolloutOptions {
  /** How many machines of each group may reboot at once; absent: as the cluster's limits say. */
  readonly max?: number | undefined
  /** Loses the power for good as it reboots. */
  readonly lost?: MachineId | undefined
  /** The release is published as these dates begin, on which machines do not reboot. Absent: in a week without such dates. */
  readonly blackout?: string | undefined
  /** Or at this Unix time in milliseconds, but for the time that machines take to start. Absent: the rollout's number says when. */
  readonly at?: number | undefined
  /** Machines that ask for the release at once, in this order. */
  readonly asking?: readonly MachineId[] | undefined
  /** Another release follows, no sooner than so long after the first. Absent: none does. */
  readonly nextAfterMs?: number | undefined
}

/** So long after a release the windows and office hours come in the same order again, and at least `leastMs` have passed. */
function sameTimeAgainMs(planned: Planned, leastMs: number): number {
  const windows = planned.topology.machines.flatMap(({ window }) => (window ? timesOf(window) : []))
  const isWeekly =
    windows.some(({ days }) => days.length > 0) || [...policiesOf(planned).values()].some((each) => each.officeHours)
  const periodMs = isWeekly ? WEEK_MS : windows.length > 0 ? DAY_MS : HOUR_MS
  return Math.ceil(leastMs / periodMs) * periodMs
}

/** The longest that a rollout is given where no blackout is in its way. */
const takesMs = (planned: Planned): number => longestMs(planned.topology) + heldBackMs(planned)

/** When a release is published to see how it goes with these dates. */
export const publishedIn = (dates: string, planned: Planned): Shortened =>
  shortened(dates, planned.topology, takesMs(planned))

/** Blackouts are waited out for so long: there is one such rollout for each, so that it may cost more than the many others. */
const mostFrozenMs = (planned: Planned): number =>
  Math.max(takesMs(planned) + 2 * WEEK_MS, Math.floor((5 * MOST_MACHINE_MS) / planned.topology.machines.length))

/** Those that a rollout is for: the machines that take updates, or all where none does. */
export function takingPart(topology: Topology): readonly MachineSpec[] {
  const isForAll = !hasUpdates(topology)
  return topology.machines.filter(({ spare, channel }) => !spare && (isForAll || channel !== undefined))
}

/** The schedule of one of many: each has a number. */
export function rolloutOf(planned: Planned, number: number, options: RolloutOptions = {}): Schedule {
  const { limits, policies = [], ...setting } = planned
  const { max, lost, blackout, asking = [], nextAfterMs } = options
  const { tuning } = setting
  const { at, topology } =
    blackout === undefined
      ? { at: options.at, topology: { machines: setting.topology.machines.map(withoutBlackouts) } }
      : publishedIn(blackout, planned)
  const week = hasSeasons(planned) ? (number * WEEKS_APART) % WEEKS : 0
  const sinceMs = week * WEEK_MS + new RandomStream(number, 'planning').below(WEEK_MS)
  const usualMs = takesMs(planned)
  const longest = usualMs + (at === undefined ? 0 : Math.min(frozenMs(topology, at, usualMs), mostFrozenMs(planned)))
  // machines that wait for a window are at rest, so that a storm is over; only what happens in one can lose a machine. The
  // loss ends it, and the windows of the others may be days away
  const nextMs = nextAfterMs === undefined ? 0 : sameTimeAgainMs(planned, nextAfterMs)
  const stormMs = nextMs + (lost === undefined ? DAY_MS : longest)
  const groups = membersOf(topology).length === 0 ? [] : groupsOf(topology)
  return {
    ...{ seatrial: 'schedule', version: 1, seed: number },
    ...{ ...setting, topology },
    startsAt:
      at === undefined ? (setting.startsAt ?? startingAt(SOME_WEEK + sinceMs)) : startingAt(at - PUBLISHED_AT_MS),
    tuning: { ...tuning, reconcileMs: RECONCILE_MS, stormMs: PUBLISHED_AT_MS + stormMs, settleMs: longest },
    inTurn: true,
    steps: [
      ...groups.flatMap((group): Step[] => {
        const most = max ?? limits?.[group]
        return most === undefined ? [] : [{ when: { at: 0 }, do: 'set-max', group, max: most }]
      }),
      ...(lost === undefined
        ? []
        : [{ when: { on: 'reboot.started', machine: lost, plusMs: 0 }, do: 'power-cut', machine: lost } as const]),
      ...served(topology, policies),
      ...published(topology, RELEASE, PUBLISHED_AT_MS, asking),
      ...(nextAfterMs === undefined ? [] : published(topology, NEXT_RELEASE, PUBLISHED_AT_MS + nextMs, asking, lost)),
    ],
  }
}

/** What the update server is told at the beginning. */
function served(topology: Topology, policies: readonly SetPolicy[]): readonly Step[] {
  const [when, followed] = [{ at: 0 }, followedIn(topology)]
  return [...ownChannelsAdded(topology), ...policies.filter(({ track }) => followed.has(track))].map(
    (operation): Step => ({ when, ...operation }),
  )
}

/**
 * To every channel that somebody follows; without updates an operator asks all machines to reboot.
 * @param gone is asked nothing: the others would have to wait for its answer
 */
function published(
  topology: Topology,
  version: string,
  at: number,
  asking: readonly MachineId[],
  gone?: MachineId,
): readonly Step[] {
  const when = { at }
  const toEach = (does: 'ask-reboot' | 'check-for-update', machines: readonly MachineId[]): readonly Step[] =>
    machines.filter((machine) => machine !== gone).map((machine) => ({ when, do: does, machine }))
  const all = topology.machines.map(({ id }) => id)
  if (!hasUpdates(topology)) return toEach('ask-reboot', all)
  return [
    ...releaseToAll(topology, { version }).map((operation): Step => ({ when, ...operation })),
    ...toEach('check-for-update', asking),
  ]
}
