// The straight way of a release to all machines of a cluster.

import { LADDER } from '../actions/versions.ts'
import type { Topology } from '../machine/topology.ts'
import { CHANNEL_ORDER } from '../updates/rollout/catalogue.ts'
import type { Operation } from '../schedule/schedule.ts'

export const followedIn = ({ machines }: Topology): ReadonlySet<string> =>
  new Set(machines.flatMap(({ channel }) => channel ?? []))

/** A server begins with alpha, beta and stable alone. */
const ownChannelsOf = (topology: Topology): readonly string[] =>
  [...followedIn(topology)].filter((channel) => !CHANNEL_ORDER.includes(channel))

export const ownChannelsAdded = (topology: Topology): readonly Operation[] =>
  ownChannelsOf(topology).map((channel) => ({ do: 'add-channel', channel }))

type Release = Omit<Extract<Operation, { readonly do: 'publish' }>, 'do' | 'channel'>

/** Publishes it, and promotes it as far as somebody follows. Nothing where nobody does. */
export function releaseToAll(topology: Topology, release: Release): readonly Operation[] {
  const followed = followedIn(topology)
  const [first, ...later] = CHANNEL_ORDER.slice(0, 1 + CHANNEL_ORDER.findLastIndex((channel) => followed.has(channel)))
  const direct = [...(first === undefined ? [] : [first]), ...ownChannelsOf(topology)]
  return [
    ...direct.map((channel): Operation => ({ do: 'publish', ...release, channel })),
    ...later.map((channel): Operation => ({ do: 'promote', version: release.version, channel })),
  ]
}

/** The same on a server that has been told nothing yet. */
export const firstReleaseToAll = (
  topology: Topology,
  behaviour: Release['behaviour'] = 'boots',
): readonly Operation[] => [
  ...ownChannelsAdded(topology),
  ...releaseToAll(topology, { version: LADDER[0], ...(behaviour !== 'boots' && { behaviour }) }),
]
