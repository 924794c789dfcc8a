// The way back from a port to the task that called it.

import type { Reply } from './host.ts'
import type { Task } from './task.ts'

interface Waker {
  wake(task: Task<unknown>, epoch: number, value: unknown): void
}

export class TaskReply implements Reply {
  readonly #kernel: Waker
  readonly #task: Task<unknown>
  readonly #epoch: number

  constructor(kernel: Waker, task: Task<unknown>, epoch: number) {
    this.#kernel = kernel
    this.#task = task
    this.#epoch = epoch
  }

  get open(): boolean {
    return this.#task.epoch === this.#epoch && this.#task.ending === undefined
  }

  answer(value: unknown): void {
    this.#kernel.wake(this.#task, this.#epoch, value)
  }

  set dropped(callback: () => void) {
    if (this.open) this.#task.dropped = callback
  }
}
