import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { owed } from '../../fleet/placement/owed.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import { nameInfo } from '../../fleet/unit-file/names.ts'
import { held, type Invariant, violated } from '../invariant.ts'
import { appliedOf } from '../history/applied.ts'
import { eventsOf } from '../history/kinds.ts'
import { clock } from '../history/clock.ts'
import { needsLock, underWay } from '../locks/overlap.ts'
import { memoised } from '../history/memo.ts'
import { hasItsMetadata } from '../rules/units.ts'
import { placeOf, statesOn } from './by-subject.ts'
import { copiesOf, endOf } from './copies.ts'
import { fleetIdOf, registryAsOf, registryDuring, registryOf, unitOf } from './registry-history.ts'
import { type Serving, servingOf } from './serving.ts'
import { failedWords } from './why-not-run.ts'
import { Spans } from '../history/spans.ts'
import { countWhere, Timeline } from '../history/timeline.ts'
import { grantOf, type Reboot, semaphoreAt, type View } from '../history/view.ts'

/** An instance that a voluntary reboot took down: from then until it answers again, on whichever machine. */
interface Outage {
  readonly unit: string
  readonly template: string
  readonly reboot: Reboot
  readonly from: number
  readonly until: number
}

/**
 * "Always keep N of these running": N instances of one template. An instance counts while it answers (serving.ts). Only what
 * voluntary reboots took down is counted, not what failed, lost its machine to a fault, or was fenced. Reboots without a lock
 * have no limit, so nothing is promised for them.
 *
 * fleet schedules a unit to the machine with the fewest units, and does not rebalance later. So instances may gather on one
 * machine while others are away, and one reboot then takes them all down. Only Conflicts= prevents that (coreos/fleet #943).
 */
export const replicasAvailable: Invariant = {
  id: 'replicas-available',
  promise:
    'Of N instances of a template, voluntary reboots leave N − max answering; those that share a machine go down together, which only Conflicts= prevents.',
  nature: 'safety',
  cases: 'instance',
  judge(view) {
    const outages = outagesOf(view)
    const byTemplate = spansBy(outages, ({ template }) => template)
    for (const outage of outages) {
      const around = [...(byTemplate.get(outage.template)?.around(outage.from) ?? [])].toReversed()
      const together = around.filter(
        (other) =>
          outage.from < other.until &&
          counts(view, other.reboot, outage.reboot) &&
          (other === outage || !(isUnplaceable(view, other, outage.from) || lostWhatItNeeds(view, other, outage.from))),
      )
      const limit = limitOf(view, together)
      if (together.length <= limit) continue
      const units = together.map(({ unit, from }) => `${unit} (since ${clock(from)})`)
      return violated({
        says: `Reboots had taken down ${together.length} instances of ${outage.template} at once: ${units.join(' and ')}, limit ${limit}.${adviceFor(view, together, outages)}${whyNotBack(view, together, outage.from)}`,
        at: outage.from,
        events: together.map(({ reboot }) => reboot.started.id),
      })
    }
    return held(outages.length)
  },
}

const spansBy = <T extends Pick<Serving, 'from' | 'until'>>(
  all: readonly T[],
  keyOf: (one: T) => string,
): ReadonlyMap<string, Spans<T>> => {
  const spansOf = (group: readonly T[]): Spans<T> =>
    new Spans(
      group,
      ({ from }) => from,
      ({ until }) => until,
    )
  return new Map([...Map.groupBy(all, keyOf)].map(([key, group]) => [key, spansOf(group)]))
}

/** What keeps instances apart that went down in one reboot. */
function adviceFor(view: View, together: readonly Outage[], all: readonly Outage[]): string {
  const [shared] = [...Map.groupBy(together, ({ reboot }) => reboot).values()].filter(({ length }) => length > 1)
  const [first] = shared ?? []
  if (shared === undefined || first === undefined) return ''
  const { reboot, template } = first
  const { length } = shared
  // the limit is passed before the last of them is down
  const later = all.filter((other) => other.reboot === reboot && other.template === template).length - length
  const places = placesFor(view, first)
  const lack = places < length + later ? `, but only ${places} can take them` : ''
  return ` ${length} of them${later > 0 ? ` and ${later} more` : ''} shared ${reboot.machine}: Conflicts=${template.replace('@', '@*')} keeps each on a machine of its own${lack}.`
}

/** How many machines have the metadata that it requires, also among those that are away. */
function placesFor(view: View, { unit, reboot }: Outage): number {
  const registry = registryAsOf(view, reboot.started.at)
  const file = registry?.jobs.get(unit)?.unit
  return view.topology.machines.filter(({ id, fleet }) => {
    if (fleet === undefined) return false
    const metadata = registry?.machines.get(fleet.id ?? id)?.metadata ?? new Map(Object.entries(fleet.metadata))
    return file === undefined || hasItsMetadata(file.requirements, metadata)
  }).length
}

/** Why an instance was still down at that moment, though the boot of the machine that took it down was good. */
function whyNotBack(view: View, together: readonly Outage[], at: number): string {
  const late = together.find(({ reboot }) => (reboot.ended?.at ?? Infinity) <= at)
  if (late === undefined) return ''
  const { unit, from, reboot } = late
  const up = copiesOf(view).find(
    (copy) => copy.unit === unit && copy.up.at >= from && copy.up.at <= at && endOf(copy) > at,
  )?.up
  if (up) {
    return ` ${unit} had been starting on ${up.machine} since ${clock(up.at)}, and the boot of ${reboot.machine} did not wait for its answer: a soak time holds the lock longer.`
  }
  const failed = eventsOf(view, 'unit.failed').findLast(
    (event) => event.unit === unit && from <= event.at && event.at <= at,
  )
  return failed ? ` ${unit} had ${failedWords(failed)}.` : ''
}

