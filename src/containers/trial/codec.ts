// Schedules of container faults as text. All of it is checked before anything is started; what is wrong is said in one line:
// the place, and what was expected there.

import { z } from 'zod'
import { suggestion } from '../../runtime/meant.ts'
import { JsonInvalid, parseJson } from '../../runtime/json.ts'
import type { ContainerFault } from '../contract.ts'
import { durationSchema, durationText } from './duration.ts'
import { type FaultSchedule, type FaultStep, inOrder, servicesOf } from './schedule.ts'

/** The text is not a schedule of container faults that this version can play. */
export class FaultScheduleInvalid extends Error {
  readonly code = 'FAULT_SCHEDULE_INVALID'
}

const KIND = 'container-schedule'
const MOST_STEPS = 1_000

const service = z.string().min(1)
/** `30%` or `0.3` */
const share = z.union([z.string(), z.number()]).transform((written, context): number => {
  const [, percent] = /^(\d+(?:\.\d+)?)\s*%$/.exec(String(written).trim()) ?? []
  const value = percent === undefined ? Number(written) : Number(percent) / 100
  if (value > 0 && value <= 1) return value
  context.addIssue({ code: 'custom', message: `is ${JSON.stringify(written)}, expected a share, such as 30%` })
  return z.NEVER
})

const common = { at: durationSchema(0), service, for: durationSchema(1) }
const shapes = {
  kill: z.strictObject({ ...common }),
  restart: z.strictObject({ ...common }),
  hang: z.strictObject({ ...common }),
  cut: z.strictObject({ ...common, peer: service.optional(), direction: z.enum(['both', 'to', 'from']).optional() }),
  'lose-packets': z.strictObject({ ...common, share }),
  slow: z.strictObject({ ...common, delay: durationSchema(1) }),
  narrow: z.strictObject({ ...common, kbits: z.number().positive() }),
  'fill-disk': z.strictObject({ ...common, path: z.string().startsWith('/', 'expected a path from the root on') }),
} satisfies Readonly<Record<ContainerFault['do'], z.ZodType>>

const FAULT_KINDS = Object.keys(shapes) as readonly ContainerFault['do'][]

const isKind = (name: string): name is ContainerFault['do'] => Object.hasOwn(shapes, name)

const stepSchema = z.looseObject({ do: z.string() }).transform(({ do: kind, ...fields }, context): FaultStep => {
  if (!isKind(kind)) {
    const better = suggestion(kind, FAULT_KINDS) || `, expected one of ${FAULT_KINDS.join(', ')}`
    context.addIssue({ code: 'custom', path: ['do'], message: `there is no fault "${kind}"${better}` })
    return z.NEVER
  }
  const parsed = shapes[kind].safeParse(fields)
  if (!parsed.success) {
    for (const { path, message } of parsed.error.issues) context.addIssue({ code: 'custom', path, message })
    return z.NEVER
  }
  const { at, for: forMs, ...rest } = parsed.data
  const { delay, ...others } = { delay: undefined, ...rest }
  // `shapes` has for each kind what its fault takes, which the compiler cannot follow through the table.
  const fault = { do: kind, ...others, ...(delay !== undefined && { delayMs: delay }), forMs } as ContainerFault
  return { atMs: at, fault }
})

const scheduleSchema = z
  .strictObject({
    seatrial: z.literal(KIND),
    version: z.literal(1),
    name: z.string().max(200).optional(),
    about: z.string().max(2000).optional(),
    seed: z.int().nonnegative().default(1),
    lasts: durationSchema(1).optional(),
    steps: z.array(stepSchema).max(MOST_STEPS).default([]),
  })
  .transform(({ lasts, steps, ...head }): FaultSchedule => {
    const ordered = inOrder(steps)
    return { ...head, lastsMs: lasts ?? usualLength(ordered), steps: ordered }
  })

/** What the workload needs after the last fault to show what came of it. */
const AFTER_MS = 3_000

const usualLength = (steps: readonly FaultStep[]): number =>
  Math.max(10_000, ...steps.map(({ atMs, fault }) => atMs + fault.forMs + AFTER_MS))

/**
 * Reads a schedule from JSON text.
 * @throws FaultScheduleInvalid
 */
