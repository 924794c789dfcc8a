// A schedule with the unit files of somebody's own: in place of those that it brings under the same names, and beside them.

import { instancesOf, templateOf } from '../actions/unit-pool.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import { firstFleetOf } from '../machine/topology.ts'
import type { Schedule, Step } from './schedule.ts'
import { triggeredAmong, withCalledInstances } from './triggered-units.ts'

/** Where no step and no file names an instance of a template, it has these many. */
const INSTANCES = 2

/**
 * Steps that bring a file for a unit of these names bring this one; the others are started at the beginning. Undefined: no
 * machine runs units.
 */
export function withUnits(
  schedule: Schedule,
  files: readonly DrawnUnit[],
  instances = INSTANCES,
): Schedule | undefined {
  const [machine] = firstFleetOf(schedule.topology)
  if (machine === undefined) return undefined
  const byName = new Map(files.map(({ name, text }) => [name, text]))
  const textOf = (unit: string): string | undefined => byName.get(unit) ?? byName.get(templateOf(unit) ?? unit)
  const steps = schedule.steps.map((step): Step => {
    const file = 'file' in step && step.file !== undefined ? textOf(step.unit) : undefined
    return file === undefined ? step : ({ ...step, file } as Step) // only steps with a file get one
  })
  const named = unitsNamedIn({ steps })
  const brought = new Set(steps.flatMap((step) => ('file' in step && step.file !== undefined ? [step.unit] : [])))
  const instancesAmong = (template: string): readonly string[] =>
    files.flatMap(({ name }) => (name !== template && templateOf(name) === template ? [name] : []))
  const started = files.flatMap((file) => {
    if (templateOf(file.name) !== file.name) return [file]
    const own = [...named].filter((unit) => unit !== file.name && templateOf(unit) === file.name)
    if (own.length > 0) return own.map((name) => ({ name, text: file.text }))
    if (instancesAmong(file.name).length > 0) return []
    // a sidekick has the instances of the unit that it names
    const theirs = files.flatMap(({ name }) =>
      file.text.includes(name.replace('@.', '@%i.')) ? instancesAmong(name) : [],
    )
    if (theirs.length === 0) return instancesOf([file], instances)
    const names = new Set(
      theirs.map((name) => file.name.replace('@', () => name.slice(name.indexOf('@'), name.lastIndexOf('.')))),
    )
    return [...names].map((name) => ({ name, text: file.text }))
  })
  const starts = started
    .filter(({ name }) => !brought.has(name))
    .map(({ name, text }): Step => ({ when: { at: 0 }, do: 'start-unit', machine, unit: name, file: text }))
  return { ...schedule, steps: [...starts, ...steps] }
}

/** The units that its steps bring, each with the text that is brought first, by whichever step. */
export function unitsOf({ steps }: Schedule): readonly DrawnUnit[] {
  const texts = new Map<string, string>()
  for (const step of steps) {
    if ('file' in step && step.file !== undefined && !texts.has(step.unit)) texts.set(step.unit, step.file)
  }
  return [...texts].map(([name, file]) => ({ name, text: file }))
}

/** In place of a template the instances that steps name, if any: it is usual to submit the one, and start the others without a file. */
function withInstances(files: readonly DrawnUnit[], { steps }: Schedule): readonly DrawnUnit[] {
  const brought = new Set(files.map(({ name }) => name))
  const named = new Set(steps.flatMap((step) => ('unit' in step && !brought.has(step.unit) ? step.unit : [])))
  const instances = Map.groupBy(named, templateOf)
  return files.flatMap((file) => instances.get(file.name)?.map((name) => ({ name, text: file.text })) ?? file)
}

/**
 * The units that it brings, with those of them that its steps do not start, or do not expect to run, and those that it leaves to other
 * units. Empty lists are left out.
 */
export function unitsBrought(schedule: Schedule): {
  readonly unitFiles?: readonly DrawnUnit[]
  readonly needNotRun?: readonly string[]
  readonly triggered?: readonly string[]
} {
  const unitFiles = withInstances(unitsOf(schedule), schedule)
  const mustRun = new Set(schedule.steps.flatMap((step) => (step.do === 'start-unit' ? [step.unit] : [])))
  const excused = schedule.expect?.notRunning ?? []
  for (const name of excused) mustRun.delete(name)
  const needNotRun = unitFiles.map(({ name }) => name).filter((name) => !mustRun.has(name))
  const triggered = triggeredAmong(unitFiles).filter((name) => !mustRun.has(name) && !excused.includes(name))
  return {
    ...(unitFiles.length > 0 && { unitFiles }),
    ...(needNotRun.length > 0 && { needNotRun }),
    ...(triggered.length > 0 && { triggered }),
  }
}

/** The same of a folder, where no step says anything: all are to run, but for what others start when something happens. */
export function unitsOfFolder(files: readonly DrawnUnit[]) {
  const unitFiles = withCalledInstances(files)
  const triggered = triggeredAmong(unitFiles)
  return { unitFiles, needNotRun: undefined, triggered: triggered.length > 0 ? triggered : undefined }
}

export const unitsNamedIn = ({ steps }: Pick<Schedule, 'steps'>): ReadonlySet<string> =>
  new Set(steps.flatMap((step) => ('unit' in step ? step.unit : [])))
