import type { EventOf, MachineId } from '../../history/event.ts'
import { machineOf } from '../../machine/topology.ts'
import { APP_STATUS } from '../../updates/omaha/codes.ts'
import type { Denial } from '../../updates/rollout/decision.ts'
import { type Boot, bootsOf, runs } from '../history/boots.ts'
import { isCalm } from '../history/calm.ts'
import { clock } from '../history/clock.ts'
import { heardBy } from '../history/clock-slack.ts'
import { inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { stoodStill } from '../history/stood-still.ts'
import type { Timeline } from '../history/timeline.ts'
import { traceOf } from '../history/traces.ts'
import type { View } from '../history/view.ts'
import { allOf, type Counted, each, type Invariant } from '../invariant.ts'
import { grantsEndWithReason } from './grants-end.ts'
import { installsHeard } from './install-heard.ts'
import { type InstanceVersion, instancesOf, knownOf } from './instances.ts'

type Checked = EventOf<'update.checked'>

/**
 * People look there for what runs where, a rollout is over when all that are known have the release, and whoever is taken to be at an
 * update has a place in it. Before a machine asks it says what came of its update, so no lost report is an excuse. Source:
 * flatcar/nebraska #340 (machines that were up to date did not show), #303. A server of one's own may keep what it knows elsewhere.
 */
export const machinesKnown: Invariant = {
  id: 'machines-known',
  promise:
    'The update server knows every machine that it has answered: what that runs, and whether it is still at an update.',
  nature: 'safety',
  cases: 'answer',
  judge: allOf(answeredKnown, installsHeard, grantsEndWithReason),
}

function answeredKnown(view: View): Counted {
  return each(instancesOf(view).length === 0 ? [] : answersIn(view), (checked) => {
    const { machine, track, at, id } = checked
    const versions = knownOf(view, machine)
    const knownAt = versions.firstFrom(0)?.event.at
    const asked = `${machine} asked for an update of ${track} at ${clock(at)} and was answered, and the update server`
    if (knownAt === undefined) return { says: `${asked} never knew it.`, at, events: [id] }
    if (knownAt > heardBy(view, at) && isCalm(view, at, heardBy(view, at)))
      return { says: `${asked} did not know it until ${clock(knownAt)}.`, at, events: [id] }
    const wrong = mistaken(view, checked, versions)
    return wrong && { says: `${asked} ${wrong.says}.`, at, events: [wrong.event.id, id] }
  })
}

/** For whom there is nothing is known all the same. Others who are denied may have asked for a group that there is not. */
const answersIn = (view: View): readonly Checked[] =>
  eventsOf(view, 'update.checked').filter(
    (checked) =>
      checked.result === 'update' ||
      checked.result === 'no-update' ||
      checked.why === NOTHING_THERE ||
      isToldToWaitForWhatItRuns(view, checked),
  )

const NOTHING_THERE: Denial = 'error-noPackageFound'

/** Of an update that failed, was broken off or was never heard of, other promises speak. */
function isToldToWaitForWhatItRuns(view: View, { machine, why, at }: Checked): boolean {
  if (why !== APP_STATUS.updateInProgress) return false
  const granted = knownOf(view, machine).lastUntil(heardBy(view, at))?.instance?.lastUpdateVersion
  return granted !== undefined && granted === bootAt(view, machine, at)?.event.version
}

const bootAt = (view: View, machine: MachineId, at: number): Boot | undefined =>
  bootsOf(view)
    .get(machine)
    ?.findLast(({ event }) => event.at <= at)

/** What the server has wrong of a machine that it has just answered; what it stored within a call's time may be right. */
function mistaken(
  view: View,
  { machine, track, at, result }: Checked,
  versions: Timeline<InstanceVersion>,
): { readonly says: string; readonly event: InstanceVersion['event'] } | undefined {
  const spec = machineOf(view.topology, machine)
  const boot = bootAt(view, machine, at)
  if (spec === undefined || boot === undefined || inForce(view, spec, at).channel !== track) return undefined
  const { callTimeoutMs } = view.tuning
  const before = versions.lastUntil(at - callTimeoutMs)
  const lately = [...(before ? [before] : []), ...versions.between(at - callTimeoutMs, at + callTimeoutMs)]
  const last = versions.lastUntil(at)
  if (last === undefined || lately.some(({ instance }) => instance === undefined || instance.track !== track))
    return undefined
  if (lately.every(({ instance }) => instance?.version !== boot.event.version))
    return { says: `took it to run ${last.instance?.version}, and it ran ${runs(boot)}`, event: last.event }
  if (seemsSilent(versions, lately, at) && !stoodStill(view, machine, at - FRESH_MS, at))
    return { says: `had not noted a check of it for more than ${FRESH_MS / 60_000} minutes`, event: last.event }
  if (result === 'update' || lately.some(({ instance }) => !instance?.updateInProgress)) return undefined
  if (hasInstalled(view, machine, boot, at)) return undefined
  return {
    says: `took it to be at its update to ${last.instance?.lastUpdateVersion}, and it was not`,
    event: last.event,
  }
}

/** Whoever seems silent drops out of a rollout's counts. Nebraska notes a check every five minutes, to spare its store. */
const FRESH_MS = 10 * 60_000

/** Counted from the machine's first record: the server's clock and that of the history begin at different times. */
function seemsSilent(versions: Timeline<InstanceVersion>, lately: readonly InstanceVersion[], at: number): boolean {
  const { instance: first, event } = versions.firstFrom(0) ?? {}
  if (first === undefined || event === undefined) return false
  return lately.every(({ instance }) => at - event.at - ((instance?.lastCheckAt ?? 0) - first.lastCheckAt) > FRESH_MS)
}

/** Whether an update waits for its reboot. */
const hasInstalled = (view: View, machine: MachineId, { event: { at: from } }: Boot, until: number): boolean =>
  traceOf(view, machine).some(({ kind, at }) => kind === 'update.installed' && from <= at && at <= until)
