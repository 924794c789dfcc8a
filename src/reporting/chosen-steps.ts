// Which steps a report shows that has no room for all: those that the offending events lead back to, then the first ones.

import type { Event } from '../history/event.ts'
import type { RunResult } from './result.ts'
import { isOfStep, type StepOutcome, stepOutcomes } from './steps.ts'
import { count } from './time-words.ts'
import { violations } from './violations.ts'

/** A step, or how many are left out there. */
export type Shown = StepOutcome | number

/** All steps in their order, but for gaps. @param most so many steps at most */
export function chosenSteps(result: RunResult, most: number): readonly Shown[] {
  const steps = stepOutcomes(result)
  if (steps.length <= most) return steps
  const behind = stepsBehind(result, steps)
  const needed = steps.filter(({ number }) => behind.has(number)).slice(-most)
  const others = steps.filter(({ number }) => !behind.has(number)).slice(0, most - needed.length)
  const kept = new Set([...needed, ...others])
  const shown: Shown[] = []
  for (const step of steps) {
    const last = shown.at(-1)
    if (kept.has(step)) shown.push(step)
    else if (typeof last === 'number') shown[shown.length - 1] = last + 1
    else shown.push(1)
  }
  return shown
}

export const gapWords = (left: number): string => `… ${count(left, 'step')} left out …`

/** The numbers of the steps that the offending events lead back to. */
function stepsBehind(result: RunResult, steps: readonly StepOutcome[]): ReadonlySet<number> {
  const behind = new Set<number>()
  for (const event of violations(result).flatMap(({ events }) => events)) {
    if (isOfStep(event)) behind.add(event.step)
    const before = steps.filter(({ applied }) => applied !== undefined && applied.at <= event.at)
    const about = (name: string, subject: string): readonly StepOutcome[] =>
      before.filter(({ step }) => Object.entries(step).some(([key, value]) => key === name && value === subject))
    // A release takes several steps to its channel; of anything else the last step counts.
    const version = versionBehind(event, result.events)
    const found = version === undefined ? [] : [...about('version', version)]
    for (const [name, subject] of subjectsOf(event)) found.push(...about(name, subject).slice(-1))
    for (const { number } of found) behind.add(number)
  }
  return behind
}

/** What an event is about, as a step would name it. */
const subjectsOf = (event: Event): readonly (readonly [name: string, subject: string])[] => [
  ...('machine' in event ? [['machine', event.machine] as const] : []),
  ...('holder' in event ? [['machine', event.holder] as const] : []),
  ...('unit' in event ? [['unit', event.unit] as const] : []),
  ...('group' in event && event.group !== undefined ? [['group', event.group] as const] : []),
]

/** The release that an event is about, or for which its machine rebooted. */
function versionBehind(event: Event, events: readonly Event[]): string | undefined {
  if ('version' in event) return event.version ?? undefined
  if (!('machine' in event)) return undefined
  const installed = events.findLast(
    (each) => each.kind === 'update.installed' && each.machine === event.machine && each.at <= event.at,
  )
  return installed && 'version' in installed ? (installed.version ?? undefined) : undefined
}
