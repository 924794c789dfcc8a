import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { CHANNEL_ORDER, channelOf, mayOffer } from '../rules/catalogue.ts'
import { cataloguesOf, newer } from './releases.ts'

/**
 * Exception: a release that was ever blacklisted for a channel. That channel fell back to an older one; the next channel may
 * still have it.
 */
export const promotionOrder: Invariant = {
  id: 'promotion-order',
  promise: 'A release reaches beta only after alpha, and stable only after beta; stable ≤ beta ≤ alpha.',
  nature: 'safety',
  cases: 'catalogue change',
  judge(view) {
    const barred = new Set<string>()
    let before: Catalogue | undefined
    let judged = 0
    for (const { catalogue, event } of cataloguesOf(view)) {
      if (catalogue === undefined) continue
      for (const release of catalogue.packages) {
        for (const channel of CHANNEL_ORDER) {
          if (release.blacklistedChannels?.includes(channel)) barred.add(`${channel} ${release.version}`)
        }
      }
      const wrong = jumped(before, catalogue) ?? pastFloor(before, catalogue) ?? outOfOrder(catalogue, barred)
      before = catalogue
      if (hasLater(catalogue)) judged++
      if (wrong === undefined || event === undefined) continue
      const says = `Since revision ${event.revision} at ${clock(event.at)}, ${wrong}.`
      return violated({ says, at: event.at, events: [event.id] })
    }
    return held(judged)
  },
}

/** Did any channel but the first ever have a release? */
const hasLater = (catalogue: Catalogue): boolean =>
  CHANNEL_ORDER.slice(1).some((name) => (channelOf(catalogue, name)?.stood.length ?? 0) > 0)

/** Neighbours in the order: the earlier channel, the later one. */
const PAIRS = CHANNEL_ORDER.slice(1).map((name, i) => [CHANNEL_ORDER[i] as string, name] as const)

function jumped(before: Catalogue | undefined, catalogue: Catalogue): string | undefined {
  for (const [earlier, later] of PAIRS) {
    const known = before && channelOf(before, later)?.stood
    const passed = channelOf(catalogue, earlier)?.stood
    for (const version of channelOf(catalogue, later)?.stood ?? []) {
      if (known?.includes(version) || passed?.includes(version)) continue
      return `${version} stands on ${later}, and never stood on ${earlier}`
    }
  }
  return undefined
}

/** A channel hands out only what stood on it, so its machines would jump over a floor that it passes by. */
function pastFloor(before: Catalogue | undefined, catalogue: Catalogue): string | undefined {
  for (const [earlier, later] of PAIRS) {
    const [was, is] = [before && channelOf(before, later), channelOf(catalogue, later)]
    if (!before || !was || !is?.version || was.stood.includes(is.version)) continue
    const [from, to] = [was.version, is.version]
    const floor = before.packages.find((release) => {
      const { version } = release
      const isBetween = newer(to, version) && (from === null || newer(version, from))
      const isDue = channelOf(before, earlier)?.stood.includes(version) === true && !was.stood.includes(version)
      return release.floor !== undefined && isBetween && isDue && mayOffer(release, later)
    })
    if (floor) return `${to} stands on ${later}, which never had the floor ${floor.version}`
  }
  return undefined
}

function outOfOrder(catalogue: Catalogue, barred: ReadonlySet<string>): string | undefined {
  for (const [earlier, later] of PAIRS) {
    const ahead = channelOf(catalogue, later)?.version ?? null
    const behind = channelOf(catalogue, earlier)?.version ?? null
    if (ahead === null || barred.has(`${earlier} ${ahead}`)) continue
    if (behind !== null && !newer(ahead, behind)) continue
    return `${later} points at ${ahead} and ${earlier} at ${behind ?? 'nothing'}`
  }
  return undefined
}
