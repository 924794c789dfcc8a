// How a rollout goes on a cluster: many times as it should, and for each group with a machine that never comes back.

import { violatedBy } from '../harness/judge.ts'
import { runTrialNow } from '../harness/trial.ts'
import { reference } from '../machine/reference.ts'
import { groupsOf, hasUpdates } from '../machine/topology.ts'
import { startingAt } from '../machine/window.ts'
import type { Step } from '../schedule/schedule.ts'
import type { InstantWorld } from '../worlds/world.ts'
import { arrivalsIn, publishedAt, type Refusal, refusalIn, type Rollout, stoppedIn } from './arrivals.ts'
import { inFull } from './blackouts.ts'
import { type GroupFigures, figuresOf, spanOf } from './figures.ts'
import { leftOutOf } from './left-out.ts'
import { type Loss, lossOf, worstOf } from './losses.ts'
import { edgesOf, leadingIn, trailingIn } from './orders.ts'
import { type Planned, PUBLISHED_AT_MS, publishedIn, rolloutOf, type RolloutOptions } from './rollout.ts'

export interface Plan {
  /** How many machines of a group may reboot at once; undefined: as the cluster's limits say. */
  readonly max: number | undefined
  readonly rollouts: number
  /** No machine takes updates: the figures are those of an operator who asks all to reboot. Absent: they are of a release. */
  readonly withoutUpdates?: true
  /** When the last machine of all had the release, and so how long the curves are. */
  readonly spanMs: number
  /** Some rollouts were given up, the shortest after so long: what did not happen in them may take longer. Absent: none was. */
  readonly cutMs?: number
  readonly groups: readonly GroupFigures[]
  /** In how many rollouts each promise broke, with those of the losses, freezes and windows that name it. */
  readonly broken: Readonly<Record<string, number>>
  /** In how many the update server stopped each track. Absent: in none. */
  readonly stopped?: Readonly<Record<string, number>>
  readonly losses: readonly Loss[]
  readonly freezes: readonly Freeze[]
  /** Absent: nothing broke at a window's edge that the other rollouts keep. */
  readonly atWindows?: readonly AtWindow[]
}

/** Promises that broke only with a release that was published as a window closed or opened. Each is named once. */
interface AtWindow {
  /** `2026-01-06T15:00:00Z` */
  readonly publishedAt: string
  readonly broken: readonly string[]
}

/** What becomes of a release that is published as dates begin on which machines do not reboot. */
export interface Freeze {
  /** `2026-12-20..2027-01-03` */
  readonly dates: string
  /** From the publication until all have it that the settings do not leave out; Infinity: not in the time that was simulated. */
  readonly allMs: number
  /** The promises that broke. Absent: none. */
  readonly broken?: readonly string[]
  /** The tracks that the update server stopped. Absent: none. */
  readonly stopped?: readonly string[]
}

/** A rollout that a plan wants to know of. */
export interface Asked extends RolloutOptions {
  readonly number: number
}

/** How one goes. Each is the same wherever it is simulated. */
export function simulated(world: InstantWorld, setting: Planned, { number, ...options }: Asked): Rollout {
  const { schedule, recording, judgement } = runTrialNow(world, rolloutOf(setting, number, options), reference)
  const { verdict, waits = [] } = judgement
  const isCut = verdict === 'undecided' || verdict === 'harness-fault' || waits.some(({ forGood }) => !forGood)
  // that something does not happen is the loss's doing; what others do meanwhile is the policy's
  const judged = judgement.invariants.filter(({ nature }) => options.lost === undefined || nature === 'safety')
  return {
    arrivals: arrivalsIn(schedule, recording.events),
    broken: violatedBy({ ...judgement, invariants: judged }),
    stuck: waits.flatMap(({ machines, forGood }) => (forGood ? machines : [])),
    stopped: stoppedIn(recording.events),
    cutMs: isCut ? recording.endedAt - publishedAt(recording.events) : undefined,
    startMs: publishedAt(recording.events) - PUBLISHED_AT_MS,
    refusal: refusalIn(schedule, recording.events),
  }
}

/** A step of the cluster's policy was not carried out: the figures would be those of another cluster. */
export class PolicyRefused extends Error {
  readonly code = 'POLICY_REFUSED'
  readonly step: Step

  constructor({ step, why }: Refusal) {
    super(why)
    this.step = step
  }
}

/** Yields rollouts, none of which needs another, and is resumed with how they went, in the same order. */
type Planning<T> = Generator<readonly Asked[], T, readonly Rollout[]>

type Tried<A extends Asked = Asked> = Rollout & { readonly asked: A }

function* tried<A extends Asked>(all: readonly A[]): Planning<readonly Tried<A>[]> {
  const rollouts = yield all
  return all.flatMap((asked, index) => (rollouts[index] ? [{ ...rollouts[index], asked }] : []))
}

