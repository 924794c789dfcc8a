import type { EventOf } from '../../history/event.ts'
import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS, heardBy } from '../history/clock-slack.ts'
import type { View } from '../history/view.ts'
import { allOf, type Counted, each, held, type Invariant, violated } from '../invariant.ts'
import { channelOf, groupOf, mayOffer, packageOf } from '../rules/catalogue.ts'
import { catalogueWritesOf, type OperatorsRequest, requestsOf } from './operators-requests.ts'
import { type CatalogueVersion, cataloguesOf, newer } from './releases.ts'
import { nothingUnasked } from './unasked-changes.ts'

interface Kept {
  readonly request: OperatorsRequest
  readonly answered: EventOf<'operator.answered'>
  /** When somebody asked next about the same. */
  readonly until: number
}

/**
 * The other promises about releases go by the catalogue, and say nothing of what never got into it. Source: apache/openwhisk #1815
 * (of two requests at the same time both succeed, and one of them is not there afterwards).
 */
export const releasesKept: Invariant = {
  id: 'releases-kept',
  promise:
    'What an operator was told is published, promoted, withdrawn or set stays so, until somebody asks for something else.',
  nature: 'safety',
  cases: 'request',
  judge: allOf(asAsked, refusedLeft, othersLeft, floorsLeft, bytesLeft, nothingUnasked),
}

function asAsked(view: View): Counted {
  return each(keptOf(view), ({ request: { asked, applied }, answered, until }) => {
    const atFirst = inForceDuring(view, Math.max(0, applied.at - CLOCK_SLACK_MS), heardBy(view, answered.at))
    const wasDone = atFirst.some(
      ({ catalogue }) => catalogue === undefined || (asked.isDoneAtFirst?.(catalogue) ?? true),
    )
    const wrong = inForceDuring(view, answered.at + CLOCK_SLACK_MS, until).find(
      ({ catalogue }) => catalogue !== undefined && !(wasDone && asked.isDone(catalogue)),
    )
    if (wrong === undefined) return undefined
    const { event } = wrong
    const since = event && event.at > answered.at ? `, and since ${clock(event.at)} it was not` : ', and it was not'
    return {
      says: `Whoever was to ${answered.does} was told at ${clock(answered.at)} that it is done${since}.`,
      at: Math.max(answered.at, event?.at ?? 0),
      events: [answered.id, ...(event ? [event.id] : [])],
    }
  })
}

/** Whoever is told that a request was refused does not look again. A write whose answer was lost is no refusal. */
function refusedLeft(view: View): Counted {
  const isRefused = ({ answered }: OperatorsRequest): boolean => answered?.outcome === 'fail'
  for (const { event, before, after, open, done } of catalogueWritesOf(view)) {
    if (!open.every(isRefused) || stopsUpdates(before, after)) continue
    const answered = done?.answered
    if (answered === undefined) continue
    const says = `Whoever was to ${answered.does} was told at ${clock(answered.at)} that it is not done, and it was at ${clock(event.at)}.`
    return violated({ says, at: Math.max(answered.at, event.at), events: [event.id, answered.id] })
  }
  return held(0)
}

/** A server does that by itself, too. */
const stopsUpdates = (before: Catalogue, after: Catalogue): boolean =>
  before.groups.some(({ track, policy }) => policy.updatesEnabled && !groupOf(after, track)?.policy.updatesEnabled)

/**
 * A channel comes to no release that it may not offer. And whoever withdraws one has not withdrawn those before it: the channel goes back
 * to the newest that it may still offer.
 */
function othersLeft(view: View): Counted {
  for (const { event, before, after: catalogue } of catalogueWritesOf(view)) {
    for (const { name, version, stood } of catalogue.channels) {
      const was = channelOf(before, name)?.version
      if (was === version) continue
      const offered = version === null ? undefined : packageOf(catalogue, version)
      if (offered && !mayOffer(offered, name)) {
        const says = `${name} offers ${version} since ${clock(event.at)}, which was barred from it or withdrawn.`
        return violated({ says, at: event.at, events: [event.id] })
      }
      if (typeof was !== 'string' || packageOf(catalogue, was)?.withdrawn !== true) continue
      const passed = catalogue.packages.findLast(
        (left) =>
          stood.includes(left.version) &&
          mayOffer(left, name) &&
          newer(was, left.version) &&
          (version === null || newer(left.version, version)),
      )
      if (passed === undefined) continue
      const says = `${was} was withdrawn at ${clock(event.at)}, and ${name} offers ${version ?? 'nothing'} since, though ${passed.version} was published there and still is.`
      return violated({ says, at: event.at, events: [event.id] })
    }
  }
  return held(0)
}

/** Machines would jump over a floor that is barred from a channel on which it has stood. */
function floorsLeft(view: View): Counted {
  for (const { event, before, after } of catalogueWritesOf(view)) {
    for (const { version } of after.packages) {
      const barred = barredAsFloor(after, version).find((name) => !barredAsFloor(before, version).includes(name))
      if (barred === undefined) continue
      const says = `${version} was barred from ${barred} at ${clock(event.at)}, though it is a floor that machines there have to pass.`
      return violated({ says, at: event.at, events: [event.id] })
    }
  }
  return held(0)
}

function barredAsFloor(catalogue: Catalogue, version: string): readonly string[] {
  const { floor, withdrawn, blacklistedChannels = [] } = packageOf(catalogue, version) ?? {}
  if (floor === undefined || withdrawn) return []
  return blacklistedChannels.filter((name) => channelOf(catalogue, name)?.stood.includes(version))
}

/** Machines that say the same version would run different things. */
function bytesLeft(view: View): Counted {
  for (const { event, before, after } of catalogueWritesOf(view)) {
    const changed = before.packages.find(
      ({ version, sha256 }) => (packageOf(after, version)?.sha256 ?? sha256) !== sha256,
    )
    if (changed === undefined) continue
    const says = `${changed.version} has other bytes since ${clock(event.at)} than it was published with.`
    return violated({ says, at: event.at, events: [event.id] })
  }
  return held(0)
}

/** Requests that were done, and about which nobody had asked anything before that may still be done too. */
function* keptOf(view: View): Generator<Kept> {
  const requests = requestsOf(view)
  for (const request of requests) {
    const { asked, applied, answered } = request
    if (answered?.outcome !== 'ok') continue
    const others = requests.filter(
      (other) => other !== request && other.asked.about.some((thing) => asked.about.includes(thing)),
    )
    const isOpen = ({ applied: begun, answered: ended }: OperatorsRequest): boolean =>
      begun.at <= answered.at && (ended === undefined || ended.outcome === 'unknown' || ended.at >= applied.at)
    if (others.some(isOpen)) continue
    const later = others.flatMap((other) => (other.applied.at > answered.at ? [other.applied.at] : []))
    yield { request, answered, until: Math.min(...later) }
  }
}

/** The versions of the catalogue that were in force at any moment from the one instant until before the other. */
function inForceDuring(view: View, from: number, until: number): readonly CatalogueVersion[] {
  const versions = cataloguesOf(view)
  const first = versions.findLastIndex(({ event }) => (event?.at ?? 0) <= from)
  return versions.slice(first).filter(({ event }) => (event?.at ?? 0) < until)
}
