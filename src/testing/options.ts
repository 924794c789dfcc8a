// What a test may say of its trial. What is misspelt, or would change nothing, is refused: the test would pass without it.

import { checkedPromises, noSuchPromise } from '../harness/own/promises.ts'
import type { OwnPromises } from '../harness/judge.ts'
import type { Platform } from '../machine/platform.ts'
import { groupsOf, hasFleet, hasUpdates, type Topology } from '../machine/topology.ts'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { suggestion } from '../runtime/meant.ts'
import { fields, is, listOf, NUMBER, oneOf, optional, refuse, type Shape, TEXT, wrong } from '../runtime/shapes.ts'
import { SCHEDULE_OPTIONS } from '../schedule/arbitrary.ts'
import { parseStoredSchedule, ScheduleInvalid } from '../schedule/codec.ts'
import { withFleetTimesIfNeeded } from '../schedule/fleet-arbitrary.ts'
import { kinds } from '../schedule/kinds.ts'
import type { OwnAction, OwnFault, OwnKinds } from '../schedule/own-kinds.ts'
import type { Limits } from '../schedule/own-policy.ts'
import type { Schedule, Step, When } from '../schedule/schedule.ts'
import { HOW_OFTEN, MACHINES, MAX_STEPS, PACES, type ScheduleOptions, SOUGHT } from './drawing.ts'

export interface OnOneSchedule extends OwnPromises, OwnKinds {
  /** The folder for the report of a failure. Absent: a place of its own in `reports/runs`. */
  readonly out?: string
  /** How long the call may take; 0: as long as its `runs` need. Absent: the test's time-out in jest and vitest, else 5 s. */
  readonly timeoutMs?: number
}

export interface ToHoldOnOptions extends OnOneSchedule {
  /** Passes though machines still wait to reboot at the end, as for their window, if all else holds. Absent: that is undecided, and fails. */
  readonly mayWait?: boolean
}

/** What the steps of a kind of one's own say, its schema knows and no type. */
export interface WithOwnSteps extends Omit<Schedule, 'steps'> {
  readonly steps: readonly (Step | { readonly when: When; readonly do: string; readonly [field: string]: unknown })[]
}

export type SomeOwnKinds = { readonly faults: readonly OwnFault[] } | { readonly actions: readonly OwnAction[] }

export interface ToHoldOptions extends ScheduleOptions, OnOneSchedule {
  /** Stops after so many schedules, and warns where there was time for fewer. Absent: there are as many as there is time for. */
  readonly runs?: number
  /** Draws other schedules: the same seed draws the same ones. */
  readonly seed?: number
  /** Looks for violations of this promise alone. */
  readonly invariant?: string
}

const OF_BOTH: Readonly<Record<keyof OnOneSchedule, true>> = {
  out: true,
  timeoutMs: true,
  invariants: true,
  goals: true,
  faults: true,
  actions: true,
  except: true,
}

export const ON_ONE_SCHEDULE: Readonly<Record<keyof ToHoldOnOptions, true>> = { ...OF_BOTH, mayWait: true }

export const OPTIONS: Readonly<Record<keyof ToHoldOptions, true>> = {
  ...{ runs: true, seed: true, invariant: true, ...OF_BOTH },
  ...SCHEDULE_OPTIONS,
}

const STEPS = listOf(fields({ do: TEXT }))
const SCHEDULE = fields(
  { topology: MACHINES, tuning: fields({}), steps: STEPS },
  "a schedule, such as parseSchedule(readFileSync(path, 'utf8'))",
)

/** An empty variable of the environment is 0 to `Number`. */
const RUNS: Shape = (runs) => NUMBER(runs) ?? (Number(runs) >= 1 ? undefined : wrong(runs, '1 or more'))

/** Promises, goals and choices are looked at by themselves. */
const TYPES = fields({
  ...{ runs: optional(RUNS), seed: optional(NUMBER), maxSteps: optional(MAX_STEPS) },
  ...{ out: optional(TEXT), startsAt: optional(TEXT), faults: optional(STEPS), actions: optional(STEPS) },
  ...{ topology: optional(MACHINES), tuning: optional(fields({})), limits: optional(fields({})) },
  units: optional(fields({})),
  mayWait: optional(oneOf(true, false)),
  timeoutMs: optional(is('milliseconds, or 0 for no limit', (ms) => !NUMBER(ms) && Number(ms) >= 0)),
  invariant: optional(SOUGHT),
})

