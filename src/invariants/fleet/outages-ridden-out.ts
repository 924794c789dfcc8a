import type { EventOf } from '../../history/event.ts'
import { isCalm, isNearlyCalm } from '../history/calm.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { clock } from '../history/clock.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { wasRevoked } from '../history/revocations.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import type { Violation } from '../verdict.ts'
import { fencedOf } from './by-subject.ts'
import { copiesOn } from './copies.ts'
import { afterFirstBoots, type EndedSession, endedSessionsIn } from './ended-sessions.ts'
import { goesDown } from './going-down.ts'
import { registryDuring, unitOf } from './registry-history.ts'
import { killsIn } from './stops.ts'

type Loss = EventOf<'fleet.fenced' | 'fleet.joined' | 'unit.state'> | EndedSession

/**
 * Other judges take the end of a session for a reason to kill units, and do not ask what the reason for that was. A lease is there so
 * that one election, or one keep-alive that is lost, costs nothing. Source: coreos/fleet #708 (all units were stopped whenever etcd
 * did not answer).
 */
export const outagesRiddenOut: Invariant = {
  id: 'outages-ridden-out',
  promise:
    'A machine keeps its session and its units through a short outage of the store, and global units through any.',
  nature: 'safety',
  cases: 'lost session',
  judge: (view) =>
    each(lossesIn(view), (loss) => tooSoon(view, loss) ?? notTriedAgain(view, loss) ?? globalKilled(view, loss)),
}

/** A boot closes its fence, with or without saying so, or registers once more; or the store ends its session. Where two machines have one id, the other one may be why. */
function* lossesIn(view: View): Generator<Loss> {
  const twins = new Set(eventsOf(view, 'fleet.duplicate').map(({ machine }) => machine))
  const joined = new Set<string>()
  const counts = (event: Loss): boolean => !twins.has(event.machine) && !goesDown(view, event)
  for (const event of eventsAmong(view, 'fleet.fenced', 'fleet.joined')) {
    if (joined.has(event.source) && counts(event)) yield event
    joined.add(event.source)
  }
  for (const kill of killsIn(view)) if (counts(kill) && !isOfFence(view, kill)) yield kill
  yield* endedSessionsIn(view)
}

/** The machine has said that its fence kills this unit: that is the same loss. */
function isOfFence(view: View, { machine, unit, at }: EventOf<'unit.state'>): boolean {
  const fences = fencedOf(view, machine).between(at - (view.tuning.fleet?.fenceMs ?? 0), at + CLOCK_SLACK_MS)
  return [...fences].some(({ units }) => units.includes(unit))
}

/**
 * Who keeps a lease alive twice in its lifetime has half of it left when trouble begins, less the time that the fence needs. Whose lease
 * is ended early has as long to get another, and keeps its units.
 */
function tooSoon(view: View, loss: Loss): Violation | undefined {
  const { machine, at, id } = loss
  const { ttlSeconds = 0, fenceMs = 0 } = view.tuning.fleet ?? {}
  const ttlMs = 1_000 * ttlSeconds
  const calmUntil = at - (ttlMs / 2 - (loss.kind === 'session ended' ? 0 : fenceMs))
  // a call that was lost is waited for until its time is up, which may be longer than a session
  const from = Math.max(afterFirstBoots(view), at - Math.max(ttlMs, 2 * view.tuning.callTimeoutMs))
  const mayBeOfFirstBoots = at < afterFirstBoots(view) + view.tuning.callTimeoutMs
  if (mayBeOfFirstBoots || !isNearlyCalm(view, from, calmUntil)) return undefined
  const isEarly = wasRevoked(view, machine, at)
  if (isEarly && (loss.kind === 'session ended' || loss.kind === 'fleet.joined')) return undefined
  const little = isCalm(view, from, calmUntil) ? 'nothing' : 'nothing but a little delay'
  const nothing = isEarly ? 'nothing but the early end of its lease' : little
  const says = `${machine} ${did(loss)} at ${clock(at)}, though ${nothing} had disturbed the cluster until ${clock(calmUntil)}, and a session lasts ${ttlSeconds} s.`
  return { says, at, events: [id] }
}

function did(loss: Loss): string {
  if (loss.kind === 'session ended') return 'lost its session'
  if (loss.kind === 'unit.state') return `killed ${loss.unit}`
  return loss.kind === 'fleet.fenced' ? 'gave its units up' : 'began another session'
}

/**
 * The fence closes though the trouble is long over, and the store has the session still: one keep-alive failed, and no other was sent.
 * Source: coreos/fleet #116.
 */
function notTriedAgain(view: View, { kind, machine, at, id }: Loss): Violation | undefined {
  const { fleet, callTimeoutMs } = view.tuning
  const from = at - Math.max((1_000 * (fleet?.ttlSeconds ?? 0)) / 3, 2 * callTimeoutMs)
  if (kind !== 'fleet.fenced' || !isCalm(view, from, at)) return undefined
  const sessions = registryDuring(view, from, at).map(({ machines }) => machines.get(machine))
  if (sessions.some((session) => session === undefined || session.lost)) return undefined
  const says = `${machine} gave its units up at ${clock(at)}, though its session stood, and nothing had disturbed the cluster since ${clock(from)}.`
  return { says, at, events: [id] }
}

/** Also by a daemon that was started after it: the file on the machine says what it is. */
function globalKilled(view: View, loss: Loss): Violation | undefined {
  const { machine, at, id } = loss
  const killed = loss.kind === 'fleet.fenced' ? loss.units : loss.kind === 'unit.state' ? [loss.unit] : []
  const copy = killed
    .flatMap((unit) => [...copiesOn(view, unit, machine).around(at)])
    .find(({ unit, up }) => unitOf(view, unit, up.hash)?.requirements.global)
  if (copy === undefined) return undefined
  const why = loss.kind === 'fleet.fenced' ? 'since it had lost its session' : 'as a fence does'
  const says = `${machine} killed ${copy.unit} at ${clock(at)} ${why}, though that is a global unit.`
  return { says, at, events: [copy.up.id, id] }
}
