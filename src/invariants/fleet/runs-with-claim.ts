import type { MachineId } from '../../history/event.ts'
import { type Copy, copiesOf, endOf } from './copies.ts'
import { endedSessionsIn, mayBeEarly } from './ended-sessions.ts'
import { placeOf, statesOn } from './by-subject.ts'
import { goesDown } from './going-down.ts'
import { isStarved } from '../history/calm.ts'
import { toldBy } from '../history/told-by.ts'
import { both, type Counted, each, held, type Invariant, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsOf } from '../history/kinds.ts'
import { fleetIdOf, registryOf, unitOf } from './registry-history.ts'
import { movesFrom, stoodStill } from '../history/stood-still.ts'
import { timelinesBy } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import type { Violation } from '../verdict.ts'

/**
 * Judged by the store and by the processes that the world saw: a second copy need not have come up for it to be possible. A machine
 * that stood still has as long to stop its units as in at-most-one-copy. Source: kubernetes/kubernetes #88613, #106884.
 */
export const runsWithClaim: Invariant = {
  id: 'runs-with-claim',
  promise: 'A machine runs a unit only while it has the claim to it, and has stopped it before its session runs out.',
  nature: 'safety',
  cases: 'start',
  judge: (view) => both(processesClaimed(view), () => keptWhileActive(view)),
}

const processesClaimed = (view: View): Counted =>
  each(claimableIn(view), ({ copy, id }) => {
    const { machine, unit, up } = copy
    const without = firstWithout(view, copy, id)
    if (without === undefined) return outlastsSession(view, copy, id)
    const { holder, event } = without
    const why = holder === undefined ? 'nobody had the claim to it' : `${holder} had the claim to it`
    const at = Math.max(up.at, without.at)
    return { says: `${machine} ran ${unit} at ${clock(at)}, when ${why}.`, at, events: [up.id, ...event] }
  })

/** A unit may be at work without a main process, as one that takes an address at its start and gives it up at its stop. */
function keptWhileActive(view: View): Counted {
  for (const unclaimed of eventsOf(view, 'unit.unclaimed')) {
    const { unit, machine, source, at, id } = unclaimed
    const states = statesOn(view, placeOf(unclaimed))
    const [shown, next] = [states.lastUntil(at), states.firstAfter(at)]
    if (shown?.source !== source || next?.source !== source || next.at <= at + view.tuning.callTimeoutMs / 10) continue
    if (shown.hash !== unclaimed.hash) continue // the file that lies there now may be a global one
    if ((shown.active !== 'active' && shown.active !== 'deactivating') || goesDown(view, unclaimed)) continue
    // what a daemon before this one showed may be out of date
    const isNew = eventsOf(view, 'fleet.started').some(
      (each) => each.source === source && shown.at <= each.at && each.at <= next.at,
    )
    if (isNew || stoodStill(view, toldBy(unclaimed), at, next.at) || isStarved(view, at, next.at)) continue
    const says = `${machine} gave the claim to ${unit} back at ${clock(at)}, while that was ${shown.active} there.`
    return violated({ says, at, events: [shown.id, id] })
  }
  return held(0)
}

interface Claimable {
  readonly copy: Copy
  /** The machine's id in the registry. */
  readonly id: MachineId
}

/** Global units need no claim. */
function* claimableIn(view: View): Generator<Claimable> {
  for (const copy of copiesOf(view)) {
    const id = fleetIdOf(view, copy.machine)
    const file = unitOf(view, copy.unit, copy.up.hash)
    if (id !== undefined && file !== undefined && !file.requirements.global) yield { copy, id }
  }
}

/** From then on the claim to a unit was this machine's; undefined: nobody's. */
interface Held {
  readonly at: number
  readonly holder: MachineId | undefined
  /** The write that made it so; none: it was so from the beginning. */
  readonly event: readonly string[]
}

const NEVER_HELD: Held = { at: 0, holder: undefined, event: [] }

/** When the machine had no claim to what it ran, and could have known; undefined: it always had. */
function firstWithout(view: View, copy: Copy, id: MachineId): Held | undefined {
  const { machine, unit, up } = copy
  const history = holdersOf(view, unit)
  const from = up.at + CLOCK_SLACK_MS
  const until = Math.min(endOf(copy), view.endedAt) - CLOCK_SLACK_MS
  const atFirst = history.lastUntil(from) ?? NEVER_HELD
  return [atFirst, ...history.between(from, until)].find(
    ({ holder, at }) => holder !== id && movesFrom(view, [machine], Math.max(from, at)) < until,
  )
}

/**
 * The claim outlasts the session by a lifetime, since the store may end a lease that it has just prolonged. That is no time in hand: a
 * machine that uses some of it up after each lease that runs out has its units run twice after one that ends early.
 */
function outlastsSession(view: View, copy: Copy, id: MachineId): Violation | undefined {
  const { machine, unit, up } = copy
  const until = Math.min(endOf(copy), view.endedAt) - CLOCK_SLACK_MS
  const ended = [...endedOn(view, id).between(up.at, until)].find(
    (session) => movesFrom(view, [machine], session.at) < until && !mayBeEarly(view, session),
  )
  if (ended === undefined || eventsOf(view, 'machine.starved').length > 0) return undefined
  const says = `${machine} still ran ${unit} at ${clock(ended.at)}, when its session had run out.`
  return { says, at: ended.at, events: [up.id, ended.id] }
}

const endedOn = timelinesBy(
  (view) => Map.groupBy(endedSessionsIn(view), ({ machine }) => machine),
  ({ at }) => at,
)

const holdersOf = timelinesBy(
  (view) => Map.groupBy(claimsIn(view), ({ unit }) => unit),
  ({ at }) => at,
)

function* claimsIn(view: View): Generator<Held & { readonly unit: string }> {
  for (const { jobs } of registryOf(view)) {
    for (const { name: unit, part, event } of jobs) {
      if (part !== 'job-state') continue
      yield { unit, at: event.at, holder: event.kind === 'store.put' ? event.value : undefined, event: [event.id] }
    }
  }
}
