// Wrong on purpose: a machine that cannot read the lock takes the cluster for one without a store, and reboots at once. A store
// that is looking for its next leader looks the same, and it does so when a member has just rebooted.

import { acquireInWindow, isOpenNow } from '../../src/locksmith/daemon.ts'
import { status } from '../../src/locksmith/lock.ts'
import { waitForWindow } from './own-asking.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('reboots-without-store', {
  *take(config) {
    yield* waitForWindow(config)
    const read = yield* status(config.group)
    return read.kind === 'unsure' && (yield* isOpenNow(config)) ? null : yield* acquireInWindow(config)
  },
})