export const parseFaultSchedule = (text: string): FaultSchedule =>
  faultScheduleOf(jsonOf(text, 'a schedule of container faults'))

/** @throws FaultScheduleInvalid with what was expected */
export function jsonOf(text: string, expected: string): unknown {
  try {
    return parseJson(text)
  } catch (cause) {
    if (!(cause instanceof JsonInvalid)) throw cause
    throw new FaultScheduleInvalid(`not JSON (${cause.message}), expected ${expected}`, { cause })
  }
}

/** @throws FaultScheduleInvalid */
export function faultScheduleOf(raw: unknown): FaultSchedule {
  const { $schema: _, ...fields } = (typeof raw === 'object' && raw !== null ? raw : {}) as Record<string, unknown>
  if (fields['seatrial'] !== KIND) throw new FaultScheduleInvalid(stranger(fields['seatrial']))
  if (fields['version'] !== 1) {
    const is = fields['version'] === undefined ? 'is missing' : `is ${JSON.stringify(fields['version'])}`
    throw new FaultScheduleInvalid(`version: ${is}, expected 1`)
  }
  const parsed = scheduleSchema.safeParse(withoutNulls(fields))
  if (parsed.success) return parsed.data
  const [issue] = parsed.error.issues
  throw new FaultScheduleInvalid(issue ? `${placeOf(issue.path)}: ${issue.message}` : 'not a schedule')
}

function stranger(seatrial: unknown): string {
  if (seatrial === 'schedule' || seatrial === 'cluster') {
    return `is a ${JSON.stringify(seatrial)}, which is about seatrial's own machines; with --compose expected "seatrial": "${KIND}"`
  }
  const is = seatrial === undefined ? 'has no field "seatrial"' : `is a ${JSON.stringify(seatrial)}`
  return `${is}, expected "seatrial": "${KIND}"`
}

/** YAML has null for a field that somebody left empty. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls)
  if (typeof value !== 'object' || value === null) return value
  const filled = Object.entries(value).filter(([, each]) => each !== null)
  return Object.fromEntries(filled.map(([name, each]) => [name, withoutNulls(each)]))
}

/** `steps[2].for` */
const placeOf = (path: readonly PropertyKey[]): string =>
  path
    .map((part) => (typeof part === 'number' ? `[${part}]` : `.${String(part)}`))
    .join('')
    .replace(/^\./, '') || 'top'

/** What people write for this step. */
function writtenStep({ atMs, fault }: FaultStep): Readonly<Record<string, unknown>> {
  const { forMs, do: kind, ...rest } = fault
  const { delayMs, ...others } = { delayMs: undefined, ...rest }
  return {
    at: durationText(atMs),
    do: kind,
    ...others,
    ...(delayMs !== undefined && { delay: durationText(delayMs) }),
    for: durationText(forMs),
  }
}

/** The schedule as people write it. */
export const writtenSchedule = ({ lastsMs, steps, ...head }: FaultSchedule) => ({
  ...head,
  lasts: durationText(lastsMs),
  steps: steps.map(writtenStep),
})

/** Writes a schedule as JSON, a line for each step. */
export function formatFaultSchedule(schedule: FaultSchedule): string {
  const { steps, ...head } = writtenSchedule(schedule)
  const fields = Object.entries(head)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `  "${name}": ${JSON.stringify(value)}`)
  const list = steps.length === 0 ? '[]' : `[\n${steps.map((step) => `    ${JSON.stringify(step)}`).join(',\n')}\n  ]`
  return `{\n${[...fields, `  "steps": ${list}`].join(',\n')}\n}\n`
}

/** Why the schedule cannot be played on these services; undefined: it can. */
export function misfit({ steps }: FaultSchedule, services: readonly string[]): string | undefined {
  for (const [index, { fault }] of steps.entries()) {
    const unknown = servicesOf(fault).find((name) => !services.includes(name))
    if (unknown !== undefined) {
      const better = suggestion(unknown, services) || `, expected one of ${services.join(', ')}`
      return `steps[${index}]: there is no service "${unknown}"${better}`
    }
    if (fault.do !== 'cut') continue
    if (fault.peer === fault.service) return `steps[${index}].peer: "${fault.peer}" cannot be cut from itself`
    if (services.length < 2) return `steps[${index}]: there is only one service, and nobody to cut it from`
  }
  return undefined
}
