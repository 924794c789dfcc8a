// Wrong on purpose: the daemon looks at its reboot window only once it has the lock, and asks again when that was too early.

import { acquireUntilHeld, isOpenNow, releaseUntilSure } from '../../src/locksmith/daemon.ts'
import { sleep } from '../../src/runtime/operation.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('asks-outside-window', {
  *take(config) {
    for (;;) {
      const revision = yield* acquireUntilHeld(config)
      if (yield* isOpenNow(config)) return revision
      yield* releaseUntilSure(config)
      yield* sleep(config.backoffMaxMs)
    }
  },
})
