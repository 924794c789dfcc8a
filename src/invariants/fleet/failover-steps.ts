// The steps by which a fleet gets over the loss of a machine, each with its time: the machine's leases run out, another engine takes the
// lead, and the one that leads frees the machine's claims. All of it is read from what the store did.

import { claimsOf } from '../../fleet/placement/claims-of.ts'
import { jobKey, lastPresenceKey, LEADER_KEY, presenceKey } from '../../fleet/registry/keys.ts'
import type { Event, MachineId } from '../../history/event.ts'
import { leaseMs } from '../../machine/tuning.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong } from '../history/kinds.ts'
import { machineTimelines } from '../history/timelines.ts'
import type { View, Write } from '../history/view.ts'
import { lastWrite, nextWrite, writesOf } from '../history/writes-of-key.ts'
import { fleetIdOf, registryAsOf, registryAt } from './registry-history.ts'

export interface FailoverStep {
  /** It is due from then on. */
  readonly since: Pick<Event, 'id' | 'at'>
  /** When it was taken, or was no longer needed. Infinity: never. */
  readonly until: number
  /** What it may take by the tuning, beside calls to the store. */
  readonly ownMs: number
  /** Those of which one has to take it; absent: the store does. */
  readonly by?: readonly MachineId[]
  /** What makes it due, and what is so while it has not been taken: two halves of a sentence. */
  readonly cause: string
  readonly pending: string
}

export function* failoverStepsIn(view: View): Generator<FailoverStep> {
  yield* expiries(view)
  yield* successions(view)
  yield* releases(view)
}

/** A machine that has no power, or hangs, keeps nothing alive. */
function* expiries(view: View): Generator<FailoverStep> {
  const { tuning } = view
  const { ttlSeconds = 0, engineTtlSeconds = 0 } = tuning.fleet ?? {}
  for (const since of eventsAmong(view, 'machine.off', 'machine.frozen')) {
    const id = fleetIdOf(view, since.machine)
    const registry = id === undefined ? undefined : registryAsOf(view, since.at)
    if (id === undefined || registry === undefined) continue
    const back = returnsOf(view, since.machine).firstFrom(since.at)?.at ?? Infinity
    const expiry = (key: string, what: string, seconds: number): FailoverStep => ({
      since,
      until: Math.min(back, nextWrite(view, key, registry.revision)?.at ?? Infinity),
      ownMs: leaseMs(tuning, seconds) + tuning.electionMs, // a new leader of the store adds that to every lease
      cause: `${since.machine} died at ${clock(since.at)}`,
      pending: `it still had ${what}, which lasts ${seconds} s at most`,
    })
    const machine = registry.machines.get(id)
    if (machine && !machine.lost) yield expiry(presenceKey(id), 'its session', ttlSeconds)
    // an engine of another make may lead on the lease of its session
    if (registry.leader?.machine === id) yield expiry(LEADER_KEY, 'the lead', Math.max(engineTtlSeconds, ttlSeconds))
  }
}

const returnsOf = machineTimelines('boot.started', 'machine.thawed')

function* successions(view: View): Generator<FailoverStep> {
  const by = view.topology.machines.flatMap(({ id, fleet }) => (fleet && fleet.engine !== false ? id : []))
  for (const since of deletionsOf(view, LEADER_KEY)) {
    const until = nextWrite(view, LEADER_KEY, since.revision)?.at ?? Infinity
    const ownMs = view.tuning.fleet?.engineIntervalMs ?? 0
    yield {
      since,
      until,
      ownMs,
      by,
      cause: `The lead became free at ${clock(since.at)}`,
      pending: 'no engine had taken it',
    }
  }
}

/** Each engine counts from when it learned of the loss, so a new one begins again. So does each, where the machine signs off later. */
function* releases(view: View): Generator<FailoverStep> {
  const { ttlSeconds = 0, engineIntervalMs = 0 } = view.tuning.fleet ?? {}
  for (const { id: name } of view.topology.machines) {
    const id = fleetIdOf(view, name)
    if (id === undefined) continue
    for (const loss of recordsOf(id).flatMap((key) => deletionsOf(view, key))) {
      const claim = lastClaim(view, id, loss)
      if (claim === undefined) continue
      const cause = `${name} was gone at ${clock(loss.at)}`
      const pending = `it still had its claim on ${claim.unit}, which it keeps for ${ttlSeconds} s`
      for (const term of termsBetween(view, loss, claim.until)) {
        yield { ...term, ownMs: 1_000 * ttlSeconds + engineIntervalMs, cause, pending }
      }
    }
  }
}

const recordsOf = (id: MachineId): readonly string[] => [presenceKey(id), lastPresenceKey(id)]

/** Of the claims of a machine that is gone the one that it has the longest, while nothing is heard of it. */
function lastClaim(view: View, id: MachineId, { revision }: Write): { unit: string; until: number } | undefined {
  const registry = registryAt(view, revision)
  if (registry === undefined || lastWrite(view, presenceKey(id), revision)?.kind === 'store.put') return undefined
  const endOf = (key: string): number => nextWrite(view, key, revision)?.at ?? Infinity
  const heard = Math.min(...recordsOf(id).map(endOf))
  return claimsOf(registry, id)
    .map((unit) => ({ unit, until: Math.min(heard, endOf(jobKey(unit, 'job-state'))) }))
    .toSorted((one, other) => one.until - other.until)
    .at(-1)
}

/** Who led from a write on, one after the other. */
function* termsBetween(view: View, first: Write, end: number): Generator<Pick<FailoverStep, 'since' | 'until' | 'by'>> {
  const leaderAt = ({ revision }: Write) => registryAt(view, revision)?.leader
  for (let since: Write | undefined = first; since && since.at < end;) {
    const leader = leaderAt(since)
    let next = nextWrite(view, LEADER_KEY, since.revision)
    // to write one's own name there again begins no term
    while (next && leader && leaderAt(next)?.createRevision === leader.createRevision) {
      next = nextWrite(view, LEADER_KEY, next.revision)
    }
    const by = view.topology.machines.flatMap(({ id }) => (leader && fleetIdOf(view, id) === leader.machine ? id : []))
    if (leader) yield { since, until: Math.min(end, next?.at ?? Infinity), by }
    since = next
  }
}

const deletionsOf = (view: View, key: string): readonly Write[] =>
  writesOf(view, key).filter(({ kind }) => kind === 'store.deleted')
