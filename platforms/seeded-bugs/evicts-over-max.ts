// Wrong on purpose: a machine that finds more holders than `max`, which an operator has lowered, puts that right by dropping
// some of them, and takes a slot.

import { attempt, reacquired } from '../../src/locksmith/lock.ts'
import type { Semaphore } from '../../src/locksmith/semaphore.ts'
import { asking } from './own-asking.ts'

export default asking('evicts-over-max', {
  ask: (group, holder) =>
    attempt(group, holder, { operation: 'acquire', holder }, (semaphore) => reacquired(fitted(semaphore), holder)),
})

function fitted(semaphore: Semaphore): Semaphore {
  const { free, max, holders } = semaphore
  if (free >= 0) return semaphore
  const kept = holders.slice(0, Math.max(0, max - 1))
  return { free: max - kept.length, max, holders: kept }
}
