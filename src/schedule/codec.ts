// Schedules as text. What comes from outside is checked whole before anything is started; what is wrong is said in one
// line: the place, and what was expected there.

import type { z } from 'zod'
import { membersOf, type Topology } from '../machine/topology.ts'
import { refusedByEtcd } from '../machine/tuning.ts'
import { fileText, JsonInvalid, parseJson } from '../runtime/json.ts'
import { clusterFileSchema, scheduleOf, wrongGroup } from './cluster-file.ts'
import { MOST_STEPS, type Schedule, scheduleSchema, type Step, stepProblems, stepSchema } from './schedule.ts'
import { MOST_MACHINES } from './setting-schema.ts'
import { wrongField } from './wrong-field.ts'

/** The text is not a schedule that this version can run. The message says where and what was expected. */
export class ScheduleInvalid extends Error {
  readonly code = 'SCHEDULE_INVALID'
}

/**
 * Reads a schedule from JSON text, which may begin with a byte-order mark.
 * @throws ScheduleInvalid
 */
export function parseSchedule(text: string): Schedule {
  const schedule = parseStoredSchedule(fileText(text, 'parseSchedule'))
  const why = membersOf(schedule.topology).length > 0 ? refusedByEtcd(schedule.tuning) : undefined
  if (why !== undefined) throw new ScheduleInvalid(`tuning.electionMs: ${why}`)
  return schedule
}

/** As above, of a run that has been: a simulated etcd started with any times. */
export function parseStoredSchedule(text: string): Schedule {
  let raw: unknown
  try {
    raw = parseJson(text)
  } catch (cause) {
    if (!(cause instanceof JsonInvalid)) throw cause
    throw new ScheduleInvalid(`not JSON (${cause.message}), expected a seatrial schedule`, { cause })
  }
  const { $schema: _, ...fields } = (typeof raw === 'object' && raw !== null ? raw : {}) as Record<string, unknown>
  const { seatrial, version } = fields
  if (seatrial === 'cluster' && version === 1) return ofCluster(raw)
  if (seatrial === 'container-schedule') {
    throw new ScheduleInvalid(
      'is a schedule for services of your own, expected one for a cluster; seatrial run --compose <file> --workload <folder> plays it',
    )
  }
  if (seatrial !== 'schedule') {
    const is = seatrial === undefined ? 'has no field "seatrial"' : `is a ${JSON.stringify(seatrial)}`
    throw new ScheduleInvalid(`${is}, expected "seatrial": "schedule"`)
  }
  if (version !== 1) {
    throw new ScheduleInvalid(`version: is ${JSON.stringify(version)}, expected 1; a newer seatrial wrote it`)
  }
  const tooMany = overLimit(fields)
  if (tooMany !== undefined) throw new ScheduleInvalid(tooMany)
  return checked(scheduleSchema, fields)
}

/** A schedule without steps may be a cluster in a few words. */
function ofCluster(raw: unknown): Schedule {
  const file = checked(clusterFileSchema, raw)
  const wrong = wrongGroup(file)
  if (wrong) throw new ScheduleInvalid(`${placeOf(wrong.path)}: ${wrong.message}`)
  return checked(scheduleSchema, scheduleOf(file))
}

function checked<T>(schema: z.ZodType<T>, raw: unknown): T {
  const parsed = schema.safeParse(raw)
  if (!parsed.success) throw new ScheduleInvalid(firstIssue(schema, raw, parsed.error))
  return parsed.data
}

/** Said before anything else is looked at: that would take as long as there are many. */
function overLimit({ steps, topology }: Readonly<Record<string, unknown>>): string | undefined {
  const machines = typeof topology === 'object' && topology && 'machines' in topology ? topology.machines : undefined
  const lists = [
    ['steps', steps, MOST_STEPS],
    ['topology.machines', machines, MOST_MACHINES],
  ] as const
  for (const [name, list, most] of lists) {
    if (Array.isArray(list) && list.length > most) return `${name}: ${list.length} of them, expected at most ${most}`
  }
  return undefined
}

/**
 * Reads what somebody orders of a cluster that is up: a step without its `when`, which is now.
 * @throws ScheduleInvalid
 */
export function parseOrder(raw: unknown, topology: Topology): Step {
  if (typeof raw !== 'object' || raw === null || Array.isArray(raw)) {
    throw new ScheduleInvalid('not an object, expected a step, like {"do": "ask-reboot", "machine": "m0"}')
  }
  if ('when' in raw) throw new ScheduleInvalid('when: an order is played at once, and has none')
  const step = { ...raw, when: { at: 0 } }
  const parsed = stepSchema.safeParse(step)
  if (!parsed.success) throw new ScheduleInvalid(firstIssue(stepSchema, step, parsed.error))
  const [problem] = stepProblems(parsed.data, topology)
  if (problem !== undefined) throw new ScheduleInvalid(problem)
  return parsed.data
}

/** Writes a schedule as JSON, a line for each machine and step, so that a diff reads well. */
export function formatSchedule(schedule: Schedule): string {
  const { topology, steps, expect, ...head } = schedule
  const fields = [
    ...Object.entries(head).flatMap(([name, value]) =>
      value === undefined ? [] : [`  "${name}": ${JSON.stringify(value)}`],
    ),
    `  "topology": { "machines": ${list(topology.machines, 4)} }`,
    `  "steps": ${list(steps, 4)}`,
    ...(expect === undefined ? [] : [`  "expect": ${JSON.stringify(expect)}`]),
  ]
  return `{\n${fields.join(',\n')}\n}\n`
}

function list(values: readonly unknown[], indent: number): string {
  if (values.length === 0) return '[]'
  const space = ' '.repeat(indent)
  return `[\n${values.map((value) => space + JSON.stringify(value)).join(',\n')}\n${' '.repeat(indent - 2)}]`
}

function firstIssue(schema: z.ZodType, raw: unknown, error: z.ZodError): string {
  const wrong = wrongField(schema, raw, error)
  if (!wrong) return 'not a schedule'
  const more = error.issues.length > 1 ? ` (and ${error.issues.length - 1} more)` : ''
  return `${placeOf(wrong.path)}: ${wrong.message}${more}`
}

/** `steps[2].machine` */
const placeOf = (path: readonly PropertyKey[]): string =>
  path
    .map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`))
    .join('')
    .replace(/^\./, '') || 'top'
