// What an update server that is somebody else's offers without having been told to. A machine may refuse that, or boot it under
// another name, so the offer itself is judged. A part of channel-version.ts.

import { machineOf } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { channelOf, groupAsked } from '../rules/catalogue.ts'
import type { Violation } from '../verdict.ts'
import { cataloguesOf } from './releases.ts'

/** The first such offer. */
export function strayOffer(view: View): Violation | undefined {
  if (eventsOf(view, 'updates.on-trial').length === 0) return undefined
  for (const { machine, track, version, revision, at, id } of eventsOf(view, 'rollout.granted')) {
    // there is none of a telling that failed or never ended, and which it may have gone by
    const told = cataloguesOf(view).find((each) => each.revision === revision)
    if (told?.catalogue === undefined || machineOf(view.topology, machine) === undefined) continue
    const channel = groupAsked(told.catalogue, track)?.channel
    if (channel === undefined || channelOf(told.catalogue, channel)?.stood.includes(version)) continue
    const says = `The update server offered ${machine} ${version} at ${clock(at)}, which had never stood on ${channel}.`
    return { says, at, events: [...(told.event ? [told.event.id] : []), id] }
  }
  return undefined
}
