// The lock of the reference but for one thing: when it is full. For bugs in that.

import { attempt, type Intent } from '../../src/locksmith/lock.ts'
import { isHolder, joined, type Semaphore } from '../../src/locksmith/semaphore.ts'
import type { Platform } from '../../src/machine/platform.ts'
import { asking } from './own-asking.ts'

type IsFull = (semaphore: Semaphore) => boolean

export const fullWhere = (name: string, isFull: IsFull): Platform =>
  asking(name, {
    ask: (group, holder) =>
      attempt(group, holder, { operation: 'acquire', holder }, (semaphore) => intended(isFull, semaphore, holder)),
  })

function intended(isFull: IsFull, semaphore: Semaphore, machine: string): Intent {
  if (isHolder(semaphore, machine)) return { kind: 'again' }
  return isFull(semaphore)
    ? { kind: 'full', holders: semaphore.holders }
    : { kind: 'changed', semaphore: joined(semaphore, [machine], semaphore.max) }
}
