// Wrong on purpose: a machine that finds itself a holder writes nothing, and reboots. A release that it has given up on can still be made.

import { attempt } from '../../src/locksmith/lock.ts'
import { acquired } from '../../src/locksmith/semaphore.ts'
import { asking } from './own-asking.ts'

export default asking('held-slot-trusted', {
  ask: (group, holder) =>
    attempt(group, holder, { operation: 'acquire', holder }, (semaphore) => acquired(semaphore, holder)),
})
