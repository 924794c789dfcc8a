// A schedule with the unit files of somebody's own: in place of those that it brings under the same names, and beside them.

import { instancesOf, templateOf } from '../actions/unit-pool.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import { firstFleetOf } from '../machine/topology.ts'
import type { Schedule, Step } from './schedule.ts'

/** Where no step and no file names an instance of a template, it has these many. */
const INSTANCES = 2

/**
 * Steps that bring a file for a unit of these names bring this one; the others are started at the beginning. Undefined: no
 * machine runs units.
 */
export function withUnits(schedule: Schedule, files: readonly DrawnUnit[]): Schedule | undefined {
  const [machine] = firstFleetOf(schedule.topology)
  if (machine === undefined) return undefined
  const byName = new Map(files.map(({ name, text }) => [name, text]))
  const textOf = (unit: string): string | undefined => byName.get(unit) ?? byName.get(templateOf(unit) ?? unit)
  const steps = schedule.steps.map((step): Step => {
    const file = 'file' in step && step.file !== undefined ? textOf(step.unit) : undefined
    return file === undefined ? step : ({ ...step, file } as Step) // only steps with a file get one
  })
  const named = new Set(steps.flatMap((step) => ('unit' in step ? [step.unit] : [])))
  const brought = new Set(steps.flatMap((step) => ('file' in step && step.file !== undefined ? [step.unit] : [])))
  const ofFiles = new Set(files.flatMap(({ name }) => /@(.+)\.\w+$/.exec(name)?.[1] ?? []))
  const started = files.flatMap((file) => {
    if (templateOf(file.name) !== file.name) return [file]
    const own = [...named].filter((unit) => unit !== file.name && templateOf(unit) === file.name)
    if (own.length > 0) return own.map((name) => ({ name, text: file.text }))
    if (files.some(({ name }) => name !== file.name && templateOf(name) === file.name)) return []
    // a sidekick has the instances of the unit that it goes with
    if (ofFiles.size === 0) return instancesOf([file], INSTANCES)
    return [...ofFiles].map((instance) => ({ name: file.name.replace('@', () => `@${instance}`), text: file.text }))
  })
  const starts = started
    .filter(({ name }) => !brought.has(name))
    .map(({ name, text }): Step => ({ when: { at: 0 }, do: 'start-unit', machine, unit: name, file: text }))
  return { ...schedule, steps: [...starts, ...steps] }
}
