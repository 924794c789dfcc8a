// Wrong on purpose: a machine that has booted gives back whichever slot comes first, its own or not.

import { beforeRelease } from '../../src/locksmith/daemon.ts'
import { attempt, status } from '../../src/locksmith/lock.ts'
import { released } from '../../src/locksmith/semaphore.ts'
import type { MachineContext } from '../../src/machine/platform.ts'
import { type Program, sleep } from '../../src/runtime/operation.ts'
import { daemonWith } from './own-daemon.ts'

export default daemonWith('unlock-by-stranger', {
  *afterBoot(config, context) {
    yield* beforeRelease(config)
    yield* releaseFirst(context)
  },
})

function* releaseFirst({ spec, tuning }: MachineContext): Program<void> {
  for (;;) {
    const read = yield* status(spec.group)
    if (read.kind === 'done') {
      const holder = read.semaphore.holders[0]
      if (holder === undefined) return
      const given = yield* attempt(spec.group, spec.id, { operation: 'release', holder }, (semaphore) =>
        released(semaphore, holder),
      )
      if (given.kind === 'done') return
    }
    yield* sleep(tuning.lockBackoffMs)
  }
}
