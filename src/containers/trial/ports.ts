// What a trial of containers needs of the world around it. Tests give it a world in which seconds cost nothing.

import type { CommandRunner, ContainerHands, RunningServices } from '../contract.ts'

/** Services that were started for one run. All that was made for them goes when they are disposed of. */
export interface Subject extends AsyncDisposable, Pick<RunningServices, 'down'> {
  readonly services: readonly string[]
  readonly hands: ContainerHands
  /** The workload's commands. */
  readonly runner: CommandRunner
  /** Waits, for a while, until those that run are as ready as when the trial began. */
  recovered?(signal: AbortSignal): Promise<void>
  /** Which are not there, whether that breaks a promise or not: `seed has ended`. */
  gone?(): Promise<readonly string[]>
  /** How often its restart policy has started it, since it was last started by hand. */
  restartsOf?(service: string): Promise<number>
  /** The end of what a service printed. */
  logOf(service: string): Promise<string>
}

export type StartSubject = (signal: AbortSignal) => Promise<Subject>
