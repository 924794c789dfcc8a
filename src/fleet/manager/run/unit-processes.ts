// The processes of one unit that may be alive.

import { cancel, type Program, spawn } from '../../../runtime/operation.ts'
import type { Task } from '../../../runtime/task.ts'
import {
  type Answering,
  awaitAnswer,
  awaitExit,
  type Command,
  type Exit,
  fenceProcess,
  type ProcessId,
  signal,
  startProcess,
} from '../processes.ts'
import type { Signal } from '../signals.ts'
import type { ConditionVariable } from './condition-variable.ts'

export interface UnitProcess {
  readonly id: ProcessId
  /** Undefined while it may be alive. */
  readonly exit: Exit | undefined
  /** As far as it is followed. */
  readonly answers: Answering
}

type Known = { -readonly [Key in keyof UnitProcess]: UnitProcess[Key] }

/** A kill that did not come through is tried again. */
const KILL_AGAIN_MS = 1_000

export class UnitProcesses {
  readonly #changes: ConditionVariable
  readonly #alive = new Set<UnitProcess>()
  #latest: ProcessId | undefined

  /** @param changes notified when a process has ended */
  constructor(changes: ConditionVariable) {
    this.#changes = changes
  }

  get none(): boolean {
    return this.#alive.size === 0
  }

  /**
   * Starts a process and watches it; what is not `ok` could not be started.
   * @param answered called when it answers in another way; absent: nobody minds
   */
  *start(command: Command, answered?: () => Program<void>): Program<UnitProcess | string> {
    const started = yield* startProcess(command)
    if (started.kind !== 'ok') return started.reason
    const process: Known = { id: started.value, exit: undefined, answers: null }
    this.#alive.add(process)
    this.#latest = process.id
    const following = answered && (yield* spawn(`answers of ${process.id}`, follow(process, answered)))
    yield* spawn(`process ${process.id}`, this.#watch(process, following))
    // before it is shown as running: one that is silent would pass for one that has nothing to answer with
    if (answered) process.answers = yield* awaitAnswer(process.id)
    return process
  }

  /** Sends a signal to all that may be alive, in the order in which they were started. */
  *signal(name: Signal): Program<void> {
    for (const { id } of [...this.#alive]) yield* signal(id, name)
  }

  /** Kills all of them, and waits for their end. @param fenced their deadline has passed, and so has that of all that they started */
  *kill(fenced = false): Program<void> {
    if (fenced && this.none && this.#latest !== undefined) yield* fenceProcess(this.#latest) // it may have detached a container
    while (!this.none) {
      if (fenced) for (const { id } of [...this.#alive]) yield* fenceProcess(id)
      else yield* this.signal('KILL')
      if (!this.none) yield* this.#changes.wait(KILL_AGAIN_MS)
    }
  }

  *#watch(process: Known, following: Task<void> | undefined): Program<void> {
    process.exit = yield* awaitExit(process.id)
    process.answers = null
    if (following) yield* cancel(following)
    this.#alive.delete(process)
    yield* this.#changes.notify()
  }
}

function* follow(process: Known, answered: () => Program<void>): Program<void> {
  for (;;) {
    process.answers = yield* awaitAnswer(process.id, process.answers)
    yield* answered()
  }
}
