// Wrong on purpose: a daemon that finds itself among the holders when it starts takes that for leave to reboot, which it was: for
// the reboot that has just been.

import { beforeRelease } from '../../src/locksmith/daemon.ts'
import { status } from '../../src/locksmith/lock.ts'
import { isHolder } from '../../src/locksmith/semaphore.ts'
import { reboot } from '../../src/machine/reboot.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('approval-reread', {
  *afterBoot(config, context) {
    const found = yield* status(config.group)
    if (found.kind === 'done' && isHolder(found.semaphore, config.machine)) yield* reboot(context, found.revision)
    yield* beforeRelease(config)
  },
})
