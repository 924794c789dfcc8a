import { APP_STATUS, GOES_ON } from '../../updates/omaha/codes.ts'
import { clock } from '../history/clock.ts'
import { type MachineEvent, traceOf } from '../history/traces.ts'
import { each, type Invariant } from '../invariant.ts'
import { instancesOf } from './instances.ts'
import { heardEarlierBoot } from './late-reports.ts'

/**
 * A failure that there was not can stop a rollout, and keep a good release from its machine. A machine may wait for its reboot for
 * days, and it may have been granted the update in an earlier boot. Source: flatcar/nebraska #371 (machines that waited for their
 * reboot over a weekend, were updated well, and counted as failed).
 */
export const failuresHonest: Invariant = {
  id: 'failures-honest',
  promise: 'An update counts as failed only if it failed, or if its machine has booted something else since.',
  nature: 'safety',
  cases: 'failed update',
  judge(view) {
    const counted = instancesOf(view).flatMap(({ instance, previous, event }) =>
      instance?.status === 'Error' && previous?.status !== 'Error' && instance.lastUpdateVersion !== undefined
        ? [{ machine: instance.machine, version: instance.lastUpdateVersion, event }]
        : [],
    )
    return each(counted, ({ machine, version, event: { at, id } }) => {
      if (hasFailed(traceOf(view, machine), version, at + view.tuning.callTimeoutMs)) return undefined
      if (heardEarlierBoot(view, machine, at, at)) return undefined
      const says = `The update of ${machine} to ${version} counted as failed at ${clock(at)}, and nothing had failed there: it had recorded no update.failed, update.refused or update.rolled-back.`
      return { says, at, events: [id] }
    })
  },
}

/** Whether the machine had said by then that it failed, or had booted another release after it installed this one. */
function hasFailed(trace: readonly MachineEvent[], version: string, until: number): boolean {
  let isInstalled = false
  for (const event of trace) {
    if (event.at > until) return false
    if (event.kind === 'update.installed') isInstalled ||= event.version === version
    else if (event.kind === 'boot.slot') {
      if (isInstalled && event.version !== version) return true
      isInstalled ||= event.version === version // the power may have gone before the engine said so
    } else if (event.kind === 'update.checked') {
      // What it cannot use it reports as a failure, and what it will not install. What it has installed it need not install again.
      const isDeclined = !isInstalled && event.version === version && event.why !== undefined && event.why !== GOES_ON
      if ((event.result === 'invalid' && !isDenial(event.why)) || isDeclined) return true
    } else if (
      event.kind === 'update.failed' ||
      event.kind === 'update.refused' ||
      event.kind === 'update.rolled-back'
    ) {
      if (event.version === version) return true
    }
  }
  return false
}

/** A server that says "not now" has answered well, whatever the machine makes of it. */
const isDenial = (why = ''): boolean =>
  Object.values(APP_STATUS).some((status) => status !== APP_STATUS.ok && why.includes(status))
