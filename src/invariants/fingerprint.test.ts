import { expect, test } from '@jest/globals'
import type { Event } from '../history/event.ts'
import { causeOf } from './fingerprint.ts'
import type { Judgement } from './verdict.ts'

const crash = (id: string, stack: string): Event => ({
  ...{ id, at: 0, source: 'm0.1', seq: 1 },
  ...{ kind: 'program.crashed', program: 'engine', stack },
})
const events: readonly Event[] = [
  { id: 'm0.1/4', at: 0, source: 'm0.1', seq: 4, kind: 'boot.good', machine: 'm0', boot: 1 },
  { id: 'm1.7/9', at: 5, source: 'm1.7', seq: 9, kind: 'boot.good', machine: 'm1', boot: 7 },
  crash('one', 'TypeError: no m0\n    at Object.take (file:///a.ts:3:5)\n    at run (b.ts:1:1)'),
  crash('same', 'TypeError: no m1\n    at Object.take (file:///a.ts:9:9)\n    at other (b.ts:2:2)'),
  crash('other', 'TypeError: no m0\n    at Object.give (file:///a.ts:3:5)'),
]

/** Broken by these events. */
const judgement = (broken: Readonly<Record<string, readonly string[]>>): Judgement => ({
  ...{ verdict: 'violated', assumptions: [], goals: [] },
  invariants: Object.entries(broken).map(([id, named]) => ({
    ...{ id, promise: '', nature: id === 'fleet-settles' ? 'liveness' : 'safety' },
    verdict: { kind: 'violated', violation: { says: id, at: 0, events: named } },
  })),
})
const printOf = (broken: Readonly<Record<string, readonly string[]>>, wanted?: string) =>
  causeOf(judgement(broken), events, wanted)?.fingerprint

test('is the cause, whatever came of it, and on however many machines', () => {
  const drains = 'locks-drain: boot.good'
  expect(printOf({ 'locks-drain': ['m0.1/4'] })).toBe(drains)
  expect(printOf({ 'never-all-rebooting': [], 'etcd-quorum': [], 'locks-drain': ['m1.7/9', 'm0.1/4'] })).toBe(drains)
  expect(printOf({ 'reboot-limit': ['m0.1/4'] })).toBe('reboot-limit: boot.good')
  expect(printOf({ 'off-means-off': [], 'locks-drain': ['m0.1/4'] }, 'locks-drain')).toBe(drains)
  expect(printOf({})).toBeUndefined()
})

test('what never comes about is one bug, since whatever event, and whoever waits for it', () => {
  expect(printOf({ 'fleet-settles': ['m0.1/4'] })).toBe('fleet-settles')
  expect(printOf({ 'machines-come-up': ['m0.1/4'], 'updates-arrive': [], 'fleet-settles': ['one'] })).toBe(
    'fleet-settles',
  )
})

test('crashes are told apart by where they were', () => {
  expect(printOf({ 'no-crash': ['one'] })).toBe('no-crash: engine TypeError Object.take')
  expect(printOf({ 'no-crash': ['same'] })).toBe(printOf({ 'no-crash': ['one'] }))
  expect(printOf({ 'no-crash': ['other'] })).not.toBe(printOf({ 'no-crash': ['one'] }))
})
