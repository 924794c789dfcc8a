// When nothing disturbed the cluster: no fault was in force nor a call that it had held up on its way, every machine ran and had
// processors to run on, and the store had its members and a leader, and had ended no lease before its time.
// What fails then fails by itself, and what takes long then dawdles.

import type { EventOf, MachineId } from '../../history/event.ts'
import type { Tuning } from '../../machine/tuning.ts'
import type { TakenOut } from './expected.ts'
import { eventsAmong, eventsOf } from './kinds.ts'
import { isLateMark } from './late-marks.ts'
import { leavesFrom } from './leaving.ts'
import { memoised } from './memo.ts'
import { revokedBetween } from './revocations.ts'
import { Spans } from './spans.ts'
import type { View } from './view.ts'

interface Disturbance {
  /** What was out of order, where that lasted from one event to another. */
  readonly what?: string
  /** It began with a reboot that the machine chose. */
  readonly isReboot?: boolean
  readonly from: number
  until: number
}

/** Was it calm all the time from the one instant to the other? Only the history of a whole trial tells of each fault. */
export const isCalm = (view: View, from: number, until: number): boolean =>
  view.phases.has('storm') &&
  disturbances(view).around(until, from).next().done === true &&
  revokedBetween(view, from, until).length === 0

/**
 * The last `forMs` before something was done at last, if they began after `since` and were calm. They end a call before it: what
 * it brings about disturbs from then on.
 */
export function calmBefore(
  view: View,
  doneAt: number,
  forMs: number,
  since: number,
): { readonly from: number; readonly until: number } | undefined {
  const until = doneAt - view.tuning.callTimeoutMs - 1
  const from = until - forMs
  return from > since && isCalm(view, from, until) ? { from, until } : undefined
}

/** The first calm `forMs` between two instants. They end a call before the later one, as those of `calmBefore` do. */
export function firstCalm(view: View, since: number, doneAt: number, forMs: number): ReturnType<typeof calmBefore> {
  const latest = doneAt - view.tuning.callTimeoutMs - 1 - forMs
  for (let from = since + 1; from <= latest && view.phases.has('storm');) {
    const until = from + forMs
    const met = troublesBetween(view, from, until)
    if (met.length === 0) return { from, until }
    from = 1 + Math.max(...met.map((each) => each.until))
  }
  return undefined
}

/** Was nothing out of order between the two instants, leases aside, but for delays that a program has to put up with? */
export function isNearlyCalm(view: View, from: number, until: number): boolean {
  const delaysMs = new Map(Array.from(view.expected.delaysMs, ([step, ms]) => [ofStep(step), ms]))
  // to get another lease takes many calls
  let leftMs = revokedBetween(view, from, until).length > 0 ? 0 : bearableMs(view.tuning)
  for (const { what = '' } of disturbances(view).around(until, from)) {
    leftMs -= delaysMs.get(what) ?? Infinity
    if (leftMs < 0) return false
  }
  return view.phases.has('storm')
}

/** Half of what fleet waits for etcd unless it is told otherwise (`etcd_request_timeout`). */
const MOST_DELAY_MS = 500

/** So much later an answer may come: a small part of a call's time, and of the time in which a session has to be kept alive. */
function bearableMs({ callTimeoutMs, fleet }: Tuning): number {
  const keptMs = fleet ? 1_000 * fleet.ttlSeconds - fleet.fenceMs : Infinity
  return Math.min(MOST_DELAY_MS, callTimeoutMs / 4, keptMs / 12)
}

/** Was nothing out of order between the two instants, but for what this step takes out? */
export function isCalmButFor(view: View, step: number, out: TakenOut, from: number, until: number): boolean {
  const { machine, what } = out
  const own = [
    ofStep(step),
    ...(what === 'fleet' ? [] : [ofMember(machine)]),
    ...(what === 'machine' ? [machine, ofStandstill(machine)] : []),
  ]
  return isAllExcused(view, from, until, (each) => own.includes(each.what ?? ''))
}

/** Was nothing out of order between the two instants, but for voluntary reboots of these machines? */
export const isCalmButForReboots = (view: View, machines: readonly MachineId[], from: number, until: number): boolean =>
  view.phases.has('storm') &&
  isAllExcused(view, from, until, ({ what = '', isReboot }) => isReboot === true && machines.includes(what))

const isAllExcused = (view: View, from: number, until: number, isExcused: (each: Disturbance) => boolean): boolean =>
  [...disturbances(view).around(until, from)].every(isExcused) && revokedBetween(view, from, until).length === 0

/** When the first disturbance began of those between two instants; the earlier instant, if that is before, or if it was calm. */
export const disturbedSince = (view: View, from: number, until: number): number =>
  Math.min(from, ...troublesBetween(view, from, until).map((each) => each.from))

