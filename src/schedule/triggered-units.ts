// A backup is loaded, and its timer is started. Started with all other units it would run before its database is up, and again at
// every boot: it would fail through no mistake in its file. So would a unit that clears up after another one's failure.

import { calledBy, runsOnce, startsOf, templateOf, triggeredOf } from '../actions/unit-pool.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

/** The names of the files that others of them start when something happens, and of the jobs that only those need. */
export function triggeredAmong(files: readonly DrawnUnit[]): readonly string[] {
  const fileOf = finderAmong(files)
  const others = (file: DrawnUnit, names: readonly string[]): readonly DrawnUnit[] =>
    names.flatMap((name) => fileOf(name) ?? []).filter((other) => other !== file)
  const starts = new Map(files.map((file) => [file, others(file, startsOf(file))]))
  const called = new Set(files.flatMap((file) => others(file, calledBy(file))))
  // units that only stand in for each other are all started: nothing else would
  const reached = new Set(files).difference(called)
  for (const file of reached) for (const next of starts.get(file) ?? []) reached.add(next)
  const triggered = called.intersection(reached)
  const isOnlyForThose = (job: DrawnUnit): boolean =>
    files.every((file) => triggered.has(file) || starts.get(file)?.includes(job) !== true)
  for (const file of triggered) {
    for (const next of starts.get(file) ?? []) if (runsOnce(next) && isOnlyForThose(next)) triggered.add(next)
  }
  return files.filter((file) => triggered.has(file)).map(({ name }) => name)
}

/** A unit's own file; or its template's, where that is a job. An app's template is there for other instances too. */
function finderAmong(files: readonly DrawnUnit[]): (unit: string) => DrawnUnit | undefined {
  const byName = new Map(files.map((file) => [file.name, file]))
  return (unit) => {
    const template = byName.get(templateOf(unit) ?? unit)
    return byName.get(unit) ?? (template && runsOnce(template) ? template : undefined)
  }
}

/** In place of a job's template the instances that other files name, as in `OnFailure=notify@%p.service`. */
export function withCalledInstances(files: readonly DrawnUnit[]): readonly DrawnUnit[] {
  const named = new Set(files.flatMap((file) => (templateOf(file.name) === file.name ? [] : calledBy(file))))
  const instances = Map.groupBy(named, finderAmong(files))
  return files.flatMap((file) => instances.get(file)?.map((name) => ({ name, text: file.text })) ?? file)
}

/** A template's name stands for its instances. */
export const isAmong = (names: readonly string[], unit: string): boolean =>
  names.includes(unit) || names.includes(templateOf(unit) ?? unit)

/** The job that is left to this unit; undefined: it is no timer or path of any of them. */
export function leftTo(unit: DrawnUnit, triggered: readonly string[]): string | undefined {
  const job = triggered.length === 0 ? undefined : triggeredOf(unit)
  return job !== undefined && isAmong(triggered, job) ? job : undefined
}

/** A schedule that starts all units at once loads these instead. Their timers come later: systemd refuses one that has nothing to start. */
export function leftToTriggers(schedule: Schedule, triggered: readonly string[]): Schedule {
  const steps = schedule.steps.map((step): Step => {
    if (step.do !== 'start-unit' || step.file === undefined) return step
    if (isAmong(triggered, step.unit)) return { ...step, do: 'load-unit' }
    const isTrigger = leftTo({ name: step.unit, text: step.file }, triggered) !== undefined
    return isTrigger ? { ...step, when: { at: schedule.tuning.callTimeoutMs } } : step
  })
  return { ...schedule, steps }
}
