// How fast an update server hands out updates that is somebody else's. Only its answers are seen, and when each was asked
// for: what may just have been in order is taken to have been so.

import type { EventOf } from '../../history/event.ts'
import { startOf } from '../../machine/window.ts'
import type { Policy } from '../../updates/rollout/policy.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { type Counted, each } from '../invariant.ts'
import { channelOf, groupOf } from '../rules/catalogue.ts'
import { isAtOffice } from '../rules/hours.ts'
import { catalogueAt } from './releases.ts'

type Granted = EventOf<'rollout.granted'>

const askedAt = ({ at, tookMs = 0 }: Granted | EventOf<'updates.told'>): number => at - tookMs

/** What is in progress is known to the server alone, so of its limits only that of a period is counted, and safe mode's first. */
export function theirRate(view: View): Counted {
  const grants = eventsOf(view, 'rollout.granted')
  return each(grants, (granted) => {
    const policy = policyAt(view, granted)
    const why = policy && (excess(view, policy, granted, grants) ?? beforeFirstTry(view, policy, granted, grants))
    if (why === undefined) return undefined
    const { machine, track, version, at, id } = granted
    return { says: `${machine} of ${track} was given ${version} at ${clock(at)}, though ${why}.`, at, events: [id] }
  })
}

/** Undefined: the server was just being told something else. */
function policyAt(view: View, granted: Granted): Policy | undefined {
  const isChanging = eventsOf(view, 'updates.told').some(
    (told) => askedAt(told) <= granted.at && told.at >= askedAt(granted),
  )
  const catalogue = isChanging ? undefined : catalogueAt(view, granted.revision)
  return catalogue && groupOf(catalogue, granted.track)?.policy
}

function excess(view: View, policy: Policy, granted: Granted, grants: readonly Granted[]): string | undefined {
  const { updatesEnabled, officeHours, timeZone, periodMs, maxUpdatesPerPeriod: max } = policy
  if (!updatesEnabled) return 'updates were disabled'
  const isShut = (at: number): boolean => !isAtOffice(timeZone, startOf(view.startsAt) + at)
  if (officeHours && isShut(askedAt(granted)) && isShut(granted.at)) return 'it was not within office hours'
  const recent = new Set(
    grants.flatMap((other) =>
      other.track === granted.track && other.at < askedAt(granted) && granted.at - askedAt(other) < periodMs
        ? [other.machine]
        : [],
    ),
  )
  recent.delete(granted.machine)
  if (recent.size < max) return undefined
  return `the limit was ${max}, and ${recent.size} had been given one within the ${periodMs} ms before`
}

/** In safe mode a channel's release goes to one machine first. */
function beforeFirstTry(view: View, policy: Policy, granted: Granted, grants: readonly Granted[]): string | undefined {
  const { machine, track, version, revision } = granted
  const catalogue = policy.safeMode ? catalogueAt(view, revision) : undefined
  if (!catalogue || channelOf(catalogue, groupOf(catalogue, track)?.channel ?? '')?.version !== version)
    return undefined
  const before = grants.filter((other) => other.track === track && other.version === version && other.at <= granted.at)
  const [first] = before
  if (first === undefined || first.machine === machine || first.at >= askedAt(granted)) return undefined
  if (granted.at - askedAt(first) > policy.updateTimeoutMs) return undefined
  if (before.some((other) => other !== granted && mayHaveEnded(view, other, heardBy(view, granted.at))))
    return undefined
  return `in safe mode the limit was 1 until one machine had tried it, and ${first.machine} was still at it, since ${clock(first.at)}`
}

/** Whether the machine has done anything by then that a server could take for the end of its update, well or not. */
function mayHaveEnded(view: View, { machine, version, at }: Granted, until: number): boolean {
  const kinds = ['boot.slot', 'machine.configured', 'update.failed', 'update.refused', 'update.checked'] as const
  return eventsAmong(view, ...kinds).some((event) => {
    if (event.machine !== machine || event.at < at || event.at > until) return false
    if (event.kind !== 'update.checked') return true
    const { result, why } = event
    return result === 'update'
      ? event.version !== version || why !== undefined
      : result === 'invalid' || result === 'no-update'
  })
}
