// Judges a run of a workload by what its commands ended with, and by what programs said of their assertions. A pure fold over
// the events, so that a stored run can be judged again.

import type { CommandEnded, CommandStarted, WorkloadEvent } from './events.ts'
import { judgeAssertions } from './judge-assertions.ts'
import { errorLine, withoutValues } from './fingerprint.ts'
import { kindOf } from './template.ts'

export interface PromiseVerdict {
  readonly id: string
  /** The promise, as one sentence. */
  readonly says: string
  /** `not-tried`: the run gave no grounds to say. */
  readonly verdict: 'held' | 'violated' | 'not-tried'
  /** On how many cases it was judged. */
  readonly cases: number
  /** When it broke, in milliseconds since the run began. */
  readonly at?: number
  /** How it broke, or why it was not tried. */
  readonly why?: string
  /** Where it broke: the same bug has the same one on every run. */
  readonly fingerprint?: string
}

/** What at least one run of a hunt should do. That one run does not is no fault. */
export interface WorkloadGoal {
  readonly id: string
  readonly says: string
  readonly met: boolean
  /** When it was met first. */
  readonly at?: number
}

export interface WorkloadJudgement {
  /** Why the run says nothing about the services: it could not be set up, or the harness failed in it. */
  readonly unready?: string
  /** Why nobody has looked at what was left in the end, though the workload has a command for that; or at what had broken before. */
  readonly unchecked?: string
  /** What programs assert comes first: it is nearer to the cause than the exit code that follows from it. */
  readonly promises: readonly PromiseVerdict[]
  readonly goals: readonly WorkloadGoal[]
}

/** @param endings the commands of which one was to end the run */
export function judge(events: readonly WorkloadEvent[], endings: readonly string[] = []): WorkloadJudgement {
  const { promises, goals } = judgeAssertions(events)
  const commands = Map.groupBy(events.filter(isOfCommand), ({ command }) => command)
  const setUp = [...commands].filter(([command]) => kindOf(command) === 'first')
  const failed = setUp.flatMap(([, of]) => of.filter(isEnded)).find(({ code }) => code !== 0)
  const others = [...commands]
    .filter(([command]) => kindOf(command) !== 'first')
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
  const unchecked = failed ? undefined : whyUnchecked(events.filter(isEnded), endings)
  return {
    ...(failed ? { unready: `${failed.command} ${howItEnded(failed)}` } : {}),
    ...(unchecked !== undefined && { unchecked }),
    promises: [
      ...promises,
      ...others.map(([command, of]) => judgeCommand(command, of.filter(isEnded))),
      ...(failed || unchecked !== undefined ? [] : endings.filter((command) => !commands.has(command))).map(notDrawn),
    ],
    goals,
  }
}

function whyUnchecked(ended: readonly CommandEnded[], endings: readonly string[]): string | undefined {
  const [wanted] = endings
  if (wanted === undefined) return undefined
  const ending = ended.find(({ command }) => endings.includes(command))
  if (ending)
    return ending.code !== undefined || isStuck(ending) ? undefined : `${ending.command} ${howItEnded(ending)}`
  const driver = ended.findLast(({ code }) => code === undefined)
  return `${wanted} was left out${driver ? `, since ${driver.command} did not come to its end` : ''}`
}

/** Goals of a whole hunt: each is met once one run has met it. */
export function goalsOf(runs: Iterable<Pick<WorkloadJudgement, 'goals'>>): readonly WorkloadGoal[] {
  const goals = new Map<string, WorkloadGoal>()
  for (const run of runs) {
    for (const goal of run.goals) if (goals.get(goal.id)?.met !== true) goals.set(goal.id, goal)
  }
  return [...goals.values()]
}

export const endsWell = (command: string) => ({ id: `exit: ${command}`, says: `${command} ends with code 0` })

/** It says no more than that a driver ends well. */
export const isOfDriver = ({ id }: PromiseVerdict): boolean =>
  ['parallel', 'serial', 'singleton'].includes(kindOf(/^exit: (.*)/.exec(id)?.[1] ?? '') ?? '')

const notDrawn = (command: string): PromiseVerdict => ({
  ...endsWell(command),
  ...{ verdict: 'not-tried', cases: 0, why: 'another command ended this run: the seed chooses which' },
})

/** Any command that ends by itself promises to end well: faults are no excuse, since it is to expect them. */
function judgeCommand(command: string, ended: readonly CommandEnded[]): PromiseVerdict {
  const judged = ended.filter((end) => end.code !== undefined || isStuck(end))
  const so = { ...endsWell(command), cases: judged.length }
  const broken = judged.find(({ code }) => code !== 0)
  if (broken) {
    const { at, code, output } = broken
    const how = code === undefined ? 'stuck' : `code ${code}`
    const error = code === undefined ? undefined : errorLine(output)
    const fingerprint = [so.id, how, ...(error === undefined ? [] : [withoutValues(error)])].join(': ')
    return { ...so, verdict: 'violated', at, why: howItEnded(broken), fingerprint }
  }
  if (judged.length > 0) return { ...so, verdict: 'held' }
  const why = ended[0] ? howItEnded(ended[0]) : 'it had not ended when the run did'
  return { ...so, verdict: 'not-tried', why }
}

/** What checks that the services have recovered had all the time that it needs, and no fault was in force. */
const isStuck = ({ command, because }: CommandEnded): boolean =>
  because === 'late' && ['eventually', 'finally'].includes(kindOf(command) ?? '')

function howItEnded({ code, because, output }: CommandEnded): string {
  const last = errorLine(output)
  const said = last === undefined ? '' : `: ${last}`
  if (code !== undefined) return `ended with code ${code}${said}`
  if (because === 'late') return `had not ended after the time that it may take, and was stopped${said}`
  return because === 'lost' ? 'was ended by what was done to its container' : 'was stopped, since its time was over'
}

const isOfCommand = (event: WorkloadEvent): event is CommandStarted | CommandEnded =>
  event.kind === 'command.started' || event.kind === 'command.ended'
const isEnded = (event: WorkloadEvent): event is CommandEnded => event.kind === 'command.ended'
