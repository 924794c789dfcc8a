import { lacksUnit } from '../../fleet/placement/ties.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { hasFleet } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong } from '../history/kinds.ts'
import { toldBy } from '../history/told-by.ts'
import type { View } from '../history/view.ts'
import { each, type Invariant } from '../invariant.ts'
import { joinedOf, placeOf, timelinesOf } from './by-subject.ts'
import { copiesAt } from './copies.ts'
import { isToHavePlace } from './places.ts'
import { fleetIdOf, registryAsOf, registryDuring, sharesId } from './registry-history.ts'

/**
 * The next machine reboots as soon as this boot is good: if its units have yet to start, they are down on both. Only those are looked at that
 * the machine had to run all through its boot, and those that its reboot took down and that another machine is to run since. Source: the
 * same of etcd members, cybozu-go/neco #1365.
 */
export const unitsBackFirst: Invariant = {
  id: 'units-back-first',
  promise:
    'A boot is good only once the units that were to run on the machine have been started there, and those that left it for the reboot elsewhere.',
  nature: 'safety',
  cases: 'boot',
  judge: (view) =>
    each(hasFleet(view.topology) ? bootsOf(view) : [], (boot) => {
      const { machine, at, id } = boot.good
      const says = (missing: string): string =>
        `The boot of ${machine} was marked good at ${clock(at)}, and ${missing}, had not been started.`
      const missing = notStartedIn(view, boot)
      if (missing !== undefined) return { says: says(`${missing}, which is to run there`), at, events: [id] }
      const moved = notStartedElsewhere(view, boot)
      if (moved === undefined) return undefined
      const { up, to } = moved
      return { says: says(`${up.unit}, which ran there before and is to run on ${to} since`), at, events: [up.id, id] }
    }),
}

interface Boot {
  readonly good: EventOf<'boot.good'>
  readonly began: number
  /** The units that the machine has started in this boot, or could not start. */
  readonly tried: ReadonlySet<string>
}

function* bootsOf(view: View): Generator<Boot> {
  const boots = new Map<MachineId, { readonly began: number; readonly tried: Set<string> }>()
  for (const event of eventsAmong(view, 'boot.started', 'unit.up', 'unit.task-failed', 'unit.state', 'boot.good')) {
    const boot = boots.get(event.kind === 'unit.state' ? toldBy(event) : event.machine)
    if (event.kind === 'boot.started') boots.set(event.machine, { began: event.at, tried: new Set() })
    else if (event.kind === 'boot.good') {
      if (boot) yield { good: event, ...boot }
    } else if (event.kind !== 'unit.state' || isTried(event)) boot?.tried.add(event.unit)
  }
}

/** It has come further than to lie there, or never will. */
const isTried = ({ load, active, sub }: EventOf<'unit.state'>): boolean =>
  load !== 'loaded' || sub === 'auto-restart' || (active !== 'inactive' && active !== 'activating')

/** A unit that was to run there all through the boot, and needs no other that was not to be there. */
function notStartedIn(view: View, { good, began, tried }: Boot): string | undefined {
  const id = fleetIdOf(view, good.machine)
  const jobs = registryAsOf(view, began)?.jobs
  if (id === undefined || jobs === undefined || sharesId(view, good.machine)) return undefined
  for (const { unit: name } of placedOn(view, id).between(0, good.at)) {
    const unit = toRunOn(id, jobs.get(name))
    if (!unit || tried.has(name)) continue
    const during = registryDuring(view, began, good.at)
    if (during.every(({ jobs: then }) => toRunOn(id, then.get(name))?.hash === unit.hash && hasAllOn(id, unit, then)))
      return name
  }
  return undefined
}

interface Moved {
  readonly up: EventOf<'unit.up'>
  /** The machine that is to run it now. */
  readonly to: MachineId
}

/** A unit that ran there when the reboot began, and that another machine is to run, which has not come to that yet. */
function notStartedElsewhere(view: View, { good }: Boot): Moved | undefined {
  const reboot = view.reboots.find(({ ended }) => ended === good)
  if (reboot === undefined) return undefined
  const { at: from } = reboot.started
  const id = fleetIdOf(view, good.machine) ?? ''
  const claims = registryAsOf(view, good.at)?.claims
  for (const { up } of copiesAt(view, good.machine).around(from)) {
    const to = claims?.get(up.unit)
    if (to === undefined || to === id || sharesId(view, to)) continue
    // it has heard of all that was before it joined, since it knows itself to be there
    const during = registryDuring(view, joinedOf(view, id).lastUntil(good.at)?.at ?? good.at, good.at)
    const isToRunThere = during.every((registry) => {
      const unit = registry.claims.get(up.unit) === to ? toRunOn(to, registry.jobs.get(up.unit)) : undefined
      return unit?.hash === up.hash && hasAllOn(to, unit, registry.jobs)
    })
    if (isToRunThere && !hasComeUp(view, { unit: up.unit, machine: to }, from, good.at)) return { up, to }
  }
  return undefined
}

function hasComeUp(
  view: View,
  place: { readonly unit: string; readonly machine: MachineId },
  from: number,
  until: number,
): boolean {
  const [name, at] = [placeOf(place), until + CLOCK_SLACK_MS]
  return (
    upOn(view, name).hasBetween(from, at) ||
    taskFailedOn(view, name).hasBetween(from, at) ||
    [...stateOn(view, name).between(from, at)].some(isTried)
  )
}

const upOn = timelinesOf('unit.up', ({ unit, machine }, view) =>
  placeOf({ unit, machine: fleetIdOf(view, machine) ?? machine }),
)
const taskFailedOn = timelinesOf('unit.task-failed', placeOf)
const stateOn = timelinesOf('unit.state', placeOf)

/** By the machine's id in the registry. */
const placedOn = timelinesOf('unit.placed', ({ machine }) => machine)

const toRunOn = (id: MachineId, job: Job | undefined): Unit | undefined =>
  job && isToHavePlace(job) && job.target === id && job.targetState === 'launched' ? job.unit : undefined

/** All that it needs is to be there. A unit that is unloaded keeps its machine until an engine takes it away. */
const hasAllOn = (id: MachineId, unit: Unit, jobs: Snapshot['jobs']): boolean =>
  !lacksUnit(unit, (name) => {
    const { target, targetState = 'inactive' } = jobs.get(name) ?? {}
    return target === id && targetState !== 'inactive'
  })
