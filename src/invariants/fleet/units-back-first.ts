import { stateKey } from '../../fleet/registry/keys.ts'
import type { Job, Snapshot } from '../../fleet/snapshot.ts'
import type { Unit } from '../../fleet/unit.ts'
import type { EventOf, MachineId } from '../../history/event.ts'
import { hasFleet } from '../../machine/topology.ts'
import { clock } from '../history/clock.ts'
import { CLOCK_SLACK_MS } from '../history/clock-slack.ts'
import { eventsAmong, eventsOf } from '../history/kinds.ts'
import { memoised } from '../history/memo.ts'
import { toldBy } from '../history/told-by.ts'
import { timelinesOf } from '../history/timelines.ts'
import type { View } from '../history/view.ts'
import { writesOf } from '../history/writes-of-key.ts'
import { each, type Invariant } from '../invariant.ts'
import { conditionOf } from '../rules/conditions.ts'
import { goesWithOthers } from './for-another.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { hasAllItNeeds } from '../rules/ties.ts'
import { failedOn, offOf, type OfUnit, placeByFleetId, placeOf, registeredAt, statesOn, upsOn } from './by-subject.ts'
import { placementsOf } from './placements.ts'
import { copiesAt } from './copies.ts'
import { isToHavePlace, surelyHasPlaceFor } from './places.ts'
import { fleetIdOf, registryAsOf, registryDuring, sharesId, unitOf } from './registry-history.ts'
import { isUnusable } from './shown-units.ts'
import { saysSilent } from './silence.ts'
import { isLeftAlone } from './stops.ts'
import { wantedOn } from './wanted-on.ts'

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
      const missing = notStartedIn(view, boot) ?? notBack(view, boot)
      if (missing === undefined) return undefined
      const says = `The boot of ${machine} was marked good at ${clock(at)}, and ${missing.says}.`
      return { says, at, events: [...missing.events, id] }
    }),
}

/** A unit that is not back, as half a sentence. */
interface Missing {
  readonly says: string
  readonly events: readonly string[]
}

interface Boot {
  readonly good: EventOf<'boot.good'>
  readonly began: number
  /** The units that the machine has started in this boot, or could not start. */
  readonly tried: Set<string>
  /** Those whose start has begun; true: it was ended before it came to anything. */
  readonly begun: Map<string, boolean>
}

function* bootsOf(view: View): Generator<Boot> {
  const boots = new Map<MachineId, Omit<Boot, 'good'>>()
  const tries = ['unit.up', 'unit.failed', 'unit.task-failed', 'unit.state'] as const
  for (const event of eventsAmong(view, 'boot.started', ...tries, 'boot.good')) {
    const boot = boots.get(event.kind === 'unit.state' ? toldBy(event) : event.machine)
    if (event.kind === 'boot.started') boots.set(event.machine, { began: event.at, tried: new Set(), begun: new Map() })
    else if (event.kind === 'boot.good') {
      if (boot) yield { good: event, ...boot }
    } else if (event.kind !== 'unit.state' || isTried(event)) boot?.tried.add(event.unit)
    else if (event.active === 'activating' || boot?.begun.has(event.unit))
      boot?.begun.set(event.unit, event.active === 'inactive')
  }
}

/** It has come further than to lie there, or never will. */
const isTried = ({ load, active, sub }: EventOf<'unit.state'>): boolean =>
  load !== 'loaded' || sub === 'auto-restart' || (active !== 'inactive' && active !== 'activating')

/** A unit that was to run there all through the boot, and needs no other that was not to be there. */
function notStartedIn(view: View, { good, began, tried, begun }: Boot): Missing | undefined {
  const id = fleetIdOf(view, good.machine)
  const jobs = registryAsOf(view, began)?.jobs
  if (id === undefined || jobs === undefined || sharesId(view, good.machine)) return undefined
  for (const { unit: name } of placedOn(view).get(id) ?? []) {
    const unit = toRunOn(id, jobs.get(name))
    if (!unit || tried.has(name)) continue
    if (begun.get(name) === true && goesWithOthers(view, unit)) continue // it was stopped with the one that it follows
    const during = registryDuring(view, began, good.at)
    if (
      during.every(
        ({ jobs: then }) =>
          toRunOn(id, then.get(name))?.hash === unit.hash &&
          hasAllOn(view, id, unit, then) &&
          !startsUnreadable(unit, then),
      )
    )
      return { says: `${name}, which is to run there, had not been started`, events: [] }
  }
  return undefined
}

/** A unit that ran there when the reboot began, and has yet to get a machine, to be started on another one, or to answer. */
function notBack(view: View, { good }: Boot): Missing | undefined {
  const reboot = view.reboots.find(({ ended }) => ended === good)
  if (reboot === undefined) return undefined
  const id = fleetIdOf(view, good.machine) ?? ''
  const during = registryDuring(view, registeredAt(view, id, good.at) ?? good.at, good.at)
  for (const { up } of copiesAt(view, good.machine).around(reboot.started.at)) {
    const absence = { up, id, from: reboot.started.at, until: good.at, during }
    const lacks = withoutMachine(view, absence) ?? notServing(view, absence) ?? globalNotBack(view, absence)
    if (lacks !== undefined) return { says: `${up.unit}, which ran there before${lacks}`, events: [up.id] }
  }
  return undefined
}

/** A unit that a reboot took down. */
interface Absence {
  readonly up: EventOf<'unit.up'>
  /** Of the machine in the registry. */
  readonly id: MachineId
  readonly from: number
  readonly until: number
  /** What the machine may have gone by when it called its boot good. */
  readonly during: readonly Snapshot[]
}

