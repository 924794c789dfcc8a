// systemd calls a unit failed whose start it was told to break off: a pull that is killed, an ExecStop= that finds no container yet.

import type { EventOf } from '../../history/event.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import type { View } from '../history/view.ts'
import { downsOn, placeOf, statesOn } from './by-subject.ts'
import { goesDown } from './going-down.ts'
import { registryDuring } from './registry-history.ts'

/** It was ended from outside, and for a reason: its machine went down, or this file was not to run there any more. */
export function wasCutShort(view: View, failed: EventOf<'unit.failed'>): boolean {
  const { unit, machine, result, at } = failed
  const place = placeOf(failed)
  // the next start may be shown in the same millisecond
  const begun = [...statesOn(view, place).between(0, at)].findLast(
    (state) => state.at < at && state.active === 'activating',
  )
  if (begun === undefined) return false
  const until = at + CLOCK_SLACK_MS
  const [down] = downsOn(view, place).between(begun.at + 1, until)
  if (result !== 'signal' && down?.asked !== true) return false
  return (
    goesDown(view, failed) ||
    registryDuring(view, Math.min(begun.at + CLOCK_SLACK_MS, at), until).some(({ jobs }) => {
      const job = jobs.get(unit)
      if (job?.targetState !== 'launched' || job.unit?.hash !== begun.hash) return true
      return job.target !== machine && !job.unit.requirements.global
    })
  )
}
