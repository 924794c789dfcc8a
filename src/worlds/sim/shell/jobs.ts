// What a shell runs in the background, and its `wait` and `kill`.

import type { Exit } from '../../../fleet/manager/processes.ts'
import { exited, guessed, type Running } from '../programs/running.ts'
import { isUnknown } from '../programs/unknown.ts'

export interface Job {
  /** `$!` */
  readonly id: string
  /** What runs of it right now. */
  readonly programs: Set<Running>
  readonly ended: (exit: Exit) => void
  /** Undefined until it has ended. */
  exit?: Exit
  /** It ends with what runs of it. */
  isKilled?: true
}

/** `$$`. Any number will do that a script does not mistake for init, or for an exit code. */
export const SHELL_ID = 1_000

export class Jobs {
  readonly #running = new Set<Job>()
  /** Also those of the other subshells, by their ids. */
  readonly #all: Map<string, Job>
  #waiting: { readonly result: () => Exit | undefined; readonly done: (exit: Exit) => void } | undefined

  /** @param outer of the shell that this is a subshell of */
  constructor(outer?: Jobs) {
    this.#all = outer ? outer.#all : new Map()
  }

  /** By their ids. */
  get running(): readonly string[] {
    return [...this.#running].map(({ id }) => id)
  }

  add(): Job {
    const job: Job = {
      id: `${SHELL_ID + 1 + this.#all.size}`,
      programs: new Set(),
      ended: (exit) => {
        job.exit ??= exit
        this.#running.delete(job)
        this.#answer()
      },
    }
    this.#running.add(job)
    this.#all.set(job.id, job)
    return job
  }

  /** What nobody knows, as `$(jobs -p)`, stands for all that run. Of other processes than jobs nothing is known. */
  #named(ids: readonly string[]): readonly Job[] {
    return ids.flatMap((id) => this.#all.get(id) ?? (isUnknown(id) || id.startsWith('%') ? [...this.#running] : []))
  }

  kill(ids: readonly string[], signal: string): Exit {
    const jobs = this.#named(ids)
    if (jobs.length === 0) return guessed(0)
    const running = jobs.filter(({ exit }) => !exit)
    if (signal !== '0') for (const program of doomed(running, signal)) program.signal(signal)
    return exited(running.length > 0 ? 0 : 1)
  }

  /** All of the unit's processes get a signal. The caller sends it to the programs. */
  killAll(signal: string): void {
    doomed(
      [...this.#all.values()].filter(({ exit }) => !exit),
      signal,
    )
  }

  /** For those that are named, and ends as the last of them; for all, and ends well; with `-n` for the first that ends. */
  wait(args: readonly string[], done: (exit: Exit) => void): void {
    const ids = args.filter((arg) => !arg.startsWith('-'))
    const jobs =
      ids.length === 0 ? [...this.#running] : this.#named(ids).filter((job) => job.exit ?? this.#running.has(job))
    const result = (): Exit | undefined => {
      if (jobs.length === 0) return exited(0)
      if (args.includes('-n')) return jobs.find(({ exit }) => exit)?.exit
      if (jobs.some(({ exit }) => !exit)) return undefined
      return ids.length === 0 ? exited(0) : jobs.at(-1)?.exit
    }
    this.#waiting = { result, done }
    this.#answer()
  }

  /** Nobody waits any more. @returns what ends that `wait`, if there was one */
  interrupt(): ((exit: Exit) => void) | undefined {
    const waiting = this.#waiting
    this.#waiting = undefined
    return waiting?.done
  }

  #answer(): void {
    const exit = this.#waiting?.result()
    if (exit) this.interrupt()?.(exit)
  }
}

/** They run nothing more. @returns what they run now, with which they end */
function doomed(jobs: readonly Job[], signal: string): readonly Running[] {
  for (const job of jobs) job.isKilled = true
  for (const job of jobs) if (job.programs.size === 0) job.ended({ kind: 'killed', signal })
  return jobs.flatMap(({ programs }) => [...programs])
}
