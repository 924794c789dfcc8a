// A call that changes nothing, made by a machine itself: whether it is answered shows whether the machine's answers are lost,
// or its watches slow.

import { Mailbox } from '../runtime/mailbox.ts'
import { now, type Outcome, type Program, receive } from '../runtime/operation.ts'
import { type Json, request } from '../runtime/wire.ts'
import { cancelWatch, range, requestProgress, watch, type WatchMessage } from '../store/contract.ts'
import { writeFile } from '../updates/engine/ports.ts'
import { type Calls, CONTROL, type TimedWatch } from './control.ts'
import { neverWritten, PROBE } from './store-room.ts'

/** `ok`, or an object that has an `error`: why the call was not answered. */
export function* tryCall(machine: string, calls: Calls, withinMs: number): Program<Json> {
  const outcome = yield* tried(machine, calls, withinMs)
  return outcome.kind === 'ok' ? 'ok' : { error: outcome.reason }
}

function* tried(machine: string, calls: Calls, withinMs: number): Program<Outcome<unknown>> {
  switch (calls) {
    case 'writes':
      return yield* neverWritten({ withinMs })
    case 'reads':
      return yield* range({ key: PROBE, serializable: true }, { withinMs })
    case 'requests':
      return yield* request(machine, CONTROL, 'ping', withinMs)
    case 'disk':
      return yield* writeFile('probe', '')
  }
}

/** Whether a new watch says in time how far it has come, and how long calls take meanwhile; or an object that has an `error`. */
export function* timeWatch(withinMs: number): Program<Json> {
  const mailbox = new Mailbox<WatchMessage>()
  const askedAt = yield* now()
  const made = yield* watch({ key: PROBE, mailbox })
  if (made.kind !== 'ok') return { error: made.reason }
  const madeAt = yield* now()
  yield* requestProgress(made.value)
  // a member that is being defragmented makes a watch, and then answers neither that nor a read
  const read = yield* range({ key: PROBE, serializable: true })
  const callMs = Math.ceil(Math.max(madeAt - askedAt, (yield* now()) - madeAt))
  const heard = yield* receive(mailbox, Math.max(0, madeAt + withinMs - (yield* now())))
  const isInTime = (yield* now()) - madeAt <= withinMs // the machine may have stood still
  yield* cancelWatch(made.value)
  if (read.kind !== 'ok') return { error: read.reason }
  if (heard.kind === 'message' && heard.message.kind !== 'progress') return { error: `it is ${heard.message.kind}` }
  return { answers: heard.kind === 'message' && isInTime, callMs } satisfies TimedWatch
}
