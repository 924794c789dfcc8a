// The schedule of a trial: a topology, its tuning, a seed and steps. It is data with a version; a failing run is kept as
// the schedule itself, and replays from its file alone.

import { z } from 'zod'
import type { ActionStep } from '../actions/index.ts'
import type { FaultStep } from '../faults/index.ts'
import { OWN, type OwnTrigger } from '../history/triggers.ts'
import { suggestion } from '../runtime/meant.ts'
import type { Setting } from '../machine/setting.ts'
import type { Topology } from '../machine/topology.ts'
import { kinds, namedBy, notApplicable } from './kinds.ts'
import { appsSchema, settingProblems, topologySchema, tuningSchema } from './setting-schema.ts'
import { wrongField } from './wrong-field.ts'

/** The instants that matter, which a step may wait for. */
export const TRIGGER_EVENTS = [
  /** A machine was granted its group's lock: it will reboot next. */
  'lock.granted',
  /** A machine asks for the lock: its write is on the way. */
  'lock.attempt',
  'reboot.started',
  'boot.started',
  'boot.good',
  /** The store has lost its leader, or has a new one. */
  'store.leader',
  /** The update server gave a machine an update: it will download next. */
  'rollout.granted',
  /** The passive slot has no content from here on. */
  'slot.writing',
  'slot.written',
  /** The new slot is the next to boot. */
  'update.installed',
  /** The boot loader has chosen, and written down that it did. */
  'boot.slot',
  /** The boot after a release that did not prove itself. */
  'update.rolled-back',
  /** A machine is present in fleet's registry. */
  'fleet.joined',
  'engine.leads',
  /** The engine has scheduled a unit to a machine. */
  'unit.placed',
  /** A machine has the right to run a unit, and starts it next. */
  'unit.claimed',
  'unit.up',
  /** The engine has taken a unit from a machine. */
  'unit.displaced',
  'unit.down',
  /** A machine has lost its session, and has stopped what it ran. */
  'fleet.fenced',
  /** A machine gives an update up, and reports that next. */
  'update.failed',
  'update.refused',
  /** A machine does not know what became of a call: see the fault `lose-answer`. */
  'answer.lost',
] as const
export type TriggerEvent = (typeof TRIGGER_EVENTS)[number]

/** An earlier one is the simpler one. Those of one's own come first: they say most to whoever wrote the program. */
export const placeOfTrigger = (on: TriggerEvent | OwnTrigger): number => TRIGGER_EVENTS.findIndex((each) => each === on)

/** Milliseconds after the storm began, or after an event happens in it: the first time, or the `nth`. */
export type When =
  | { readonly at: number }
  | {
      readonly on: TriggerEvent | OwnTrigger
      readonly machine?: string | undefined
      readonly nth?: number | undefined
      readonly plusMs: number
    }

/** What a step does, without when. */
export type Operation = ActionStep | FaultStep

export type Step = { readonly when: When } & Operation

export interface Expectation {
  /** Invariants that this schedule breaks, by id. Empty: all hold. */
  readonly violated: readonly string[]
  /** Goals that it meets, by id. */
  readonly goals?: readonly string[] | undefined
  /** Units that need not run: they fail on purpose, or there may be no place for them. Of all others a pass says that they ran. */
  readonly notRunning?: readonly string[] | undefined
  /** How few steps break the first of the invariants: the size of what a hunt should hand over. */
  readonly minimalSteps?: number | undefined
}

export interface Schedule extends Setting {
  readonly seatrial: 'schedule'
  readonly version: 1
  readonly name?: string | undefined
  /** What a reader learns from it, in two sentences. */
  readonly about?: string | undefined
  readonly seed: number
  /**
   * No action begins before those above it are answered: so people work, and what they do next may need what they did
   * before. Absent: each has its instant, whatever became of the others.
   */
  readonly inTurn?: true | undefined
  /** The storm begins no sooner, in milliseconds since the run began. Absent: as soon as the cluster is up. */
  readonly stormAt?: number | undefined
  readonly steps: readonly Step[]
  readonly expect?: Expectation | undefined
}

export const whenSchema = z.union([
  z.strictObject({ at: z.int().nonnegative().describe('Milliseconds after the storm began') }),
  z.strictObject({
    on: z
      .union([z.enum(TRIGGER_EVENTS), z.templateLiteral([OWN, z.string().min(1)])])
      .describe('The event to wait for; own:KIND for one that your platform records'),
    machine: z.string().optional().describe('The machine that it must happen on. Absent: any'),
    nth: z.int().positive().optional().describe('Which time that it happens in the storm. Absent: the first'),
    plusMs: z.int().nonnegative().describe('How long after the event'),
  }),
])

