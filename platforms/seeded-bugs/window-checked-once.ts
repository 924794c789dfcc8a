// Wrong on purpose: the daemon looks at its reboot window once, then waits for the lock however long that takes.

import { acquireUntilHeld } from '../../src/locksmith/daemon.ts'
import { waitForWindow } from './own-asking.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('window-checked-once', {
  *take(config) {
    yield* waitForWindow(config)
    return yield* acquireUntilHeld(config)
  },
})