function withoutMachine(view: View, { up, id, during }: Absence): string | undefined {
  const waits = (registry: Snapshot): boolean => {
    const job = registry.jobs.get(up.unit)
    if (!job || !isToHavePlace(job) || job.target !== undefined || job.unit.requirements.global) return false
    return job.targetState === 'launched' && surelyHasPlaceFor(registry, job.unit, id)
  }
  return during.length > 0 && !sharesId(view, id) && during.every(waits) ? ', still waited for a machine' : undefined
}

function notServing(view: View, { up, id, from, until, during }: Absence): string | undefined {
  const to = during.at(-1)?.jobs.get(up.unit)?.target
  if (to === undefined || sharesId(view, to)) return undefined
  const place = { unit: up.unit, machine: to }
  // it had left before the reboot, as it does a machine that hangs, whose copy is killed only afterwards
  const hadMoved = to !== id && registryAsOf(view, from)?.jobs.get(up.unit)?.target === to
  if (hadMoved && hasComeUp(view, place, up.at, from)) return undefined
  const isToRunThere = during.every((registry) => {
    const unit = toRunOn(to, registry.jobs.get(up.unit))
    return unit?.hash === up.hash && hasAllOn(view, to, unit, registry.jobs) && !startsUnreadable(unit, registry.jobs)
  })
  if (!isToRunThere) return undefined
  const there = to === id ? '' : ` and is to run on ${to} since`
  if (to !== id && !hasComeUp(view, place, from, until)) return `${there}, had not been started`
  return isStarting(view, place, from, until) ? `${there}, did not answer yet` : undefined
}

/** A global unit has no claim, and comes back where it was. Nothing is said of one that may wait for others. */
function globalNotBack(view: View, { up, id, from, until, during }: Absence): string | undefined {
  const [unit, place] = [unitOf(view, up.unit, up.hash), { unit: up.unit, machine: id }]
  if (unit?.requirements.global !== true || !isLeftAlone(view, unit) || sharesId(view, id)) return undefined
  const known = during.filter(({ machines }) => machines.has(id))
  if (known.length === 0 || known.some((registry) => wantedOn(registry, { ...place, hash: up.hash }) !== 'yes'))
    return undefined
  if (!hasComeUp(view, place, offOf(view, id).firstFrom(from)?.at ?? from, until)) return ', had not been started'
  return isStarting(view, place, from, until) ? ', did not answer yet' : undefined
}

/**
 * Its one process has just come up, is known not to answer, and does later. An app that is broken is not waited for, nor one that takes
 * long, nor one of which nobody knows what it is to answer with.
 */
function isStarting(view: View, place: OfUnit, from: number, until: number): boolean {
  const [up, ...others] = upsOn(view, placeOf(place)).between(from, until)
  const { goodAfterMs, callTimeoutMs } = view.tuning
  if (up === undefined || others.length > 0 || until - up.at >= goodAfterMs + callTimeoutMs) return false
  const [first] = answersOn(view, placeOf(place)).between(up.at, Infinity)
  if (first?.process !== up.process || first.at <= until + CLOCK_SLACK_MS) return false
  const key = stateKey(place.unit, place.machine)
  const said = writesOf(view, key).findLast((write) => write.at <= until)
  return said?.kind === 'store.put' && said.at >= up.at && saysSilent(said, place)
}

function hasComeUp(view: View, place: OfUnit, from: number, until: number): boolean {
  const [name, at] = [placeOf(place), until + CLOCK_SLACK_MS]
  return (
    upsOn(view, name).hasBetween(from, at) ||
    failedOn(view, name).hasBetween(from, at) ||
    taskFailedOn(view, name).hasBetween(from, at) ||
    [...statesOn(view, name).between(from, at)].some(isTried)
  )
}

const answersOn = timelinesOf('unit.answers', placeByFleetId)
const taskFailedOn = timelinesOf('unit.task-failed', placeOf)

/** By the machine's id in the registry. */
const placedOn = memoised((view) => Map.groupBy(placementsOf(view), ({ machine }) => machine))

/** Of one with a condition nobody can say that it is. */
function toRunOn(id: MachineId, job: Job | undefined): Unit | undefined {
  if (!job || !isToHavePlace(job) || job.target !== id || job.targetState !== 'launched') return undefined
  return conditionOf(job.unit) === undefined ? job.unit : undefined
}

/** All that it needs is to be there, and can be used. A unit that is unloaded keeps its machine until an engine takes it away. */
const hasAllOn = (view: View, id: MachineId, unit: Unit, jobs: Snapshot['jobs']): boolean =>
  hasAllItNeeds(unit, (name) => {
    const { unit: other, target, targetState = 'inactive' } = jobs.get(name) ?? {}
    const isThere = other !== undefined && target === id && targetState !== 'inactive'
    return isThere && !unusableFiles(view).has(`${name} ${other.hash}`) ? other : undefined
  })

const unusableFiles = memoised(
  (view): ReadonlySet<string> =>
    new Set(
      eventsOf(view, 'unit.state')
        .filter(isUnusable)
        .map(({ unit, hash }) => `${unit} ${hash}`),
    ),
)

/** Also in turn. Its start may wait for a unit that is left as it is, so no boot can wait for it. */
function startsUnreadable(unit: Unit, jobs: Snapshot['jobs']): boolean {
  const started = new Set(tiesOf(unit).starts)
  for (const name of started) {
    const job = jobs.get(name)
    if (job !== undefined && job.targetState === undefined) return true
    for (const next of job?.unit ? tiesOf(job.unit).starts : []) started.add(next)
  }
  return false
}
