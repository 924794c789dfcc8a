import { describe, expect, test } from '@jest/globals'
import { FAILURES } from '../../../store/contract.ts'
import { AuthToken } from './access.ts'
import { CallFailed } from './outcome.ts'
import { judge } from './outcome.ts'

/** A token, and how often it was asked for. */
function counted(answers: readonly (string | Error | undefined)[]) {
  let asked = 0
  const token = new AuthToken(async () => {
    const answer = answers[asked++]
    if (answer instanceof Error) throw answer
    return answer
  })
  return { token, asked: () => asked }
}

describe('the token of a user', () => {
  test('is asked for once, however many need it', async () => {
    const { token, asked } = counted(['one', 'two'])
    expect(await Promise.all([token.current(), token.current()])).toEqual(['one', 'one'])
    expect(await token.current()).toBe('one')
    expect(asked()).toBe(1)
  })

  test('is renewed once, however many were refused with it', async () => {
    const { token, asked } = counted(['one', 'two', 'three'])
    await token.current()
    await Promise.all([token.refused('one'), token.refused('one')])
    expect(await token.current()).toBe('two')
    await token.refused('one') // a call that took longer than the others
    expect(await token.current()).toBe('two')
    expect(asked()).toBe(2)
  })

  test('that could not be had is asked for again', async () => {
    const { token } = counted([new Error('no'), 'two'])
    await expect(token.current()).rejects.toThrow('no')
    expect(await token.current()).toBe('two')
  })

  test('is none where etcd wants none, until it wants one', async () => {
    const { token } = counted([undefined, 'two'])
    expect(await token.current()).toBeUndefined()
    await token.refused(undefined)
    expect(await token.current()).toBe('two')
  })
})

describe('what etcd refuses did not happen', () => {
  test.each([
    [7, 'etcdserver: permission denied', FAILURES.forbidden, 'fine'],
    [3, 'etcdserver: authentication failed, invalid user ID or password', FAILURES.unauthenticated, 'fine'],
    [3, 'etcdserver: user name is empty', FAILURES.unauthenticated, 'turn away and drop the channel'],
    [16, 'etcdserver: invalid auth token', FAILURES.unauthenticated, 'turn away and drop the channel'],
    [3, 'etcdserver: revision of auth store is old', FAILURES.unauthenticated, 'turn away and drop the channel'],
    [3, 'etcdserver: request is too large', FAILURES.tooLarge, 'fine'],
    [13, 'Request message serialization failure: 0.5 is no exact integer', FAILURES.invalid, 'fine'],
    [8, 'grpc: received message larger than max (2097172 vs. 2097152)', FAILURES.tooLarge, 'fine'],
    [3, 'etcdserver: too many operations in txn request', FAILURES.invalid, 'fine'],
    [2, 'etcdserver: too many requests', FAILURES.overloaded, 'turn away'],
  ])('%i %s', (code, details, reason, member) => {
    const judgement = judge(new CallFailed(code, details), 'txn')
    expect(judgement).toEqual({ outcome: { kind: 'fail', reason }, member })
  })
})

test('a write that the quota forbids may have happened, and its connection is sound', () => {
  const details = 'etcdserver: mvcc: database space exceeded'
  const judgement = judge(new CallFailed(8, details), 'put')
  expect(judgement).toEqual({ outcome: { kind: 'unknown', reason: details }, member: 'turn away' })
})

test.each([
  [4, 'Deadline exceeded after 0.250s'],
  [1, 'Call cancelled'], // the member's clock was first
])('a write whose time is up may have happened: %i %s', (code, details) => {
  expect(judge(new CallFailed(code, details), 'put').outcome).toEqual({ kind: 'unknown', reason: 'no answer in time' })
})

test.each([
  ['when its time is up, has got no answer in time', true, 'no answer in time'],
  ['before that, is told so', false, 'etcdserver: request timed out'],
])('a write that its member gives up %s', (_, isOverdue, reason) => {
  const { outcome } = judge(new CallFailed(14, 'etcdserver: request timed out'), 'put', isOverdue)
  expect(outcome).toEqual({ kind: 'unknown', reason })
})
