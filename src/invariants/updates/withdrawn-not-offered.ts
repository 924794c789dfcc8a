import type { EventOf, MachineId } from '../../history/event.ts'
import { GOES_ON } from '../../updates/omaha/codes.ts'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import { both, each, type Invariant } from '../invariant.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import { countWhere } from '../history/timeline.ts'
import { groupAsked, packageOf } from '../rules/catalogue.ts'
import type { Violation } from '../verdict.ts'
import { checkBegan } from './check-began.ts'
import { cataloguesOf } from './releases.ts'
import { stoodStill } from '../history/stood-still.ts'
import type { View } from '../history/view.ts'

interface Answer {
  readonly checked: EventOf<'update.checked'>
  /** A release that the machine is offered now, or was offered last, and that had been withdrawn by then. */
  readonly withdrawn: Withdrawal
}

interface Withdrawal {
  readonly version: string
  readonly at: number
  readonly id: string
}

/**
 * What a machine hears may have been decided one call ago, or longer if it stood still. One that was denied anything new and
 * goes on with what it had begun is offered nothing. Source: nebraska gives a machine what it was granted without a look at
 * the policy (backend/pkg/api/updates.go).
 */
export const withdrawnNotOffered: Invariant = {
  id: 'withdrawn-not-offered',
  promise:
    'A release that was withdrawn is offered to nobody any more, not even to a machine that was offered it before.',
  nature: 'safety',
  cases: 'check',
  judge: (view) => both(each(answersAfter(view), offeredAllTheSame), () => each(barredOffers(view), (offer) => offer)),
}

/** A machine looks at what it has of the payload before it notes an offer, in milliseconds. */
const DISK_MS = 100

/** A machine that does not take an offer may have told the server why, by a second call, before it notes the answer. */
function decidedSince(view: View, checked: Answer['checked']): number {
  const { at, why } = checked
  const { callTimeoutMs } = view.tuning
  // that call took no longer than the whole check
  const heard = why === undefined ? at : Math.max(at - callTimeoutMs, checkBegan(view, checked) ?? -Infinity)
  return heard - callTimeoutMs - DISK_MS
}

function offeredAllTheSame({ checked, withdrawn }: Answer): Violation | undefined {
  const { machine, result, version, at, id } = checked
  if (result !== 'update' || version !== withdrawn.version) return undefined
  const says = `${machine} was offered ${version} at ${clock(at)}, though that had been withdrawn at ${clock(withdrawn.at)}.`
  return { says, at, events: [withdrawn.id, id] }
}

/** A blacklist withdraws a release from some channels, and may be taken back. */
function* barredOffers(view: View): Generator<Violation> {
  const versions = cataloguesOf(view)
  if (!versions.some(({ catalogue }) => catalogue?.packages.some((each) => each.blacklistedChannels))) return
  const upTo = (at: number): number => countWhere(versions, ({ event }) => (event?.at ?? -Infinity) <= at)
  for (const checked of eventsOf(view, 'update.checked')) {
    const { machine, track, result, version = '', why, at, id } = checked
    const decidedFrom = decidedSince(view, checked)
    if (result !== 'update' || why === GOES_ON || stoodStill(view, machine, decidedFrom, at)) continue
    const known = versions.slice(upTo(decidedFrom) - 1, upTo(heardBy(view, at)))
    if (!known.every(({ catalogue }) => catalogue && isBarred(catalogue, track, version))) continue
    const says = `${machine} was offered ${version} at ${clock(at)}, though that was barred from its channel.`
    yield { says, at, events: [...(known[0]?.event ? [known[0].event.id] : []), id] }
  }
}

const isBarred = (catalogue: Catalogue, track: string, version: string): boolean =>
  packageOf(catalogue, version)?.blacklistedChannels?.includes(groupAsked(catalogue, track)?.channel ?? '') === true

/** What machines were answered after a release had been withdrawn that they had been offered, or are offered now. */
function* answersAfter(view: View): Generator<Answer> {
  const withdrawals = withdrawalsOf(view)
  if (withdrawals.size === 0) return
  const offered = new Map<MachineId, string>()
  for (const checked of eventsOf(view, 'update.checked')) {
    const { machine, result, version, why, at } = checked
    if (result === 'no-answer' || why === GOES_ON) continue
    const about = result === 'update' ? version : offered.get(machine)
    if (about !== undefined && result === 'update') offered.set(machine, about)
    const withdrawn = withdrawals.get(about ?? '')
    const decidedFrom = decidedSince(view, checked)
    if (withdrawn === undefined || withdrawn.at >= decidedFrom || stoodStill(view, machine, decidedFrom, at)) continue
    yield { checked, withdrawn }
  }
}

/** By version. A release that was withdrawn stays so. */
function withdrawalsOf(view: View): ReadonlyMap<string, Withdrawal> {
  const found = new Map<string, Withdrawal>()
  for (const { catalogue, event } of cataloguesOf(view)) {
    for (const { version, withdrawn } of catalogue?.packages ?? []) {
      if (withdrawn && event && !found.has(version)) found.set(version, { version, at: event.at, id: event.id })
    }
  }
  return found
}
