// Wrong on purpose: the machine is told to take the lock, and reboots at once without it.

import { waitForWindow } from './own-asking.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('uncoordinated', {
  *take(config) {
    yield* waitForWindow(config)
    return null
  },
})
