// A container is none of its unit's processes. It may run on when systemd and fleet take the unit for stopped: beside the unit's next
// copy, beside a rival, or just so.

import type { Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { MachineId } from '../../history/event.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import { movesFrom } from '../history/stood-still.ts'
import type { View } from '../history/view.ts'
import { areInConflict } from '../rules/units.ts'
import type { Violation } from '../verdict.ts'
import { fencedOf } from './by-subject.ts'
import { type ContainerRun, containerRunsOf } from './container-runs.ts'
import { endOf, pairsOf } from './copies.ts'
import { fleetIdOf, registryAsOf, unitOf } from './registry-history.ts'
import { wantedOn } from './wanted-on.ts'

type Pair = readonly [ContainerRun, ContainerRun]

/** So long `docker stop` gives a container. One that ends within that time was on its way out, however busy its engine. */
const GRACE_MS = 10_000

/** The first time that containers of a unit which is not global ran on two machines. */
export function containerLeftAsCopy(view: View): Violation | undefined {
  for (const pair of lastingPairs(view, 'unit')) {
    const [first, second] = pair
    if (first.up.machine === second.up.machine || pair.some((run) => fileOf(view, run)?.requirements.global)) continue
    const both = pair.map(({ up }) => `on ${up.machine} (since ${clock(up.at)})`).join(' and ')
    return violationBy(view, pair, `${first.up.unit} had a container running ${both} at once`)
  }
  return undefined
}

/** The first time that containers of units which conflict ran on one machine. */
export function containerLeftAsRival(view: View): Violation | undefined {
  for (const pair of lastingPairs(view, 'machine')) {
    const [one, other] = pair.map((run) => fileOf(view, run))
    if (!one || !other || !areInConflict(one, other)) continue
    const { machine, at } = pair[1].up
    return violationBy(
      view,
      pair,
      `${one.name} and ${other.name}, which conflict, both had a container running on ${machine} from ${clock(at)}`,
    )
  }
  return undefined
}

/** One that runs where its unit is not to. @param at when all units were at rest */
export function containerLeftInTheEnd(view: View, at: number): Violation | undefined {
  for (const run of containerRunsOf(view)) {
    const { machine, unit, id } = run.up
    if (run.copy.end === undefined) continue // its unit runs, and is judged as such
    if (seenUntil(view, run) < Infinity || mayRun(registryAsOf(view, at), unit, fleetIdOf(view, machine) ?? machine))
      continue
    return {
      says: `${unit} is not to run on ${machine}, and its container still does. ${whyLeft(view, run)}`,
      at,
      events: [id],
    }
  }
  return undefined
}

/** From whichever file: a new one may take the old container over. A unit that cannot be read is left as it is. */
function mayRun(registry: Snapshot | undefined, unit: string, machine: MachineId): boolean {
  const job = registry?.jobs.get(unit)
  if (!registry || (job && (!job.unit || job.targetState === undefined))) return true
  return wantedOn(registry, { unit, machine, hash: job?.unit?.hash ?? '' }) !== 'no'
}

const fileOf = (view: View, { copy }: ContainerRun): Unit | undefined => unitOf(view, copy.unit, copy.up.hash)

/** Those of one unit, or on one machine, that ran at the same time, and not just while one of them was being ended. */
function* lastingPairs(view: View, of: 'unit' | 'machine'): Generator<Pair> {
  for (const runs of Map.groupBy(containerRunsOf(view), ({ up }) => up[of]).values()) {
    for (const pair of pairsOf(runs)) {
      const [first, second] = pair
      const from = movesFrom(view, [first.up.machine, second.up.machine], second.up.at)
      if (from < view.endedAt && pair.every((run) => seenUntil(view, run) > from + GRACE_MS)) yield pair
    }
  }
}

/** Infinity: it stays. A history may end before an engine has carried out what the fence asked of it. */
function seenUntil(view: View, { up, end }: ContainerRun): number {
  if (end) return end.at
  const fences = fencedOf(view, fleetIdOf(view, up.machine) ?? up.machine)
  return fences.hasBetween(view.endedAt - GRACE_MS, view.endedAt) ? view.endedAt : Infinity
}

function violationBy(view: View, [first, second]: Pair, what: string): Violation {
  const until = Math.min(endOf(first), endOf(second), view.endedAt)
  const left = first.copy.up.at < second.copy.up.at ? first : second
  return {
    says: `${what}, until ${clock(until)}. ${whyLeft(view, left)}`,
    at: second.up.at,
    events: [first.up.id, second.up.id],
  }
}

function whyLeft(view: View, { up, copy }: ContainerRun): string {
  const { container, machine } = up
  const wasOff = eventsOf(view, 'machine.off').some(
    (off) => off.machine === machine && copy.up.at <= off.at && off.at <= up.at,
  )
  if (wasOff)
    return `Docker started ${container} again when ${machine} booted, as its --restart says: Restart= in the unit leaves that to fleet.`
  const how = copy.end?.kind === 'unit.down' ? ` (${copy.end.how})` : ''
  return `On ${machine}, ${container} outlived the command that had started it${how}: an ExecStopPost= with docker rm -f ends it however the unit stops.`
}