/** Types are often stripped unchecked, and `updates: true` would draw no update. */
function refuseWrongChoices(options: ToHoldOptions): void {
  const { faults = [], actions = [] } = options
  const without = [...Object.keys(kinds), ...[...faults, ...actions].map((kind) => kind.do)]
  const choices = { pace: PACES, updates: HOW_OFTEN, fleet: HOW_OFTEN, without }
  for (const [name, allowed] of Object.entries(choices)) {
    const given: readonly string[] = [Reflect.get(options, name) ?? []].flat().map(String)
    const unfit = given.find((value) => !allowed.includes(value))
    if (unfit === undefined) continue
    const meant = suggestion(unfit, allowed) || `, expected one of ${allowed.join(', ')}`
    throw new RangeError(`${name} cannot be ${unfit}${meant}`)
  }
}

export function checked<Options extends ToHoldOptions>(options: Options, allowed: object): Options {
  refuse('options', TYPES(options), checked)
  const known = Object.keys(allowed)
  const strange = Object.keys(options).find((name) => !known.includes(name))
  if (strange !== undefined) {
    throw new RangeError(
      `there is no option ${strange}${suggestion(strange, known) || `, expected ${known.join(', ')}`}`,
    )
  }
  refuseWrongChoices(options)
  const own = checkedPromises(options)
  const unknown = noSuchPromise(options.invariant, own)
  if (unknown !== undefined) throw new RangeError(unknown)
  return { ...options, ...own }
}

/** Its kinds of step must be known by now. */
export function refuseWrongSchedule(schedule: Schedule | WithOwnSteps): asserts schedule is Schedule {
  refuse('toHoldOn: schedule', SCHEDULE(schedule), refuseWrongSchedule)
  refuseAsFile('toHoldOn: schedule', schedule)
}

/** By the schema of a schedule's file. What only a file needs may be left out. */
function refuseAsFile(name: string, parts: object): void {
  try {
    parseStoredSchedule(JSON.stringify({ seatrial: 'schedule', version: 1, seed: 0, steps: [], ...parts }))
  } catch (cause) {
    if (!(cause instanceof ScheduleInvalid)) throw cause
    throw new RangeError(`${name}.${cause.message}`.replace('.top: ', ': '), { cause })
  }
}

/** Options that are right each by itself, and that the drawing of schedules would pass over. */
export function refuseIdle(options: ScheduleOptions, platform: Platform): void {
  const { topology, turns, units, fleet } = options
  if (topology) refuseWrongCluster(topology, options)
  else {
    const idle = OF_A_CLUSTER.find((name) => Object.keys(options[name] ?? {}).length > 0)
    if (idle) throw new RangeError(`${idle} needs a topology, such as cluster({ both: 3 }): a drawn one has its own`)
  }
  if (units && (topology ? !hasFleet(topology) : fleet === 'never')) {
    throw new RangeError(`units: no machine would run them, since ${topology ? 'none has fleet' : 'fleet is never'}`)
  }
  if (typeof turns === 'boolean' && turns !== (platform.lockDaemon.keepsTurns === true)) {
    throw new RangeError(`turns cannot be ${turns}: that goes by keepsTurns of the lock daemon`)
  }
}

const OF_A_CLUSTER = ['tuning', 'limits', 'startsAt', 'apps'] as const

function refuseWrongCluster(topology: Topology, options: ScheduleOptions): void {
  const { tuning: own, pace, startsAt, apps, limits } = options
  // a pace brings the times that the machines need
  const tuning = own && pace === undefined ? own : { ...QUICK_UPDATES, ...own }
  refuseAsFile('options', { ...withFleetTimesIfNeeded({ topology, tuning }), startsAt, apps })
  for (const [name, has, what] of [
    ['updates', hasUpdates(topology), 'a channel'],
    ['fleet', hasFleet(topology), 'fleet'],
  ] as const) {
    if (options[name] !== (has ? 'never' : 'always')) continue
    throw new RangeError(`${name} cannot be ${options[name]}: ${has ? 'a' : 'no'} machine of the topology has ${what}`)
  }
  refuseWrongLimits(limits ?? {}, groupsOf(topology))
}

const LIMIT = is('a number of machines', (max) => !NUMBER(max) && Number.isInteger(Number(max)) && Number(max) >= 0)

function refuseWrongLimits(limits: Limits, groups: readonly string[]): void {
  for (const [group, max] of Object.entries(limits)) {
    refuse(`options.limits["${group}"]`, LIMIT(max), refuseWrongLimits)
    if (groups.includes(group)) continue
    const meant = suggestion(group, groups) || `, expected one of ${groups.map((name) => `"${name}"`).join(', ')}`
    throw new RangeError(`limits: no machine is in a group "${group}"${meant}`)
  }
}
