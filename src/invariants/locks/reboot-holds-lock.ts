import { semaphoreKey } from '../../locksmith/semaphore.ts'
import { isByItself } from '../../machine/reboot.ts'
import { machineOf } from '../../machine/topology.ts'
import { type Invariant, each } from '../invariant.ts'
import { clock } from '../history/clock.ts'
import { configurationsOf, inForce } from '../history/configurations.ts'
import { eventsOf } from '../history/kinds.ts'
import { ranFor, stoodStill } from '../history/stood-still.ts'
import { needsLock } from './overlap.ts'
import { countWhere } from '../history/timeline.ts'
import { grantOf, type Reboot, semaphoreAt, type Version, type View } from '../history/view.ts'
import { isToTakeLock } from '../rules/strategy.ts'

/**
 * What a machine knows of its slot may be out of date by one call to the store; no client can do better. So it is no
 * violation if an operator freed the slot within that time before the reboot, but it is one if the slot was freed earlier, or by
 * the machine itself.
 */
export const rebootHoldsLock: Invariant = {
  id: 'reboot-holds-lock',
  promise:
    'A machine that reboots under the lock (by etcd-lock, or by locksmithctl reboot) is a holder when it starts.',
  nature: 'safety',
  cases: 'reboot',
  judge(view) {
    return each(
      view.reboots.filter((reboot) => needsLock(reboot) || (isByItself(reboot.started) && toldToLock(view, reboot))),
      (reboot) => {
        const why = needsLock(reboot) ? notHolding(view, reboot) : byOldStrategy(view, reboot)
        if (why === undefined) return undefined
        return {
          says: `${reboot.machine} began a reboot at ${clock(reboot.started.at)} without ${why.without ?? 'the lock'}: ${why.says}.`,
          at: reboot.started.at,
          events: [...why.events, reboot.started.id],
        }
      },
    )
  },
}

interface Why {
  /** What it lacked. Absent: the lock. */
  readonly without?: string
  readonly says: string
  readonly events: readonly string[]
}

/** The configuration by which the machine was to take the lock, if it has had that for a call's time. */
function toldToLock(view: View, { machine, started }: Reboot) {
  const spec = machineOf(view.topology, machine)
  const last = configurationsOf(view, machine).findLast(({ at }) => at <= started.at)
  if (!spec || !last || ranFor(view, machine, view.tuning.callTimeoutMs, started.at) < last.at) return undefined
  return isToTakeLock(inForce(view, spec, started.at)) ? last : undefined
}

/** The other judges take the strategy of a reboot on the machine's word. */
function byOldStrategy(view: View, reboot: Reboot): Why | undefined {
  const told = toldToLock(view, reboot)
  if (told === undefined) return undefined
  const says = `it went by the strategy ${reboot.started.strategy}, and has had ${told.strategy} since ${clock(told.at)}`
  return { says, events: [told.id] }
}

function notHolding(view: View, reboot: Reboot): Why | undefined {
  const { at } = reboot.started
  if (hasOtherLock(view, reboot)) {
    const nobody = `Nobody wrote ${semaphoreKey(reboot.group)} in the whole run`
    return { says: `it never took it. ${nobody}, and that key alone counts as the lock of its group`, events: [] }
  }
  const revision = grantOf(view, reboot)
  if (revision === null) return withoutGrant(view, reboot)
  const version = semaphoreAt(view, reboot.group, revision)
  if (!version) return { says: `its group had no semaphore yet in revision ${revision}`, events: [] }
  if (!version.semaphore?.holders.includes(reboot.machine)) {
    return { says: `the semaphore of revision ${revision} does not list it`, events: [version.event.id] }
  }
  const left = groupLeft(view, reboot, version.event.at)
  if (left) return { says: `it took that of a group which it had left at ${clock(left.at)}`, events: [left.id] }
  const freshMs = view.tuning.callTimeoutMs
  const lost = lostAfter(view, reboot, revision)
  if (lost && lost.event.at < at - freshMs) {
    return { says: `it had lost it at ${clock(lost.event.at)}, in revision ${lost.revision}`, events: [lost.event.id] }
  }
  const own = lost && lost.event.at <= at && ownRelease(view, reboot, revision)
  return own ? { says: `it had given it back itself at ${clock(own.at)}`, events: [own.id, lost.event.id] } : undefined
}

/** It names no revision in which it held a slot, though there may be one. */
function withoutGrant(view: View, { machine, group, started }: Reboot): Why {
  const last = view.versions
    .get(group)
    ?.findLast(({ event, added, removed }) => event.at <= started.at && [...added, ...removed].includes(machine))
  if (!last) return { says: 'it never took it', events: [] }
  const events = [last.event.id]
  if (last.removed.includes(machine)) return { says: 'it was a holder no more', events }
  const says = `it is a holder in revision ${last.revision}, but gave null for the revision`
  return { without: 'naming its slot', says, events }
}

/** It goes by a grant, and there is no semaphore: its platform may keep a lock under a key that no judge reads. Of somebody else's server the answers count. */
const hasOtherLock = (view: View, { group, started }: Reboot): boolean =>
  !view.versions.has(group) &&
  (started.strategy === 'fleetlock' ? eventsOf(view, 'fleetlock.on-trial').length === 0 : started.revision !== null)

/** What the machine asked for after it had got the slot in this revision, and before its reboot; unless it was refused. */
const ownRelease = (view: View, { machine, group, started }: Reboot, revision: number) =>
  view.attempts.find(
    ({ begun, ended }) =>
      begun.operation === 'release' &&
      ended?.outcome !== 'fail' &&
      begun.by === machine &&
      begun.group === group &&
      begun.base >= revision &&
      begun.at <= started.at,
  )?.begun

/** A daemon or an operator may have begun to ask so many calls before it got the slot. */
const ASKING_CALLS = 4

/** The configuration with which the machine had left the group of its slot, well before it took that. */
function groupLeft(view: View, { machine, group, started }: Reboot, tookAt: number) {
  const since = tookAt - ASKING_CALLS * view.tuning.callTimeoutMs
  const own = machineOf(view.topology, machine)?.group
  const all = configurationsOf(view, machine).filter(({ at }) => at <= started.at)
  const lastIn = all.findLastIndex((each) => (each.group ?? own) === group)
  const left = lastIn < 0 && own !== group ? undefined : all[lastIn + 1]
  return left && left.at < since && !stoodStill(view, machine, left.at, tookAt) ? left : undefined
}

/** The first version after this revision that takes the machine's slot away. */
function lostAfter(view: View, { group, machine }: Reboot, revision: number): Version | undefined {
  const versions = view.versions.get(group) ?? []
  for (let i = countWhere(versions, (version) => version.revision <= revision); i < versions.length; i++) {
    if (versions[i]?.removed.includes(machine)) return versions[i]
  }
  return undefined
}