/** @throws PolicyRefused */
export function* plan(setting: Planned, rollouts: number, max?: number): Planning<Plan> {
  const { topology } = setting
  // one ahead of the others, so that nobody waits for a hundred to hear of a refusal
  const ahead = yield* tried([{ number: 0, max }])
  const { refusal, startMs = 0 } = ahead[0] ?? {}
  if (refusal) throw new PolicyRefused(refusal)
  const blackouts = [...new Set(topology.machines.flatMap(({ blackout = [] }) => blackout))]
  const others = yield* tried<Asked>([
    ...Array.from({ length: rollouts - 1 }, (_, index) => ({ number: index + 1, max })),
    ...edgesOf(setting).map(({ at, asking }) => ({ number: 0, max, at: at - startMs, asking })),
    ...blackouts.map((blackout) => ({ number: 0, max, blackout })),
  ])
  const ordinary = [...ahead, ...others.slice(0, rollouts - 1)]
  const edges = others.filter(({ asked }) => asked.at !== undefined)
  const frozen = others.filter(({ asked }) => asked.blackout !== undefined)
  const arrivals = ordinary.map((rollout) => rollout.arrivals)

  const whole = [...ahead, ...edges, ...ordinary.slice(1)]
  const losses = yield* withNextRelease(yield* lossesAmong(setting, whole), whole)
  const known = new Set(ordinary.flatMap((rollout) => rollout.broken))
  const atWindows = edges.flatMap(({ asked: { at = 0 }, broken: all }): AtWindow[] => {
    const broken = all.filter((id) => !known.has(id))
    for (const id of broken) known.add(id)
    return broken.length > 0 ? [{ publishedAt: startingAt(Math.floor((at + startMs) / 1000) * 1000), broken }] : []
  })
  const leftOut = leftOutOf(setting, max)
  const freezes = blackouts.map((dates, index): Freeze => {
    const [rollout, shortened] = [frozen[index], publishedIn(dates, setting)]
    const times = (rollout?.arrivals ?? []).flatMap(({ machine, afterMs = Infinity }) =>
      leftOut.has(machine) ? [] : [inFull(shortened, machine, afterMs)],
    )
    const allMs = times.length === 0 ? Infinity : Math.max(...times)
    const { broken, stopped = [] } = rollout ?? {}
    return { dates, allMs, ...naming(broken), ...(stopped.length > 0 && { stopped }) }
  })

  const withoutLoss = [...ordinary, ...frozen]
  const broken = counted([...withoutLoss, ...atWindows, ...losses].flatMap((each) => each.broken ?? []))
  const stops = ordinary.flatMap((rollout) => rollout.stopped)
  const stopped = stops.length > 0 && { stopped: counted(stops) }
  const spanMs = spanOf(arrivals)
  const cuts = withoutLoss.flatMap(({ cutMs }) => cutMs ?? [])
  const cut = cuts.length > 0 && { cutMs: Math.min(...cuts) }
  const asked = !hasUpdates(topology) && { withoutUpdates: true as const }
  const groups = figuresOf(arrivals, spanMs)
  return {
    max,
    rollouts,
    ...asked,
    spanMs,
    ...cut,
    groups,
    broken,
    ...stopped,
    losses,
    freezes,
    ...(atWindows.length > 0 && { atWindows }),
  }
}

const naming = (broken: readonly string[] = []): Pick<Loss, 'broken'> => (broken.length > 0 ? { broken } : {})

const counted = (names: readonly string[]): Record<string, number> =>
  Object.fromEntries([...Map.groupBy(names, (name) => name)].map(([name, all]) => [name, all.length]))

/** For each group the worst of some of these rollouts, each played again with a machine gone. */
function* lossesAmong(setting: Planned, rollouts: readonly Tried[]): Planning<readonly Loss[]> {
  const all = yield* tried(
    groupsOf(setting.topology).flatMap((group) =>
      leadingIn(group, rollouts).map(({ rollout, first }) => ({
        ...rollout.asked,
        lost: first,
        group,
        anyway: rollout.broken,
      })),
    ),
  )
  const losses = all.map(({ asked: { group, lost, max, anyway }, ...rollout }): Loss => ({
    ...lossOf(setting, rollout, group, lost, max),
    ...naming(rollout.broken.filter((id) => !anyway.includes(id))),
  }))
  return [...Map.groupBy(losses, ({ group }) => group).values()].flatMap((its) => worstOf(its) ?? [])
}

/**
 * Those that had their turn before a machine was lost have another with the next release. These rollouts are played apart, and only
 * what breaks is taken from them: the figures of a loss are those of one release.
 */
function* withNextRelease(losses: readonly Loss[], rollouts: readonly Tried[]): Planning<readonly Loss[]> {
  const all = yield* tried(
    losses
      .filter(({ broken, losesStore }) => broken === undefined && !losesStore)
      .flatMap(({ group, machine }) =>
        trailingIn(group, machine, rollouts).map(({ asked, arrivals }) => ({
          ...asked,
          lost: machine,
          nextAfterMs: spanOf([arrivals]),
        })),
      ),
  )
  // what chance breaks in any rollout it may break in the next one, whoever is gone
  const anyway = new Set(rollouts.flatMap(({ broken }) => broken))
  return losses.map((loss) => {
    const its = all.flatMap(({ asked, broken }) => (asked.lost === loss.machine ? broken : []))
    const broken = [...new Set(its)].filter((id) => !anyway.has(id))
    return broken.length === 0 ? loss : { ...loss, broken, withNextRelease: true }
  })
}
