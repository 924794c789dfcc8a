import { expect, test } from '@jest/globals'
import { sharesOf } from './begin.ts'
import { addressOf } from './queue.ts'

test.each([
  ['redis://10.0.0.5', 'redis://10.0.0.5:6379', { host: '10.0.0.5', port: 6379 }],
  [' redis://[::1]:7000/2\n', 'redis://[::1]:7000/2', { host: '::1', port: 7000, db: 2 }],
  [
    'rediss://me:p%40ss@queue.example:6380',
    'rediss://queue.example:6380',
    { host: 'queue.example', port: 6380, username: 'me', password: 'p@ss', tls: {} },
  ],
])('%s is an address, and shown as %s', (typed, shown, options) => {
  expect(addressOf(typed)).toEqual({ shown, options, toJoin: expect.any(String) })
})

test.each(['redis://queue:6379', 'redis://:secret@queue/2', 'rediss://me%40home:secret@queue:6380'])(
  'whoever joins %s needs nothing but the password',
  (typed) => {
    const { toJoin, options } = addressOf(typed, 'secret')
    expect(toJoin).not.toContain('secret')
    expect(addressOf(toJoin, 'secret').options).toEqual(options)
  },
)

test('a password may come from elsewhere', () => {
  expect(addressOf('redis://queue', 'secret').options.password).toBe('secret')
  expect(addressOf('redis://:own@queue', 'secret').options.password).toBe('own')
  expect(addressOf('redis://queue', '').options).not.toHaveProperty('password')
})

test.each([
  'queue:6379',
  'http://:secret@queue',
  'redis://:secret@',
  'redis://:se/cret@queue',
  'redis://:secret%@queue',
])('%s is refused, and no password is shown', (typed) => {
  expect(() => addressOf(typed)).toThrow(/^--queue: (?!.*cret)/)
})

test('the more there is to do, the more shares there are and the larger they are, up to ten thousand', () => {
  expect([1, 64, 192, 1_000_000, 135_000_000, 2 ** 31 - 1].map(sharesOf)).toEqual([1, 1, 3, 249, 9_998, 9_999])
})
