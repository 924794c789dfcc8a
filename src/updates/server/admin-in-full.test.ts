import { describe, expect, test } from '@jest/globals'
import { unknown } from '../../runtime/operation.ts'
import type { Json } from '../../runtime/wire.ts'
import { release } from '../rollout/decision-fixture.ts'
import { UpdateBench } from './fixture.ts'

const published = (version: string, more: object = {}): Json =>
  ({ channel: 'alpha', ...release(version), ...more }) as Json

/** 2.0.0 and then 3.0.0 were published to alpha. */
function offering() {
  const bench = new UpdateBench()
  for (const version of ['2.0.0', '3.0.0']) bench.admin('publish', published(version))
  const told = (path: string, body: Json): Json => {
    const answer = bench.admin(path, body)
    return answer.inFull ?? answer.body
  }
  return { bench, told }
}

describe('who sets a blacklist', () => {
  test('is told where the release is barred now, and where no longer', () => {
    const { told } = offering()
    const bar = (...channels: string[]) => told('blacklist', { version: '2.0.0', channels })
    expect(bar('alpha')).toBe('2.0.0 is blacklisted for alpha.')
    expect(bar('stable', 'beta')).toBe('2.0.0 is blacklisted for beta and stable, and no longer for alpha.')
    expect(bar('beta', 'stable')).toBe('It was so already.')
    expect(bar()).toBe('2.0.0 is no longer blacklisted for beta and stable, nor for any other channel.')
  })

  test('is told what was lifted also where the answer of the store was lost', () => {
    const { bench, told } = offering()
    told('blacklist', { version: '2.0.0', channels: ['alpha'] })
    bench.store.after = (request) => (request.kind === 'txn' ? unknown('time-out') : undefined)
    expect(told('blacklist', { version: '2.0.0', channels: ['beta'] })).toContain('no longer for alpha')
  })

  test('is told of fields that mean nothing', () =>
    expect(offering().told('blacklist', { version: '2.0.0', channels: ['beta'], notes: 'x' })).toBe(
      '2.0.0 is blacklisted for beta. Fields without effect: notes.',
    ))
})

describe('a floor that a channel never had', () => {
  const floor = { version: '2.0.0', reason: 'new keys' }

  test('is told to whoever marks it, each time', () => {
    const { told } = offering()
    told('promote', { version: '3.0.0', channel: 'beta' })
    const nobody = 'It binds nobody on beta and stable, where it has not stood; beta is past it already.'
    expect(told('floor', floor)).toBe(`2.0.0 is a floor. ${nobody}`)
    expect(told('floor', floor)).toBe(`It was so already. ${nobody}`)
  })

  test('is told to whoever takes the channel past it', () => {
    const { told } = offering()
    told('promote', { version: '3.0.0', channel: 'beta' })
    told('floor', floor)
    expect(told('promote', { version: '3.0.0', channel: 'stable' })).toBe(
      '3.0.0 is on stable. The floor 2.0.0 binds nobody on stable, where it has not stood.',
    )
    told('channel', { name: 'lab' })
    expect(told('publish', published('4.0.0', { channel: 'lab' }))).toContain('2.0.0 binds nobody on lab')
    told('withdraw', { version: '2.0.0' })
    expect(told('promote', { version: '3.0.0', channel: 'lab' })).toBe('3.0.0 is on lab.')
  })

  test('is no news where each had it', () => {
    const { told } = offering()
    for (const channel of ['beta', 'stable']) told('promote', { version: '2.0.0', channel })
    expect(told('floor', floor)).toBe('2.0.0 is a floor.')
    expect(told('promote', { version: '3.0.0', channel: 'beta' })).toBe('3.0.0 is on beta.')
  })
})

test('who publishes an earlier release again is told that the channel stays where it is', () => {
  const { bench, told } = offering()
  expect(told('publish', published('2.0.0'))).toBe('2.0.0 was published before; alpha stays at 3.0.0.')
  expect(told('publish', published('2.0.0', { url: 'http://a/' }))).toBe(
    '2.0.0 was published before, and is amended; alpha stays at 3.0.0.',
  )
  expect(told('publish', published('3.0.0'))).toBe('It was so already.')
  expect(bench.ask('m0')).toBe('3.0.0 of alpha')
  told('blacklist', { version: '2.0.0', channels: ['alpha'] })
  told('withdraw', { version: '3.0.0' })
  expect(told('publish', published('2.0.0'))).toBe('2.0.0 was published before; alpha stays without a release.')
})

test('what histories hold of an answer stays as it is', () => {
  const { bench } = offering()
  expect(bench.admin('publish', published('2.0.0')).body).toBe('It was so already.')
  expect(bench.admin('blacklist', { version: '2.0.0', channels: ['beta'] }).body).toBe('2.0.0 is blacklisted.')
  expect(bench.admin('floor', { version: '2.0.0', reason: 'new keys' }).body).toBe('2.0.0 is a floor.')
})
