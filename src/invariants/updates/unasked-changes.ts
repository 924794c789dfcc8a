// A request changes what it names, and nothing beside it. A part of releases-kept: every other promise goes by the catalogue, so a
// promotion that moves two channels would make all that follows from it right.

import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import type { Policy } from '../../updates/rollout/policy.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { channelOf, groupOf, packageOf, plainTrack } from '../rules/catalogue.ts'
import { catalogueWritesOf } from './operators-requests.ts'

/** What a request can be about, in words. */
export const SUBJECT = {
  offer: (version: string, channel: string) => `${version} on ${channel}`,
  withdrawal: (version: string) => `the withdrawal of ${version}`,
  blacklist: (version: string) => `the blacklist of ${version}`,
  floor: (version: string) => `${version} as a floor`,
  policy: (field: string, track: string) => `${field} of ${plainTrack(track)}`,
  channel: (name: string) => `the channel ${name}`,
} as const

/** Only writes that carry out a step are looked at: the server itself, and programs of one's own, may write too. */
export function nothingUnasked(view: View): Counted {
  for (const { event, isFirst, before, after, open, done } of catalogueWritesOf(view)) {
    if (event.kind !== 'store.put' || done === undefined) continue
    const named = open.flatMap(({ asked }) => asked.about)
    // a server may begin with policies of its own
    const changes = [...offersChanged(before, after), ...(isFirst ? [] : policiesChanged(before, after))]
    const unasked = changes.find((subject) => !named.includes(subject))
    if (unasked === undefined) continue
    const says = `The request to ${done.applied.does} was carried out at ${clock(event.at)} with a change that nobody had asked for: ${unasked}.`
    return violated({ says, at: event.at, events: [done.applied.id, event.id] })
  }
  return held(0)
}

function* offersChanged(before: Catalogue, after: Catalogue): Generator<string> {
  for (const { version } of [...before.packages, ...after.packages]) {
    const [was, is] = [packageOf(before, version), packageOf(after, version)]
    if (is === undefined || was?.withdrawn !== is.withdrawn) yield SUBJECT.withdrawal(version)
    if (was?.floor !== is?.floor) yield SUBJECT.floor(version)
    if (String(was?.blacklistedChannels ?? []) !== String(is?.blacklistedChannels ?? []))
      yield SUBJECT.blacklist(version)
  }
  for (const { name, version: was } of before.channels) {
    const is = channelOf(after, name)?.version ?? null
    const fallsBack = was !== null && packageOf(after, was)?.withdrawn === true
    if (is !== was && !fallsBack) yield SUBJECT.offer(is ?? 'nothing', name)
  }
  for (const { track, channel } of before.groups) {
    const follows = groupOf(after, track)?.channel
    if (follows !== channel) yield `the machines of ${track} follow ${follows ?? 'no channel'}`
  }
}

function* policiesChanged(before: Catalogue, after: Catalogue): Generator<string> {
  for (const { track, policy: was } of before.groups) {
    const is = groupOf(after, track)?.policy ?? was
    for (const field of Object.keys({ ...was, ...is }) as (keyof Policy)[]) {
      if ((was[field] ?? false) !== (is[field] ?? false)) yield SUBJECT.policy(field, track)
    }
  }
}
