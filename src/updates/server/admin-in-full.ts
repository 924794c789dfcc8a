// What an operator has to know beyond that a request was done: where it did less, or more, than its name says.

import { type Catalogue, type Channel, channelOf, packageOf } from '../rollout/catalogue.ts'
import { isNewer } from '../version.ts'

/** A request that was done. `before` and `after` are the same value where nothing changed. */
export interface Done {
  readonly before: Catalogue
  readonly after: Catalogue
  /** The short answer. */
  readonly said: string
}

/** A release that is published again does not move its channel back: the request may be a retry. */
export function publishedInFull(done: Done, version: string, channel: string): string {
  const { version: offered } = channelOf(done.after, channel) as Channel // or it was refused
  if (offered === version) return promotedInFull(done, version, channel)
  const amended = done.before === done.after ? '' : ', and is amended'
  return `${version} was published before${amended}; ${channel} stays ${offered === null ? 'without a release' : `at ${offered}`}.`
}

/** A channel's machines get nothing that never stood there, so they jump over such a floor. */
export function promotedInFull({ after, said }: Done, version: string, channel: string): string {
  const { stood } = channelOf(after, channel) as Channel // or it was refused
  const passed = after.packages.filter(
    (each) =>
      each.floor !== undefined && !each.withdrawn && isNewer(version, each.version) && !stood.includes(each.version),
  )
  const warnings = passed.map((each) => `The floor ${each.version} binds nobody on ${channel}, where it has not stood.`)
  return [said, ...warnings].join(' ')
}

export function floorInFull({ after, said }: Done, version: string): string {
  const unbound = after.channels.filter(({ stood }) => !stood.includes(version))
  if (unbound.length === 0) return said
  const past = unbound.filter((each) => each.version !== null && isNewer(each.version, version))
  const late = past.length === 0 ? '' : `; ${namesOf(past)} ${past.length === 1 ? 'is' : 'are'} past it already`
  return `${said} It binds nobody on ${namesOf(unbound)}, where it has not stood${late}.`
}

/** The list takes the place of the one before. */
export function blacklistInFull({ before, after, said }: Done, version: string): string {
  if (before === after) return said
  const barred = barredFrom(after, version)
  const lifted = barredFrom(before, version).filter((name) => !barred.includes(name))
  if (barred.length === 0)
    return `${version} is no longer blacklisted for ${inWords(lifted)}, nor for any other channel.`
  const noLonger = lifted.length === 0 ? '' : `, and no longer for ${inWords(lifted)}`
  return `${version} is blacklisted for ${inWords(barred)}${noLonger}.`
}

const barredFrom = (catalogue: Catalogue, version: string): readonly string[] =>
  packageOf(catalogue, version)?.blacklistedChannels ?? []

const namesOf = (channels: readonly Channel[]): string => inWords(channels.map(({ name }) => name))

const inWords = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
