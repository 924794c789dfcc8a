// Makes the result of a run or a hunt on services of one's own, shows it, and keeps it.

import { type ContainerHunt, type HuntedRun } from '../../containers/trial/hunt.ts'
import type { Trial } from '../../containers/trial/conductor.ts'
import {
  type ContainerResult,
  formatContainerResult,
  type FromShell,
  type HuntedContainers,
  type TriedServices,
  type Verdict,
  verdictOf,
} from '../../containers/trial/result.ts'
import { isSimpler } from '../../containers/trial/simpler.ts'
import { containerSummary } from '../../reporting/containers/summary.ts'
import { count } from '../../reporting/time-words.ts'
import { typed } from '../results.ts'
import { colour, print } from '../terminal.ts'
import { version } from '../version.ts'
import type { ContainerDirectory } from './directory.ts'
import { wayTo } from './typed-in.ts'

export interface AboutRun extends TriedServices {
  readonly id: string
  readonly startedAt: Date
  /** The folder from which the paths count. Absent: this one. */
  readonly typedIn?: string
  readonly shell?: FromShell
  readonly seed?: number
  readonly hunt?: ContainerHunt
  readonly json: boolean
}

export async function conclude(trial: Trial, about: AboutRun, directory: ContainerDirectory): Promise<Verdict> {
  const { id, compose, workload, startedAt, typedIn = '.', shell, seed = 0, hunt, json } = about
  const result: ContainerResult = {
    ...{ seatrial: 'container-result', version: 1, id, compose, workload, trial, verdict: verdictOf(trial, hunt) },
    typedIn: wayTo(typedIn, directory.path),
    ...shell,
    ...(hunt && { hunt: toldOf(hunt, seed) }),
    environment: { seatrial: version, node: process.version, startedAt: startedAt.toISOString() },
    wallMs: Date.now() - startedAt.getTime(),
    replay: ['npx', 'seatrial', 'replay', directory.path].map(typed).join(' '),
  }
  print(json ? formatContainerResult(result).trimEnd() : containerSummary(result, { colour }).trimEnd())
  await directory.write(result, json)
  return result.verdict
}

export function toldOf(
  { runs, ended, faults, refused, checked, unchecked, goals, gone, restarted, untried, promises, found }: ContainerHunt,
  seed: number,
): HuntedContainers {
  const told = {
    seed,
    runs,
    ended,
    faults,
    refused,
    checked,
    unchecked,
    goals,
    ...(gone && { gone }),
    ...(restarted && { restarted }),
  }
  if (!found) return { ...told, untried, promises }
  const { run, seen, of, from, trial } = found
  const smaller = isSimpler(trial.schedule, from)
  return { ...told, found: { run, seen, of, fromSteps: from.steps.length, runs: found.runs, smaller } }
}

/** `run 12: 3 faults, holds` */
export const runWords = ({ run, trial, smaller }: HuntedRun): string =>
  `run ${run}${smaller ? ', making it small' : ''}: ${count(trial.schedule.steps.length, 'fault')}, ${verdictOf(trial)}`
