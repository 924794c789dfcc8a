// The versioned result of a run or a hunt on people's own containers: all that its reports need, and what a replay takes.

import { z } from 'zod'
import { isOfDriver, type PromiseVerdict, type WorkloadGoal } from '../workload/judge.ts'
import { faultScheduleOf, FaultScheduleInvalid, jsonOf, writtenSchedule } from './codec.ts'
import { faultsIn, type Trial } from './conductor.ts'
import type { EarlierRun } from './earlier.ts'
import { cutShortIn } from './events.ts'
import type { ContainerHunt } from './hunt.ts'
import type { FaultSchedule } from './schedule.ts'

/** What is put on trial, as it was typed: enough to start it again. */
export interface TriedServices {
  /** Later files override earlier ones. */
  readonly compose: readonly string[]
  /** A folder of this host, or `service:/folder`. */
  readonly workload: string
}

/** What the compose files were read with, besides themselves. Older results have none of it. */
export interface FromShell {
  readonly profiles: readonly string[]
  /** The names of the shell's variables that made a difference. Never their values, which may be secrets. */
  readonly variables: readonly string[]
}

export interface ContainerResult extends TriedServices, Partial<FromShell> {
  readonly seatrial: 'container-result'
  readonly version: 1
  readonly id: string
  /** The way from the run's directory to the folder from which its paths count. Older results have none. */
  readonly typedIn?: string
  readonly verdict: Verdict
  /** The run that is shown: of a find the last one in which it showed. */
  readonly trial: Trial
  readonly hunt?: HuntedContainers
  readonly environment: { readonly seatrial: string; readonly node: string; readonly startedAt: string }
  readonly wallMs: number
  /** One command that shows this again. */
  readonly replay: string
}

/** What is told of the hunt around the run. */
export interface HuntedContainers
  extends
    Pick<ContainerHunt, 'runs' | 'ended' | 'faults' | 'refused'>,
    Partial<Pick<ContainerHunt, 'checked' | 'unchecked' | 'gone' | 'restarted' | 'untried' | 'promises'>> {
  readonly seed: number
  readonly goals: readonly WorkloadGoal[]
  readonly found?: {
    readonly run: number
    /** In so many of so many runs of the schedule that is shown. */
    readonly seen: number
    readonly of: number
    readonly fromSteps: number
    /** So many runs came after it, to make it small and to see it again. */
    readonly runs: number
    /** Whether the schedule that is shown is simpler than the one that was drawn. Older results do not say. */
    readonly smaller?: boolean
  }
}

export type Verdict = 'holds' | 'violated' | 'undecided' | 'harness-fault'

/** @param hunt around the run; absent: it stands alone */
export function verdictOf(trial: Trial, hunt?: Pick<HuntedContainers, 'faults' | 'checked' | 'promises'>): Verdict {
  const { unready, promises } = trial.judgement
  if (unready !== undefined) return 'harness-fault'
  if (promises.some(({ verdict }) => verdict === 'violated')) return 'violated'
  return whyUndecided(trial, hunt) === undefined ? 'holds' : 'undecided'
}

/** Why what has broken nothing shows nothing either; undefined: it does. */
export function whyUndecided(trial: Trial, hunt?: Parameters<typeof verdictOf>[1]): string | undefined {
  const { unchecked } = trial.judgement
  const promises = [...trial.judgement.promises, ...(hunt?.promises ?? [])]
  // a place that is not reached proves nothing of a program that does nothing
  if (!promises.some(({ id, verdict }) => verdict === 'held' && !id.startsWith('unreachable: ')))
    return 'no command of the workload came to its end'
  if (!hunt) return trial.schedule.steps.length > 0 && faultsIn(trial) === 0 ? whyNoFault(trial) : unchecked
  if (Object.keys(hunt.faults).length === 0) return 'the hunt ended before any fault was in force'
  return hunt.checked === 0 ? 'no run with faults came to its last check' : undefined
}

/** Those that the verdict is about: of a hunt that holds, those of all its runs. */
export const promisesOf = ({ verdict, hunt, trial }: ContainerResult): readonly PromiseVerdict[] =>
  (verdict === 'holds' ? hunt?.promises : undefined) ?? trial.judgement.promises

/** It changes no verdict: a driver that checks for itself cannot be told from one that swallows every error. */
export const hasNoCheck = (result: ContainerResult): boolean =>
  result.verdict === 'holds' && promisesOf(result).every((promise) => promise.verdict !== 'held' || isOfDriver(promise))

function whyNoFault({ events }: Trial): string {
  const cutShort = [...cutShortIn(events).values()]
  return cutShort.length === 0 ? 'each fault was refused' : `no fault lasted for its time: ${cutShort.join('; ')}`
}

/** Writes a result as JSON, a line for each event. */
export function formatContainerResult({ trial, ...head }: ContainerResult): string {
  const { schedule, events, ...rest } = trial
  const line = (value: unknown): string => JSON.stringify(value)
  const fields = Object.entries({ ...head, schedule: writtenSchedule(schedule), ...rest }).map(
    ([name, value]) => `  ${line(name)}: ${line(value)}`,
  )
  const lines = events.map((event) => `    ${line(event)}`)
  return `{\n${[...fields, `  "events": [\n${lines.join(',\n')}\n  ]`].join(',\n')}\n}\n`
}

const again = z.object({
  seatrial: z.literal('container-result'),
  version: z.literal(1),
  compose: z.array(z.string()),
  workload: z.string(),
  profiles: z.array(z.string()).exactOptional(),
  variables: z.array(z.string()).exactOptional(),
  services: z.array(z.string()).exactOptional(),
  verdict: z.enum(['holds', 'violated', 'undecided', 'harness-fault']),
  schedule: z.unknown(),
  judgement: z.object({ promises: z.array(z.object({ id: z.string(), verdict: z.string() })) }).optional(),
  events: z.array(z.object({ command: z.string().optional() })).optional(),
})

export interface Replayable extends TriedServices, Partial<FromShell> {
  /** Those that were on trial. */
  readonly services?: readonly string[]
  readonly verdict: Verdict
  readonly schedule: FaultSchedule
  readonly earlier: EarlierRun
}

/**
 * Reads what a replay needs of a stored result.
 * @throws FaultScheduleInvalid
 */
export function replayableOf(text: string): Replayable {
  const parsed = again.safeParse(jsonOf(text, 'a result'))
  if (!parsed.success) {
    const [issue] = parsed.error.issues
    throw new FaultScheduleInvalid(`${issue?.path.join('.') ?? 'top'}: ${issue?.message ?? 'not a result'}`)
  }
  const { seatrial: _, version: __, schedule, judgement, events = [], ...rest } = parsed.data
  const ran = [...new Set(events.flatMap(({ command }) => command ?? []))]
  const broke = (judgement?.promises ?? []).filter(({ verdict }) => verdict === 'violated').map(({ id }) => id)
  return { ...rest, schedule: faultScheduleOf(schedule), earlier: { ran, broke } }
}
