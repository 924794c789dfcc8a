// What a catalogue of releases says, as the judge reads it. The update server looks up the same things with code that judges do not
// call: one that took the wrong group would be measured by itself.

import type { Catalogue, Channel, Group, Package } from '../../updates/rollout/catalogue.ts'
import { DELIVERED_GROUPS, uuidIn } from '../../updates/names.ts'
import { SEEDED_POLICY } from '../../updates/rollout/policy.ts'

/** Those that a release passes through, one after the other. */
export const CHANNEL_ORDER: readonly string[] = ['alpha', 'beta', 'stable']

/** What a server goes by before anything is written. */
export const FRESH: Catalogue = {
  packages: [],
  channels: CHANNEL_ORDER.map((name) => ({ name, version: null, stood: [] })),
  groups: CHANNEL_ORDER.map((track) => ({ track, channel: track, policy: SEEDED_POLICY })),
}

export const packageOf = ({ packages }: Catalogue, wanted: string): Package | undefined =>
  packages.find(({ version }) => version === wanted)

export const channelOf = ({ channels }: Catalogue, wanted: string): Channel | undefined =>
  channels.find(({ name }) => name === wanted)

export const groupOf = ({ groups }: Catalogue, wanted: string): Group | undefined =>
  groups.find(({ track }) => track === wanted)

/** The group that a machine means: it may name it by its track, or by its id in any spelling. */
export function groupAsked(catalogue: Catalogue, asked: string): Group | undefined {
  const named = groupOf(catalogue, asked)
  const id = named ? undefined : uuidIn(asked)
  if (id === undefined) return named
  return (
    catalogue.groups.find(({ track }) => uuidIn(track) === id) ?? groupOf(catalogue, DELIVERED_GROUPS.get(id) ?? '')
  )
}

/** One name for all that a group can be called. */
export function plainTrack(asked: string): string {
  const id = uuidIn(asked)
  return id === undefined ? asked : (DELIVERED_GROUPS.get(id) ?? id)
}

/** Whether the channel may hand the release out at all. */
export const mayOffer = ({ withdrawn, blacklistedChannels }: Package, channel: string): boolean =>
  withdrawn !== true && blacklistedChannels?.includes(channel) !== true
