// Wrong on purpose: while the store is not to be had, the daemon asks again at once.

import { sleepJittered } from '../../src/locksmith/jitter.ts'
import { sleep } from '../../src/runtime/operation.ts'
import { asking } from './own-asking.ts'

export default asking('no-back-off', {
  *pause(waitMs, answer) {
    if (answer.kind === 'full') yield* sleepJittered(waitMs)
    else yield* sleep(1) // as long as a loop in any real program takes
  },
})
