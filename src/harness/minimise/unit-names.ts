// What minimising calls units: a, b, … and instances 1, 2, …, in the order in which the steps name them. Those of which only files
// speak come last.

import { isOnEveryMachine } from '../../fleet/manager/read/machine-units.ts'
import type { Schedule, Step } from '../../schedule/schedule.ts'

/** The db of `db@2.service`, and the 2. */
const PREFIX = /^[\w-]+(?=[@.])/g
const INSTANCE = /(?<=@)\w+(?=\.)/g

/** A whole name in a file, and no piece of a pattern or a path. */
const SPOKEN_OF = /(?<=[= ])[\w-]+(?:@\w*)?\.service\b/g

/** What matches in the names of units, in that order. */
function namesIn({ steps }: Schedule, part: RegExp): readonly string[] {
  const named = steps.flatMap((step) => ('unit' in step ? step.unit : []))
  const spokenOf = steps.flatMap((step) => ('file' in step && step.file?.match(SPOKEN_OF)) || [])
  const units = [...named, ...spokenOf.filter((unit) => !isOnEveryMachine(unit))]
  return [...new Set(units.flatMap((unit) => unit.match(part) ?? []))]
}

export const letterAt = (index: number): string => String.fromCodePoint('a'.codePointAt(0)! + (index % 26))

/** How many units have another name than their place gives them. */
export const misnamedIn = (schedule: Schedule): number =>
  namesIn(schedule, PREFIX).filter((name, index) => name !== letterAt(index)).length

/** The schedule with such names: without any instances, with numbered ones, with its own. None where `apps` may go by the old names. */
export function withPlainNames(schedule: Schedule): readonly Schedule[] {
  const names = namesIn(schedule, PREFIX)
  if (names.length === 0 || schedule.apps !== undefined) return []
  const known = new RegExp(`(?<![\\w-])(?:${names.join('|')})(?=[@.])`, 'g')
  const called = (text: string): string => text.replace(known, (name) => letterAt(names.indexOf(name)))
  const single = (text: string): string => called(text).replaceAll(/@[\w*]*(?=\.service)/g, '')
  const instances = namesIn(schedule, INSTANCE)
  const numbered = (text: string): string =>
    called(text).replaceAll(INSTANCE, (name) => String(instances.indexOf(name) + 1 || name))
  return [single, numbered, called].map((by) => renaming(schedule, by))
}

/** The schedule with other names for its units, in their files too. */
function renaming(schedule: Schedule, called: (text: string) => string): Schedule {
  const steps = schedule.steps.map((step): Step => {
    if (!('unit' in step)) return step
    const unit = called(step.unit)
    return 'file' in step && step.file !== undefined ? { ...step, unit, file: called(step.file) } : { ...step, unit }
  })
  const { expect } = schedule
  return expect?.notRunning
    ? { ...schedule, steps, expect: { ...expect, notRunning: expect.notRunning.map(called) } }
    : { ...schedule, steps }
}
