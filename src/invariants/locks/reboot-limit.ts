import { BY_UNIT } from '../../machine/reboot.ts'
import { machineOf } from '../../machine/topology.ts'
import { inForce } from '../history/configurations.ts'
import { isToTakeLock } from '../rules/strategy.ts'
import { type Invariant, each } from '../invariant.ts'
import { memoised } from '../history/memo.ts'
import { evidenceOf, sinceWhen, needsLock, underWay } from './overlap.ts'
import { countWhere } from '../history/timeline.ts'
import { grantOf, type Reboot, semaphoreAt, type Version, type View } from '../history/view.ts'

/** Source: locksmith's semaphore. */
export const rebootLimit: Invariant = {
  id: 'reboot-limit',
  promise: 'In each reboot group, at most max machines are in a voluntary reboot at once.',
  nature: 'safety',
  cases: 'reboot',
  judge(view) {
    const limited = view.reboots.filter((reboot) => needsLock(reboot) || passesLock(view, reboot))
    return each(limited, (reboot) => {
      const together = underWay(view, reboot).filter((other) => other.group === reboot.group)
      const limit = limitFor(view, reboot, together)
      if (together.length <= limit) return undefined
      return {
        says: `${together.length} machines rebooted at once: ${sinceWhen(together)}, limit ${limit}.`,
        at: reboot.started.at,
        events: evidenceOf(view, together),
      }
    })
  },
}

/** A unit has ordered it, on a machine that would have taken the lock. */
function passesLock(view: View, { machine, started }: Reboot): boolean {
  const spec = started.strategy === BY_UNIT ? machineOf(view.topology, machine) : undefined
  return spec !== undefined && isToTakeLock(inForce(view, spec, started.at))
}

/**
 * `max` as it stood when the last of the machines took its slot: that is when there had to be room for them all. That need
 * not be the last to begin: it may have been granted its slot first, and have heard of it after `max` was raised and
 * another machine was off. Lowered later, `max` takes nobody's slot away.
 */
function limitFor(view: View, reboot: Reboot, together: readonly Reboot[]): number {
  const slots = slotsOf(view)
  const taken = together.map((each) => slots.get(each) ?? (each === reboot ? Infinity : 0))
  return semaphoreAt(view, reboot.group, Math.max(...taken))?.semaphore?.max ?? 1
}

const slotsOf = memoised((view) => new Map(view.reboots.map((reboot) => [reboot, takenAt(view, reboot)])))

/** The revision at which the machine took its slot; null: it has none. What it was granted it may have asked for again. */
function takenAt(view: View, reboot: Reboot): number | null {
  const granted = grantOf(view, reboot)
  if (granted === null) return null
  const versions = view.versions.get(reboot.group) ?? []
  for (let i = countWhere(versions, ({ revision }) => revision <= granted) - 1; i >= 0; i--) {
    const { added, revision } = versions[i] as Version
    if (added.includes(reboot.machine)) return revision
  }
  return granted
}
