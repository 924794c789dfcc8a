// Group commit, as in databases: requests that arrive while a batch is being committed wait, and are the next batch. One of
// the waiting requests is the leader. It commits the batch for all, and then makes the first that still waits the new leader. A
// leader can be cancelled half-way, when its client hangs up; another request takes over once no batch has ended for a while.

import { Mailbox } from '../../runtime/mailbox.ts'
import { now, type Program, receive, send } from '../../runtime/operation.ts'

/** A leader that has ended no batch for so long is taken for cancelled, in ms. If it was only slow, two commit the same requests. */
const PATIENCE_MS = 2_000

type Message<Answer> = { readonly kind: 'answer'; readonly answer: Answer } | { readonly kind: 'lead' }

interface PendingRequest<Request, Answer> {
  readonly request: Request
  readonly mailbox: Mailbox<Message<Answer>>
}

export interface GroupCommitOptions<Request, Answer> {
  /** Commits a batch, and returns the answers in the order of the requests. It may be cancelled, or slow, and called again with them. */
  readonly answerAll: (requests: readonly Request[]) => Program<readonly Answer[]>
  /** Two requests with the same key are never in one batch. */
  readonly keyOf: (request: Request) => string
  /** Requests with a smaller one come first in their batch. */
  readonly priorityOf: (request: Request) => number
  readonly maxBatch: number
}

export class GroupCommit<Request, Answer> {
  readonly #options: GroupCommitOptions<Request, Answer>
  #waiting: PendingRequest<Request, Answer>[] = []
  #hasLeader = false
  /** When the last batch began. */
  #batchBegunAt = -Infinity
  /** How many batches have ended. */
  #batches = 0

  constructor(options: GroupCommitOptions<Request, Answer>) {
    this.#options = options
  }

  *submit(request: Request): Program<Answer> {
    const pending: PendingRequest<Request, Answer> = { request, mailbox: new Mailbox() }
    this.#waiting.push(pending)
    if (!this.#hasLeader || (yield* now()) - this.#batchBegunAt > PATIENCE_MS) yield* this.#lead()
    for (;;) {
      const batches = this.#batches
      const received = yield* receive(pending.mailbox, PATIENCE_MS)
      if (received.kind === 'message' && received.message.kind === 'answer') return received.message.answer
      if (received.kind === 'message' || this.#batches === batches) yield* this.#lead()
    }
  }

  /** Commits one batch, and makes the first request that still waits the leader. */
  *#lead(): Program<void> {
    this.#hasLeader = true
    this.#batchBegunAt = yield* now()
    const batch = this.#next()
    const answers = yield* this.#options.answerAll(batch.map(({ request }) => request))
    this.#batches++
    this.#waiting = this.#waiting.filter((pending) => !batch.includes(pending))
    const [successor] = this.#waiting
    this.#hasLeader = successor !== undefined
    if (successor) yield* send(successor.mailbox, { kind: 'lead' })
    for (const [index, { mailbox }] of batch.entries()) {
      yield* send(mailbox, { kind: 'answer', answer: answers[index] as Answer }) // one for each request
    }
  }

  #next(): readonly PendingRequest<Request, Answer>[] {
    const { keyOf, priorityOf, maxBatch } = this.#options
    const names = new Set<string>()
    const batch: PendingRequest<Request, Answer>[] = []
    for (const pending of this.#waiting) {
      if (batch.length === maxBatch) break
      const name = keyOf(pending.request)
      if (!names.has(name)) batch.push(pending)
      names.add(name)
    }
    return batch.sort((a, b) => priorityOf(a.request) - priorityOf(b.request))
  }
}
