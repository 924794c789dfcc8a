// Wrong on purpose: a machine that has booted well goes on with other things first, and gives its slot back only then.

import { beforeRelease } from '../../src/locksmith/daemon.ts'
import { status } from '../../src/locksmith/lock.ts'
import { isHolder } from '../../src/locksmith/semaphore.ts'
import { sleep } from '../../src/runtime/operation.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('freed-late', {
  *afterBoot(config, { tuning }) {
    yield* beforeRelease(config)
    const found = yield* status(config.group)
    if (found.kind === 'done' && isHolder(found.semaphore, config.machine)) yield* sleep(6 * tuning.callTimeoutMs)
  },
})
