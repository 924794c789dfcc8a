// A server that stood still goes on with requests that their machine gave up long ago, beside the new ones. An old steady-state that loses
// its race against a new one tries again, and would free the slot that the machine has been granted meanwhile. No client can wait for that.

import { join, type Program, spawn } from '../../runtime/operation.ts'
import type { Task } from '../../runtime/task.ts'
import { type FleetLockReply, type FleetLockRequest, parseRequest } from './protocol.ts'

export type Answering = (request: FleetLockRequest) => Program<FleetLockReply>

/** The same answers, but a machine's pre-reboot waits until the server is done with its steady-states. One for all requests of a server. */
export function steadyFirst(answer: Answering): Answering {
  const atWork = new Map<Task<FleetLockReply>, string>()
  return function* (request) {
    const parsed = parseRequest(request)
    if (parsed.kind === 'refused') return yield* answer(request)
    const { operation, id } = parsed.asked
    if (operation === 'pre-reboot') {
      for (const [task, asker] of [...atWork]) if (asker === id) yield* join(task)
      return yield* answer(request)
    }
    const task = yield* spawn('steady-state', answer(request))
    atWork.set(task, id)
    const ending = yield* join(task)
    atWork.delete(task)
    if (ending.kind === 'returned') return ending.value
    throw ending.kind === 'threw' ? ending.error : new Error('a steady-state was dropped')
  }
}
