import { expect, test } from '@jest/globals'
import type { LockFact } from '../history/event.ts'
import { acquire } from '../locksmith/lock.ts'
import { ROOT, semaphoreKey } from '../locksmith/semaphore.ts'
import { Call, type Operation, type Program, Record, record } from '../runtime/operation.ts'
import { range, txn } from '../store/contract.ts'
import { OwnLockWrites } from './own-lock-writes.ts'

const key = semaphoreKey('')

type Read = () => Iterable<Operation<unknown>>

/** What is recorded after a refusal, where each call fails. */
function toldOf(read: Read): readonly unknown[] {
  function* daemon(): Program<void> {
    yield* record<LockFact>({ kind: 'lock.busy', group: '', by: 'm0', holders: ['m1'] })
    yield* read()
  }
  const program = new OwnLockWrites('m0').in(daemon())
  const told = []
  for (let step = program.next(); step.done !== true;) {
    if (step.value instanceof Record) told.push(step.value.event)
    step = program.next(step.value instanceof Call ? { kind: 'fail', reason: 'no leader' } : 0)
  }
  return told.slice(1)
}

test.each<[string, Read]>([
  ['of the key', () => range({ key })],
  ['of all locks', () => range({ key: ROOT, rangeEnd: `${ROOT}~` })],
  ['in a transaction', () => txn({ compares: [], then: [{ kind: 'range', key }], otherwise: [] })],
  ['that tells of itself', () => acquire('', 'm0')],
])('a failed read %s is recorded once after a refusal', (_, read) =>
  expect(toldOf(read)).toEqual([{ kind: 'lock.unread', group: '', by: 'm0', reason: 'no leader' }]),
)

test('one of another key is not', () => expect(toldOf(() => range({ key: semaphoreKey('other') }))).toEqual([]))
