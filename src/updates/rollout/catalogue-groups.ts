// Who is offered what, and how fast: groups, their policies, and custom channels. Each operation returns the catalogue
// that results, or says why not.

import {
  ALREADY,
  type Catalogue,
  type CatalogueChange,
  changed,
  channelOf,
  type Group,
  groupMeant,
  type Package,
  refused,
} from './catalogue.ts'
import { uuidIn } from '../names.ts'
import { type Policy, policyProblem } from './policy.ts'

/**
 * Changes some fields of a group's policy. Refused: 404 no such group; 400 not a policy, such as office hours without a
 * time zone (nebraska's ErrExpectingValidTimezone); 409 its channel has a release without the signature that it requires.
 */
export function setPolicy(catalogue: Catalogue, track: string, fields: Partial<Policy>): CatalogueChange {
  const group = groupMeant(catalogue, track)
  if (group === undefined) return refused(404, `There is no group ${track}.`)
  const policy: Policy = { ...group.policy, ...fields }
  const problem = policyProblem({ ...policy })
  if (problem !== undefined) return refused(400, `Policy of ${track}: ${problem}.`)
  const unsigned = policy.requireSignature === true ? unsignedOn(catalogue, group.channel) : undefined
  if (unsigned) return refused(409, `${group.channel} has ${unsigned.version}, without a signature; withdraw it first.`)
  const names = Object.keys(fields) as (keyof Policy)[]
  if (names.every((name) => group.policy[name] === policy[name])) return ALREADY
  const groups = catalogue.groups.map((each) => (each === group ? { ...group, policy } : each))
  return changed({ ...catalogue, groups })
}

/** Adds a group. Refused: 400 no name, or not a policy; 404 no such channel; 409 the track is taken, or as above. */
export function addGroup(catalogue: Catalogue, group: Group): CatalogueChange {
  const { track, channel, policy } = group
  if (track === '') return refused(400, 'A group needs a track, which its machines name it by.')
  const twin = catalogue.groups.find((each) => plain(each.track) === plain(track))
  if (twin) return refused(409, `There is a group ${twin.track} already.`)
  if (channelOf(catalogue, channel) === undefined) return refused(404, `There is no channel ${channel}.`)
  const problem = policyProblem({ ...policy })
  if (problem !== undefined) return refused(400, `Policy of ${track}: ${problem}.`)
  const unsigned = policy.requireSignature === true ? unsignedOn(catalogue, channel) : undefined
  if (unsigned) return refused(409, `${channel} has ${unsigned.version}, without a signature; withdraw it first.`)
  return changed({ ...catalogue, groups: [...catalogue.groups, { track, channel, policy }] })
}

/** An id is the same in any spelling, a name is not. */
const plain = (track: string): string => uuidIn(track) ?? track

/** A release without a signature that the channel may come to hand out: as a floor, or when a newer one is withdrawn. */
const unsignedOn = (catalogue: Catalogue, channel: string): Package | undefined =>
  catalogue.packages.find(
    (each) =>
      each.signature === undefined &&
      each.withdrawn !== true &&
      channelOf(catalogue, channel)?.stood.includes(each.version) === true,
  )

/** Adds a custom channel, which stands outside of the order of promotion. Refused: 400 no name. */
export function addChannel(catalogue: Catalogue, name: string): CatalogueChange {
  if (name === '') return refused(400, 'A channel needs a name.')
  if (channelOf(catalogue, name)) return ALREADY
  return changed({ ...catalogue, channels: [...catalogue.channels, { name, version: null, stood: [] }] })
}
