// A server that stood still goes on with requests that their machine gave up long ago, beside the new ones. An old steady-state that loses
// its race against a new one tries again, and would free the slot that the machine has been granted meanwhile. No client can wait for that.

import { Mailbox } from '../../runtime/mailbox.ts'
import { cancel, join, type Program, receive, spawn } from '../../runtime/operation.ts'
import type { Task } from '../../runtime/task.ts'
import { answerUnlessHeldBack } from './held-back.ts'
import { type FleetLockReply, type FleetLockRequest, parseRequest } from './protocol.ts'
import { answer as ours } from './server.ts'

export type Answering = (request: FleetLockRequest) => Program<FleetLockReply>

/**
 * One for all requests of a server. With the reference's answers a machine's pre-reboot waits until the server is done with its
 * steady-states. Those of another platform come as they do: in what order it works is on trial too.
 */
export const inItsOrder = (subject: typeof ours, answer: Answering): Answering =>
  subject === ours || subject === answerUnlessHeldBack ? steadyFirst(answer) : answer

/** A task for each steady-state that does nothing but end with it, also where that is dropped with its connection; and who asked. */
type AtWork = Map<Task<unknown>, string>

function steadyFirst(answer: Answering): Answering {
  const atWork: AtWork = new Map()
  return (request) => inTurn(request, answer, atWork)
}

function* inTurn(request: FleetLockRequest, answer: Answering, atWork: AtWork): Program<FleetLockReply> {
  const parsed = parseRequest(request)
  if (parsed.kind === 'refused') return yield* answer(request)
  const { operation, id } = parsed.asked
  for (const task of atWork.keys()) if (task.ending) atWork.delete(task)
  if (operation === 'pre-reboot') {
    for (const [task, asker] of [...atWork]) if (asker === id) yield* join(task)
    return yield* answer(request)
  }
  const mark = yield* spawn('steady-state', idle())
  atWork.set(mark, id)
  const reply = yield* answer(request)
  yield* cancel(mark)
  return reply
}

function* idle(): Program<void> {
  yield* receive(new Mailbox())
}