/** A disturbance, or a lease that was ended before its time. */
export type Trouble = Readonly<Disturbance>

/** All that was out of order at some time between two instants. */
export const troublesBetween = (view: View, from: number, until: number): readonly Trouble[] => [
  ...disturbances(view).around(until, from),
  ...revokedBetween(view, from, until),
]

/** What it takes out; undefined: there is more to it than that. */
export const takenOutBy = (view: View, { what }: Trouble): TakenOut | undefined => outs(view).get(what)

const outs = memoised(({ topology, expected }): ReadonlyMap<string | undefined, TakenOut> => {
  const ofMachines = topology.machines.flatMap(({ id: machine }): readonly [string, TakenOut][] => [
    [machine, { machine, what: 'machine' }],
    [ofStandstill(machine), { machine, what: 'machine' }],
    [ofMember(machine), { machine, what: 'member' }],
  ])
  return new Map([...ofMachines, ...Array.from(expected.outages, ([step, out]) => [ofStep(step), out] as const)])
})

/** Did the host leave a machine waiting for its processors between two instants? All share them, and so does the store. */
export const isStarved = (view: View, from: number, until: number): boolean =>
  starvations(view).some((each) => each.from <= until && from <= each.until)

const starvations = memoised((view): readonly Disturbance[] => {
  const { callTimeoutMs } = view.tuning
  return eventsOf(view, 'machine.starved').map(({ at, ofMs }) => ({
    from: at - ofMs - callTimeoutMs,
    until: at + callTimeoutMs,
  }))
})

const TELLING = [
  ...(['step.applied', 'step.witnessed'] as const),
  ...([
    'machine.on',
    'boot.started',
    'machine.off',
    'machine.frozen',
    'machine.thawed',
    'reboot.started',
    'boot.good',
  ] as const),
  ...(['store.member', 'store.leader', 'store.quorum'] as const),
]

const disturbances = memoised((view): Spans<Disturbance> => {
  const all = [...starvations(view)]
  const open = new Map<string, Disturbance>()
  const set = ({ what, begins, isReboot = false }: Turn, at: number): void => {
    const known = open.get(what)
    if (begins && known === undefined) {
      // what takes hold is told a moment later
      const disturbance = { what, isReboot, from: at - view.tuning.callTimeoutMs, until: Infinity }
      all.push(disturbance)
      open.set(what, disturbance)
    } else if (!begins && known !== undefined) {
      known.until = at
      open.delete(what)
    }
  }
  for (const { id, spare } of view.topology.machines) if (spare !== true) set({ what: id, begins: true }, 0)
  // the last look of a witness is when a fault is over
  const faults = new Map(eventsOf(view, 'step.witnessed').map(({ step, id }) => [step, id]))
  for (const off of eventsOf(view, 'machine.off')) {
    if (off.why === 'shutdown') all.push({ from: leavesFrom(view, off), until: off.at })
  }
  for (const event of eventsAmong(view, ...TELLING)) {
    const turn = turnOf(event, faults)
    if (!turn || isLateMark(view, event)) continue
    const isEndOfFault = event.kind === 'step.witnessed' && !turn.begins
    set(turn, event.at + (isEndOfFault ? (view.expected.lingersMs.get(event.step) ?? 0) : 0))
  }
  return new Spans(
    all,
    ({ from }) => from,
    ({ until }) => until,
  )
})

/** Something goes out of order, or is in order again. */
interface Turn {
  readonly what: string
  readonly begins: boolean
  readonly isReboot?: boolean
}

const ofStep = (step: number): string => `step ${step}`
const ofMember = (machine: MachineId): string => `member of ${machine}`
const ofStandstill = (machine: MachineId): string => `${machine} stands still`

/** @param faults the steps that are faults, each with the event that ends it */
function turnOf(event: EventOf<(typeof TELLING)[number]>, faults: ReadonlyMap<number, string>): Turn | undefined {
  switch (event.kind) {
    case 'step.applied':
      return faults.has(event.step) ? { what: ofStep(event.step), begins: true } : undefined
    case 'step.witnessed':
      return { what: ofStep(event.step), begins: faults.get(event.step) !== event.id }
    case 'machine.on':
    case 'boot.started':
    case 'machine.off':
    case 'reboot.started':
      return { what: event.machine, begins: true, isReboot: event.kind === 'reboot.started' }
    case 'boot.good':
      return { what: event.machine, begins: false }
    case 'machine.frozen':
    case 'machine.thawed':
      return { what: ofStandstill(event.machine), begins: event.kind === 'machine.frozen' }
    case 'store.member':
      return { what: ofMember(event.machine), begins: event.health !== 'up' || event.alone === true }
    case 'store.leader':
      return { what: 'leader', begins: event.leader === null }
    case 'store.quorum':
      return { what: 'quorum', begins: !event.has }
  }
}
