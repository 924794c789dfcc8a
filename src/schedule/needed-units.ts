// Units are drawn one by one, but many run only beside others: their peers (`MachineOf=`), and what they require. Alone, such a unit
// tries nothing, and the schedule of a person's own would be undecided through no mistake in its file.

import { needsOf, type OwnUnits, peersOf, templateOf } from '../actions/unit-pool.ts'
import { type DrawnUnit, everyUnit } from '../actions/units-arbitrary.ts'
import { fleetOf, hasFleet } from '../machine/topology.ts'
import { below, scattered } from './chance.ts'
import { excusing } from './fleet-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'
import { isAmong, leftTo } from './triggered-units.ts'
import { unitsOf } from './with-units.ts'

type Own = OwnUnits | undefined

/** A template may need ever new instances of itself. */
const MOST_UNITS = 100

/** Of a person's own units: one schedule in eight leaves them waiting. */
export const withNeeded = (schedule: Schedule, own: Own): Schedule =>
  below(8, scattered(schedule.seed), 112) === 0 ? schedule : bringing(schedule, own?.files ?? [], own?.triggered)

/** Of ours every second one does: what fleet does with a unit that has no place is on trial too. */
export const withOursNeeded = (schedule: Schedule): Schedule =>
  !hasFleet(schedule.topology) || below(2, scattered(schedule.seed), 117) === 0
    ? schedule
    : bringing(schedule, everyUnit(fleetOf(schedule.topology)))

/** What a unit needs is started along with it, unless a step brings that; what is left to a timer is loaded. */
function bringing(schedule: Schedule, files: readonly DrawnUnit[], triggered: readonly string[] = []): Schedule {
  const brought = new Set(unitsOf(schedule).map(({ name }) => name))
  const steps: Step[] = [...schedule.steps]
  // also those that are added here
  for (const step of steps) {
    if ((step.do !== 'start-unit' && step.do !== 'load-unit') || step.file === undefined) continue
    const asked = { name: step.unit, text: step.file }
    const does = isAmong(triggered, step.unit) ? 'start-unit' : step.do // a job finds running what it needs
    const job = leftTo(asked, triggered)
    for (const unit of [...peersOf(asked), ...needsOf(asked), ...(job === undefined ? [] : [job])]) {
      const file = textOf(files, unit)
      if (file === undefined || brought.has(unit) || brought.size >= MOST_UNITS) continue
      brought.add(unit)
      steps.push({ ...step, do: isAmong(triggered, unit) ? 'load-unit' : does, unit, file })
    }
  }
  return { ...schedule, steps }
}

/**
 * The schedule, which says that a unit need not run if no step loads one that it needs, or a step takes that away. Nor need a timer
 * and its job, which steps bring at any moment and in any order; nor a unit that is started by its name alone, whose template may be missing.
 */
export function withoutDutyAlone(schedule: Schedule, own: Own): Schedule {
  const { files = [], triggered = [] } = own ?? {}
  const subjects = (...kinds: readonly Step['do'][]): ReadonlySet<string> =>
    new Set(schedule.steps.flatMap((step) => ('unit' in step && kinds.includes(step.do) ? step.unit : [])))
  const [loaded, taken] = [subjects('start-unit', 'load-unit'), subjects('unload-unit', 'destroy-unit')]
  const units = unitsOf(schedule)
  const needs = units.map((unit) => {
    // what is required and has no file is the machine's own, as docker.service is
    const others = [...peersOf(unit), ...needsOf(unit).filter((other) => textOf(files, other) !== undefined)]
    return { name: unit.name, others }
  })
  const needing = (isMeant: (other: string) => boolean): readonly string[] =>
    needs.flatMap(({ name, others }) => (others.some(isMeant) ? name : []))
  const alone = new Set(needing((other) => !loaded.has(other) || taken.has(other)))
  for (const name of alone) for (const next of needing((other) => other === name)) alone.add(next)
  const timed = units.filter((unit) => isAmong(triggered, unit.name) || leftTo(unit, triggered) !== undefined)
  const brought = new Set(units.map(({ name }) => name))
  const withoutFile = subjects('start-unit').difference(brought)
  return excusing(schedule, new Set([...alone, ...timed.map(({ name }) => name), ...withoutFile]))
}

function textOf(files: readonly DrawnUnit[], unit: string): string | undefined {
  const named = (wanted: string | undefined) => files.find(({ name }) => name === wanted)
  return (named(unit) ?? named(templateOf(unit)))?.text
}
