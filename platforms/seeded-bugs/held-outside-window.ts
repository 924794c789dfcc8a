// Wrong on purpose: the daemon takes the lock first and waits for its window then, and everybody else waits with it.

import { acquireInWindow, acquireUntilHeld, isOpenNow, untilOpen } from '../../src/locksmith/daemon.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('held-outside-window', {
  *take(config) {
    if (!(yield* isOpenNow(config))) yield* acquireUntilHeld(config)
    yield* untilOpen(config)
    return yield* acquireInWindow(config)
  },
})
