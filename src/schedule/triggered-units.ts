// A backup is loaded, and its timer is started. Started with all other units it would run before its database is up, and again at
// every boot: it would fail through no mistake in its file.

import { templateOf, triggeredOf } from '../actions/unit-pool.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import type { Schedule, Step } from './schedule.ts'

/** The names of the files that a timer or a path among them starts. */
export function triggeredAmong(files: readonly DrawnUnit[]): readonly string[] {
  const triggered = new Set(files.map(triggeredOf))
  return files.map(({ name }) => name).filter((name) => triggered.has(name))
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
