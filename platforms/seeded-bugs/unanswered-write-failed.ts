// Wrong on purpose: a write of the boot flags that is not answered is taken for one that was not made.

import type { Platform } from '../../src/machine/platform.ts'
import { engineConfig, reference } from '../../src/machine/reference.ts'
import { type Call, fail, type Outcome, type Program } from '../../src/runtime/operation.ts'
import { updateEngine } from '../../src/updates/engine/engine.ts'
import { DISK_PORT, type DiskRequest } from '../../src/updates/engine/ports.ts'
import { withCalls } from './engine-calls.ts'

const platform: Platform = {
  ...reference,
  name: 'unanswered-write-failed',
  updateEngine: (context, handle) =>
    withCalls(updateEngine(engineConfig(context), handle), (call) => {
      if (call.port !== DISK_PORT) return undefined
      const request = call.request as DiskRequest // the disk is asked nothing else
      return request.kind === 'write-file' && request.file === 'slots' ? madeOrNot(call) : undefined
    }),
}

export default platform

function* madeOrNot(call: Call<unknown>): Program<Outcome<void>> {
  const written = (yield* call) as Outcome<void> // what a disk answers to a write
  return written.kind === 'unknown' ? fail(written.reason) : written
}
