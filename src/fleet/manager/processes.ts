// The processes of units, as the manager starts and ends them: a port, so that the model of systemd knows no
// world. A process ends with its machine's power.

import { Call, type Outcome } from '../../runtime/operation.ts'
import type { UnitName } from '../unit.ts'
import type { Signal } from './signals.ts'

/** The name of the processes' port on a machine's host. */
export const PROCESS_PORT = 'processes'

/** Which of a unit's commands a process is: `main` is ExecStart. */
export type ProcessRole = 'condition' | 'start-pre' | 'main' | 'start-post' | 'stop' | 'stop-post'

export interface Command {
  readonly unit: UnitName
  /** Of the unit's file. */
  readonly hash: string
  readonly role: ProcessRole
  /** Of a service of Type=oneshot: what it runs is to end by itself. */
  readonly oneshot?: boolean | undefined
  /**
   * What its service waits for (Type=notify, dbus, forking): the process is to say that it has started, by an answer of this
   * name: `{ by: 'notify' }`. A program of which nothing is known does so when it answers.
   */
  readonly startsBy?: 'notify' | 'dbus' | 'fork' | undefined
  /** The program and its arguments, none of them expanded any more. */
  readonly argv: readonly string[]
  readonly environment: Readonly<Record<string, string>>
  /** It has more variables, from a file of which nothing is known: those stand in its arguments as they were written. */
  readonly hasOtherVariables?: boolean | undefined
  /** The users and groups that its machine must have, as settings: `User=shop`. */
  readonly accounts?: readonly string[] | undefined
  /** By which its unit is stopped: an app of which nothing is known ends on it. */
  readonly stopSignal?: Signal | undefined
  /** The last `ExecStop=` of a unit with `KillMode=none`: what that leaves running, nothing ends. */
  readonly isLastResort?: boolean | undefined
}

/** What the host knows a process by; never used twice on one machine's boot. */
export type ProcessId = string

export type Exit = (
  | { readonly kind: 'exited'; readonly code: number }
  | { readonly kind: 'killed'; readonly signal: string }
) & {
  /** The last thing that the program said of what went wrong, where that is known. */
  readonly says?: string | undefined
  /** In a simulation: the real program may end otherwise, since it goes by what only the real machine can tell. */
  readonly isGuess?: true
}

/**
 * Whether a process answers whoever asks: what says so, such as `port 8080`; `silent`: not yet, or not any more; null: it has
 * nothing to answer with, as far as anybody knows, or it has ended.
 */
export type Answering = { readonly by: string } | 'silent' | null

export type ProcessRequest =
  | { readonly kind: 'queue-job' }
  | { readonly kind: 'start'; readonly command: Command }
  | { readonly kind: 'wait'; readonly process: ProcessId }
  | { readonly kind: 'await-answer'; readonly process: ProcessId; readonly last: Answering | undefined }
  | { readonly kind: 'feeds-watchdog'; readonly process: ProcessId }
  | { readonly kind: 'signal'; readonly process: ProcessId; readonly signal: Signal }
  | { readonly kind: 'fence'; readonly process: ProcessId }

/**
 * Puts the start of a unit into systemd's queue of jobs. `fail`: it takes none now, and nothing has changed; such as when
 * it does not answer on its bus.
 */
export const queueJob = (): Call<Outcome<void>> =>
  new Call(PROCESS_PORT, { kind: 'queue-job' } satisfies ProcessRequest)

/** Starts a process. `fail`: there is no such program, or nothing that could run it; systemd calls that 203/EXEC. */
export const startProcess = (command: Command): Call<Outcome<ProcessId>> =>
  new Call(PROCESS_PORT, { kind: 'start', command } satisfies ProcessRequest)

/** Waits until a process has ended; at once for one that has. */
export const awaitExit = (process: ProcessId): Call<Exit> =>
  new Call(PROCESS_PORT, { kind: 'wait', process } satisfies ProcessRequest)

/** Whether a process keeps telling systemd that it is alive, as `WatchdogSec=` expects. One of which nothing is known does. */
export const feedsWatchdog = (process: ProcessId): Call<boolean> =>
  new Call(PROCESS_PORT, { kind: 'feeds-watchdog', process } satisfies ProcessRequest)

/** Sends a signal. `ok` also where the process has ended meanwhile. */
export const signal = (process: ProcessId, name: Signal): Call<Outcome<void>> =>
  new Call(PROCESS_PORT, { kind: 'signal', process, signal: name } satisfies ProcessRequest)

/**
 * Kills a process whose unit is past its deadline, and the containers of that unit, which do not end with whoever has started
 * them. Those also where the process has ended before.
 */
export const fenceProcess = (process: ProcessId): Call<Outcome<void>> =>
  new Call(PROCESS_PORT, { kind: 'fence', process } satisfies ProcessRequest)

/** Waits until a process answers in another way than it did last; at once where that is so already, or there is no `last`. */
export const awaitAnswer = (process: ProcessId, last?: Answering): Call<Answering> =>
  new Call(PROCESS_PORT, { kind: 'await-answer', process, last } satisfies ProcessRequest)
