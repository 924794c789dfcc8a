// Wrong on purpose: a machine that holds the lock already finds it taken, by itself, and waits for that to change.

import { attempt } from '../../src/locksmith/lock.ts'
import { acquired, isHolder } from '../../src/locksmith/semaphore.ts'
import { asking } from './own-asking.ts'

export default asking('relock-fails', {
  ask: (group, holder) =>
    attempt(group, holder, { operation: 'acquire', holder }, (semaphore) =>
      isHolder(semaphore, holder) ? { kind: 'full', holders: semaphore.holders } : acquired(semaphore, holder),
    ),
})