/**
 * Whether no machine can take the unit at that moment, or none could when the rebooted one, being back, last looked: then
 * requirements keep it from running, not the reboot. Between that look and the good boot lie two calls; under a fault
 * it may have heard nothing since it was back.
 */
function isUnplaceable(view: View, { unit, reboot }: Outage, at: number): boolean {
  const waits = (snapshot: Snapshot | undefined): boolean =>
    snapshot !== undefined && owed(snapshot).waiting.includes(unit)
  if (waits(registryAsOf(view, at))) return true
  const endedAt = reboot.ended?.at ?? Infinity
  if (endedAt > at) return false
  const id = fleetIdOf(view, reboot.machine) ?? reboot.machine
  const startedAt = reboot.started.at
  const lagMs = hadFault(view, startedAt, endedAt) ? Infinity : 2 * view.tuning.callTimeoutMs
  const seen = registryDuring(view, Math.max(startedAt, endedAt - lagMs), endedAt)
  return waits(seen.at(-1)) || seen.some((snapshot) => snapshot.machines.has(id) && waits(snapshot))
}

/** Whether somebody has taken away a unit that it needs, or made its record unreadable. Other units may be the machine's own. */
function lostWhatItNeeds(view: View, { unit, reboot }: Outage, at: number): boolean {
  const jobs = registryAsOf(view, at)?.jobs
  const file = jobs?.get(unit)?.unit
  const machine = fleetIdOf(view, reboot.machine) ?? reboot.machine
  const isLost = (name: string): boolean =>
    (jobs?.get(name)?.targetState ?? 'inactive') === 'inactive' &&
    statesOn(view, placeOf({ unit: name, machine })).hasBetween(0, at)
  return file !== undefined && tiesOf(file).needs.some(isLost)
}

/** Whether a fault was in force at any moment between the two. It is over with the last look of its witness. */
const hadFault = (view: View, from: number, until: number): boolean =>
  eventsOf(view, 'step.witnessed').some(
    ({ step, at }) => at >= from && (appliedOf(view).get(step)?.at ?? Infinity) <= until,
  )

/** Whether the other reboot counts: it has ended, or is under way and no operator has freed its slot. */
const counts = (view: View, other: Reboot, reboot: Reboot): boolean =>
  (other.ended !== undefined && other.ended.at <= reboot.started.at) || underWay(view, reboot).includes(other)

/** How many machines of these groups might reboot, as it stood when they took their slots. */
function limitOf(view: View, together: readonly Outage[]): number {
  const limits = new Map<string, number>()
  for (const { reboot } of together) {
    const max = semaphoreAt(view, reboot.group, grantOf(view, reboot) ?? Infinity)?.semaphore?.max ?? 1
    limits.set(reboot.group, Math.max(max, limits.get(reboot.group) ?? 0))
  }
  return [...limits.values()].reduce((sum, max) => sum + max, 0)
}

function outagesOf(view: View): readonly Outage[] {
  const servings = servingOf(view, (unit) => nameInfo(unit)?.kind === 'instance')
  const byMachine = spansBy(servings, ({ machine }) => machine)
  const byUnit = new Map(
    [...Map.groupBy(servings, ({ unit }) => unit)].map(([unit, its]) => [
      unit,
      new Timeline(its, ({ until }) => until),
    ]),
  )
  return view.reboots.filter(needsLock).flatMap((reboot) => {
    const { at } = reboot.started
    const here = [...(byMachine.get(reboot.machine)?.around(at) ?? [])].filter(({ from }) => from < at).toReversed()
    return here.flatMap(({ unit, hash, until: from }) => {
      const info = nameInfo(unit)
      if (info?.kind !== 'instance' || info.template === undefined || from === Infinity) return []
      if (hadToLeave(view, unit, hash, reboot)) return []
      const again = byUnit.get(unit)?.firstAfter(from) // perhaps for a while already
      const until = Math.min(again?.from ?? Infinity, unwantedFrom(view, unit, hash, from))
      return [{ unit, template: info.template, reboot, from, until }]
    })
  })
}

/** Whether the machine had lost the metadata that the unit requires: it was to stop there anyway, and a sibling may have come. */
function hadToLeave(view: View, unit: string, hash: string, { machine, started }: Reboot): boolean {
  const file = unitOf(view, unit, hash)
  const there = registryAsOf(view, started.at)?.machines.get(fleetIdOf(view, machine) ?? machine)
  return file !== undefined && there !== undefined && !hasItsMetadata(file.requirements, there.metadata)
}

/** When nobody wanted the unit to run any more, after its end, or not from that file: another one is its owner's doing. */
function unwantedFrom(view: View, unit: string, hash: string, at: number): number {
  const wishes = wishesOf(view).get(unit) ?? []
  const first = countWhere(wishes, (wish) => wish.at <= at)
  return wishes[first - 1]?.hash === hash ? (wishes[first]?.at ?? Infinity) : at
}

/** From here on a unit was to run, from the file with this hash; undefined: it was not to. */
interface Wish {
  readonly at: number
  readonly hash: string | undefined
}

/** By unit. */
const wishesOf = memoised((view): ReadonlyMap<string, readonly Wish[]> => {
  const all = new Map<string, Wish[]>()
  for (const { at, jobs, snapshot } of registryOf(view)) {
    for (const { name } of jobs) {
      const job = snapshot.jobs.get(name)
      const hash = job?.targetState === 'launched' ? (job.unit?.hash ?? '') : undefined
      const wishes = all.get(name)
      if (hash === wishes?.at(-1)?.hash) continue
      if (wishes) wishes.push({ at, hash })
      else all.set(name, [{ at, hash }])
    }
  }
  return all
})
