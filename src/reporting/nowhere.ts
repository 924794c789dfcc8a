// What a run did not test because a name matched nothing or a file was refused. A pass has to mention it, or it would claim
// too much.

import { groupsOf } from '../machine/topology.ts'
import { referencesIn } from '../schedule/kinds.ts'
import { shortened } from './printable.ts'
import type { RunResult } from './result.ts'
import { stepOutcomes } from './steps.ts'
import { unitsNamed, unusedApps } from './unused-apps.ts'

const LONGEST = 240

/** A sentence for each kind; none: every name led somewhere. */
export function nowhere(result: RunResult): readonly string[] {
  return [...refusedFiles(result), ...emptyGroups(result), ...unknownUnits(result), ...appsOfNoUnit(result)].map(
    (says) => shortened(says, LONGEST),
  )
}

/** The numbers of the steps that failed for that: the sentences above have told of them. */
export function stepsToNowhere(result: RunResult): ReadonlySet<number> {
  const refused = refusals(result)
  const units = new Set(namesOfNothing(result))
  const told = stepOutcomes(result).filter(
    ({ step, answered }) =>
      answered?.outcome === 'fail' &&
      ((step.do === 'configure' && refused.has(step.machine)) || ('unit' in step && units.has(step.unit))),
  )
  return new Set(told.map(({ number }) => number))
}

/** Machines whose own configuration is refused at the end, and that do not reboot for that, with the reason. */
function refusals({ events }: RunResult): ReadonlyMap<string, string> {
  const reasons = new Map<string, string>()
  const latest = new Map<string, string>()
  for (const event of events) {
    if (event.kind === 'config.refused') latest.set(event.machine, `line ${event.line}: ${event.why}`)
    if (event.kind !== 'machine.configured') continue
    const why = latest.get(event.machine)
    if (why === undefined) reasons.delete(event.machine)
    else reasons.set(event.machine, why)
    latest.delete(event.machine)
  }
  return reasons
}

function refusedFiles(result: RunResult): readonly string[] {
  const reasons = refusals(result)
  const machines = result.schedule.topology.machines.flatMap(({ id }) => (reasons.has(id) ? id : []))
  const first = reasons.get(machines[0] ?? '')
  if (first === undefined) return []
  return [`${listed(machines)} ${machines.length === 1 ? 'refuses its' : 'refuse their'} update.conf (${first}).`]
}

function emptyGroups({ schedule, events }: RunResult): readonly string[] {
  const groups = new Set(groupsOf(schedule.topology))
  for (const event of events)
    if (event.kind === 'machine.configured' && event.group !== undefined) groups.add(event.group)
  const references = schedule.steps.flatMap(referencesIn)
  const asked = references.flatMap(({ to, name }) => (to === 'group' && !groups.has(name) ? name : []))
  return asked.length === 0 ? [] : [`No machine is in ${listed([...new Set(asked)].map(groupName))}.`]
}

const groupName = (group: string): string => (group === '' ? 'the default reboot group' : `reboot group ${group}`)

/** Units that a step named in vain, and for which no step brought a unit file. */
function namesOfNothing(result: RunResult): readonly string[] {
  const outcomes = stepOutcomes(result)
  const brought = new Set(outcomes.flatMap(({ step }) => ('file' in step && step.file !== undefined ? step.unit : [])))
  return outcomes.flatMap(({ step, answered }) =>
    'unit' in step && answered?.outcome === 'fail' && !brought.has(step.unit) ? step.unit : [],
  )
}

function unknownUnits(result: RunResult): readonly string[] {
  const asked = namesOfNothing(result)
  return asked.length === 0 ? [] : [`There never was a unit ${listed([...new Set(asked)])}.`]
}

function appsOfNoUnit({ schedule }: RunResult): readonly string[] {
  const keys = unusedApps(schedule.apps, unitsNamed(schedule))
  return keys.length === 0
    ? []
    : [`No unit names ${listed(keys)}, which ${keys.length === 1 ? 'is' : 'are'} in “apps”.`]
}

const listed = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
