// A request changes what it names, and nothing beside it. A part of releases-kept: every other promise goes by the catalogue, so a
// promotion that moves two channels would make all that follows from it right.

import type { Catalogue } from '../../updates/rollout/catalogue.ts'
import type { Policy } from '../../updates/rollout/policy.ts'
import { clock } from '../history/clock.ts'
import type { View } from '../history/view.ts'
import { type Counted, held, violated } from '../invariant.ts'
import { channelOf, groupOf, packageOf, plainTrack } from '../rules/catalogue.ts'
import { mayMakeAt, requestsOf } from './operators-requests.ts'
import { cataloguesOf } from './releases.ts'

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
  const versions = cataloguesOf(view)
  for (const [index, { catalogue, event }] of versions.entries()) {
    const { catalogue: before, event: earlier } = versions[index - 1] ?? {}
    if (!before || !catalogue || event?.kind !== 'store.put') continue
    const open = requestsOf(view).filter((request) => mayMakeAt(request, event.at))
    const done = open.find(({ asked }) => !asked.isDone(before) && asked.isDone(catalogue))?.applied
    if (done === undefined) continue
    const named = open.flatMap(({ asked }) => asked.about)
    // a server may begin with policies of its own
    const changes = [...offersChanged(before, catalogue), ...(earlier ? policiesChanged(before, catalogue) : [])]
    const unasked = changes.find((subject) => !named.includes(subject))
    if (unasked === undefined) continue
    const says = `The request to ${done.does} was carried out at ${clock(event.at)} with a change that nobody had asked for: ${unasked}.`
    return violated({ says, at: event.at, events: [done.id, event.id] })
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