/** A step's own fields are checked by its kind; `when` is common to all. */
export const stepSchema = z.looseObject({ when: whenSchema, do: z.string() }).transform((raw, context): Step => {
  const kind = Object.hasOwn(kinds, raw.do) ? kinds[raw.do as Step['do']] : undefined
  if (!kind) {
    const known = Object.keys(kinds).join(', ')
    context.addIssue({ code: 'custom', path: ['do'], message: `unknown step "${raw.do}", expected one of ${known}` })
    return z.NEVER
  }
  const { when: at, ...fields } = raw
  const parsed = kind.schema.safeParse(fields)
  if (!parsed.success) {
    const { path = [], message = '' } = wrongField(kind.schema, fields, parsed.error) ?? {}
    context.addIssue({ code: 'custom', path: [...path], message })
    return z.NEVER
  }
  return { when: at, ...parsed.data }
})

export const MOST_STEPS = 10_000

export const scheduleSchema: z.ZodType<Schedule> = z
  .strictObject({
    seatrial: z.literal('schedule').describe('What this file is'),
    version: z.literal(1).describe('Of the format'),
    name: z
      .string()
      .max(200)
      .optional()
      .describe('What reports and the directory of its run call it. Absent: the name of its file'),
    about: z
      .string()
      .max(2000)
      .optional()
      .describe('What a reader learns from it, in two sentences. Absent: nothing is said'),
    seed: z
      .int()
      .nonnegative()
      .describe(
        'Where every draw of the simulation begins: the same schedule with the same seed gives the same history',
      ),
    inTurn: z
      .literal(true)
      .optional()
      .describe('No action begins before those above it are answered. Absent: each has its instant'),
    startsAt: z.iso
      .datetime({ offset: true })
      .optional()
      .describe(
        'What the calendar shows when the run begins, such as 2026-01-04T23:30:00Z; reboot windows go by it. Absent: a Monday at midnight, UTC',
      ),
    stormAt: z
      .int()
      .nonnegative()
      .optional()
      .describe(
        'The storm begins no sooner than so many milliseconds after the run. Absent: as soon as the cluster is up',
      ),
    apps: appsSchema
      .optional()
      .describe(
        'How programs that units run behave in the simulation, by an image, the path of a program or the name of a unit. Absent: all answer at once',
      ),
    topology: topologySchema.describe('The machines'),
    tuning: tuningSchema.describe('The times of machines, store and run'),
    steps: z.array(stepSchema).max(MOST_STEPS).describe('What happens, and when'),
    expect: z
      .strictObject({
        violated: z.array(z.string()).describe('Promises that it breaks, by id. Empty: all hold'),
        goals: z.array(z.string()).optional().describe('Goals that it meets, by id. Absent: none is asked for'),
        notRunning: z.array(z.string()).optional().describe('Units that need not run. Absent: all must'),
        minimalSteps: z
          .int()
          .positive()
          .optional()
          .describe('How few steps break the first of the promises. Absent: that is not looked at'),
      })
      .optional()
      .describe(
        'The verdict that it is meant to get: a run says what it misses of that, and exits by its own. Absent: every promise holds',
      ),
  })
  .superRefine((schedule, context) => {
    for (const { path, message } of settingProblems(schedule)) {
      context.addIssue({ code: 'custom', path: [...path], message })
    }
    schedule.steps.forEach((each, index) => {
      for (const message of stepProblems(each, schedule.topology)) {
        context.addIssue({ code: 'custom', path: ['steps', index], message })
      }
    })
  })

/** Why the step cannot be played in this cluster. */
export function stepProblems(step: Step, topology: Topology): readonly string[] {
  const machines = topology.machines.map(({ id }) => id)
  const strangers = namedBy(step).filter((id) => !machines.includes(id))
  const why = notApplicable(step, topology)
  return [
    ...strangers.map((id) => `names an unknown machine "${id}"${suggestion(id, machines) || expected(machines)}`),
    ...(why === undefined ? [] : [why]),
  ]
}

const MOST_EXPECTED = 20

function expected(machines: readonly string[]): string {
  const more = machines.length > MOST_EXPECTED ? ` and ${machines.length - MOST_EXPECTED} more` : ''
  return `, expected one of ${machines.slice(0, MOST_EXPECTED).join(', ')}${more}`
}
