import type { Snapshot } from '../../fleet/snapshot.ts'
import type { EventOf } from '../../history/event.ts'
import { isStarved } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { offOf, statesAt } from './by-subject.ts'
import { copiesAt, type Copy, endOf } from './copies.ts'
import { type Departure, departuresIn, isDisturbed } from './departures.ts'
import { everyUnitOf, fleetIdOf, registryAsOf, sharesId, unitOf } from './registry-history.ts'
import { isPlain } from './stops.ts'

interface Gone {
  readonly departure: Departure
  readonly id: string
  readonly off: EventOf<'machine.off'>
}

/** For a claim, its lead and its session. */
const CALLS_TO_LEAVE = 4

/**
 * Whoever goes without a word is waited for, and its units with it, until it has been away for two lifetimes of a lease. Judged
 * where nothing happened but the reboot or the shutdown, and orders about units. Source: coreos/fleet #149 (units of a
 * machine that was shut down did not move).
 */
export const leavesInOrder: Invariant = {
  id: 'leaves-in-order',
  promise: 'Undisturbed, a machine that reboots by itself has left the registry before it is off, with all its claims.',
  nature: 'safety',
  cases: 'reboot',
  judge: (view) => each(goneUndisturbed(view), (gone) => withoutAWord(view, gone) ?? lingered(view, gone)),
}

function withoutAWord(view: View, { departure: { machine, started }, id, off }: Gone): Violation | undefined {
  const left = leftIn(registryAsOf(view, off.at + CLOCK_SLACK_MS), id)
  if (left === undefined) return undefined
  return {
    says: `${machine} was off at ${clock(off.at)}, and ${left} still.`,
    at: off.at,
    events: [started.id, off.id],
  }
}

/** Its units run nowhere until it has left. Only of plain ones does the world see when they are at rest. */
function lingered(view: View, { departure: { machine, started }, id, off }: Gone): Violation | undefined {
  const { fleet, callTimeoutMs } = view.tuning
  if (fleet === undefined || off.at <= started.at + CALLS_TO_LEAVE * callTimeoutMs) return undefined
  const ends = Array.from(copiesAt(view, machine).around(off.at, started.at), endOf)
  const lastEnd = Math.max(started.at, ...ends, statesAt(view, id).lastUntil(off.at)?.at ?? 0)
  const killedAt = started.at + fleet.drainMs + fleet.fenceMs
  const stoppedAt = everyUnitOf(view).every(isPlain) ? Math.min(lastEnd, killedAt) : killedAt
  // each claim takes a call of its own
  const at = Math.max(stoppedAt, unclaimedBy(view, id).lastUntil(off.at)?.at ?? 0) + CALLS_TO_LEAVE * callTimeoutMs
  const left = at < off.at && !isStarved(view, started.at, at) ? leftIn(registryAsOf(view, at), id) : undefined
  if (left === undefined) return undefined
  const says = `${machine} had had its time to stop its units at ${clock(stoppedAt)}, and at ${clock(at)} ${left} still.`
  return { says, at, events: [started.id, off.id] }
}

/** What the registry still has of the machine, as half a sentence. */
function leftIn(registry: Snapshot | undefined, id: string): string | undefined {
  if (registry === undefined) return undefined
  if (registry.machines.has(id)) return 'it was in the registry'
  const [claimed] = [...registry.claims].find(([, holder]) => holder === id) ?? []
  if (claimed !== undefined) return `it held the claim of ${claimed}`
  return registry.leader?.machine === id ? 'its engine had the lead' : undefined
}

const unclaimedBy = timelinesOf('unit.unclaimed', ({ machine }) => machine)

function* goneUndisturbed(view: View): Generator<Gone> {
  const isAboutUnit = (step: number): boolean => view.expected.states.has(step)
  for (const departure of departuresIn(view)) {
    const { machine, why, started } = departure
    const id = fleetIdOf(view, machine)
    if (id === undefined || sharesId(view, machine)) continue
    const off = offOf(view, id).firstFrom(started.at)
    if (off?.why !== why || isDisturbed(view, departure, off.at, isAboutUnit)) continue
    const left = [...copiesAt(view, machine).around(off.at)].filter(({ end }) => end === undefined || end === off)
    if (left.every((copy) => endsWhenKilled(view, copy))) yield { departure, id, off }
  }
}

/** A machine must not leave while another process lives on, as its file may have it (`KillMode=`). */
function endsWhenKilled(view: View, { unit, up }: Copy): boolean {
  const file = unitOf(view, unit, up.hash)
  return file !== undefined && isPlain(file)
}
