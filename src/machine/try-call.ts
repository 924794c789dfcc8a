// A call that changes nothing, made by a machine itself: whether it is answered shows whether the machine's answers are lost.

import type { Outcome, Program } from '../runtime/operation.ts'
import { type Json, request } from '../runtime/wire.ts'
import { range } from '../store/contract.ts'
import { writeFile } from '../updates/engine/ports.ts'
import { type Calls, CONTROL } from './control.ts'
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
