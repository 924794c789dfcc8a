// What a shell runs in the background, and its `wait` and `kill`.

import type { Exit } from '../../../fleet/manager/processes.ts'
import { signalName } from '../engine/run-request.ts'
import { exited, guessed, type Running } from '../programs/running.ts'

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

/** Any number will do that a script does not mistake for init, or for an exit code. */
const FIRST_ID = 1_000

export class Jobs {
  readonly #running = new Set<Job>()
  /** Also those of the other subshells, by their ids. */
  readonly #all: Map<string, Job>
  #waiting: { readonly jobs: readonly Job[]; readonly answer: (exit?: Exit) => void } | undefined

  /** @param outer of the shell that this is a subshell of */
  constructor(outer?: Jobs) {
    this.#all = outer ? outer.#all : new Map()
  }

  add(): Job {
    const job: Job = {
      id: `${FIRST_ID + this.#all.size}`,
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

  /** Of other processes than jobs nothing is known. */
  kill(args: readonly string[]): Exit {
    const job = this.#all.get(args.at(-1) ?? '')
    if (!job) return guessed(0)
    if (job.exit) return exited(1)
    const signal = signalName(/^-(?:s )?(\w+) /.exec(args.join(' '))?.[1] ?? 'TERM')
    if (signal === '0') return exited(0)
    job.isKilled = true
    if (job.programs.size === 0) job.ended({ kind: 'killed', signal })
    for (const program of [...job.programs]) program.signal(signal)
    return exited(0)
  }

  /** For these, and ends as the last of them; for all where none is named, and ends well. */
  wait(ids: readonly string[], done: (exit: Exit) => void): void {
    const jobs = [...this.#running].filter(({ id }) => ids.length === 0 || ids.includes(id))
    const own = (): Exit => (ids.length === 0 ? exited(0) : (this.#all.get(ids.at(-1) as string)?.exit ?? guessed(0)))
    this.#waiting = { jobs, answer: (exit) => done(exit ?? own()) }
    this.#answer()
  }

  /** Nobody waits any more. @returns what ends that `wait`, if there was one */
  interrupt(): ((exit?: Exit) => void) | undefined {
    const waiting = this.#waiting
    this.#waiting = undefined
    return waiting?.answer
  }

  #answer(): void {
    if (this.#waiting?.jobs.every(({ exit }) => exit)) this.interrupt()?.()
  }
}
