// A timer, a path or a socket is there to start a service: that it is active itself says little.

import { isOnEveryMachine } from '../../fleet/manager/read/machine-units.ts'
import type { Unit } from '../../fleet/unit.ts'
import { eventsOf } from '../history/kinds.ts'
import type { View } from '../history/view.ts'
import { acceptsItself, triggeredBy } from '../../fleet/manager/read/ties.ts'
import { lastStates, lastStatesOf, offOf, placeOf } from './by-subject.ts'
import { failedLast, ranFrom } from './has-run.ts'
import { registryOf } from './registry-history.ts'
import { whyNotRun } from './why-not-run.ts'

/**
 * Its service is on another machine, or nowhere: systemd has refused to start it, or it waits for nothing since that has left.
 * @returns the half of a sentence that follows its name; undefined: it has its service, or needs none
 */
export function loneTrigger(view: View, unit: Unit): string | undefined {
  const service = triggeredBy(unit)
  if (service === undefined || isOnEveryMachine(service) || acceptsItself(unit)) return undefined
  // an image of one's own may bring any unit
  if (view.topology.machines.some(({ image }) => image !== undefined)) return undefined
  const lone = lastStatesOf(view, unit.name).find(
    ({ machine, load }) => load === 'loaded' && !lastStates(view).has(placeOf({ unit: service, machine })),
  )
  return lone && `has nothing to start on ${lone.machine}: ${service} is not there (MachineOf= keeps the two together)`
}

/** The same where its service is only loaded, and has done nothing but fail, or failed the last time. */
export function failingTrigger(view: View, unit: Unit): string | undefined {
  const name = triggeredBy(unit)
  const job = name === undefined ? undefined : registryOf(view).at(-1)?.snapshot.jobs.get(name)
  if (job?.unit === undefined || job.targetState !== 'loaded' || view.expected.notRunning.has(job.name))
    return undefined
  const hasFailed = eventsOf(view, 'unit.failed').some((failed) => failed.unit === job.name)
  if (!hasFailed) return undefined
  if (ranFrom(view, job.unit) === undefined) return `starts ${job.name}, which ${whyNotRun(view, job.name)}`
  const { unit: file } = job
  const stay = lastStatesOf(view, job.name)
    .filter(({ load }) => load === 'loaded')
    .map(({ machine }) => ({ machine, since: offOf(view, machine).lastUntil(Infinity)?.at ?? 0 }))
    .find((each) => failedLast(view, file, each))
  return stay && `starts ${job.name}, which had run, and in the end ${whyNotRun(view, job.name, stay)}`
}
