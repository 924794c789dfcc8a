import { expect, test } from '@jest/globals'
import type { Event } from '../../../history/event.ts'
import { V2_SOURCE, withWriteTimes } from './write-times.ts'

const write = (seq: number, at: number, revision: number): Event => ({
  id: `store/${seq}`,
  source: 'store',
  seq,
  at,
  kind: 'store.deleted',
  key: 'k',
  revision,
})
const granted = (at: number, revision: number): Event => ({
  id: 'm0.1/1',
  source: 'm0.1',
  seq: 1,
  at,
  kind: 'lock.granted',
  group: '',
  holder: 'm0',
  revision,
})

test('a write is dated no later than anybody’s word of it, or of a later one', () => {
  const events = [granted(70, 5), write(1, 60, 3), write(2, 90, 4), write(3, 95, 5), write(4, 99, 6)]
  expect(withWriteTimes(events).map(({ at }) => at)).toEqual([70, 60, 70, 70, 99])
})

test('what is told in one revision keeps its order, and what was told in time is left as it is', () => {
  const events = [write(1, 10, 2), write(2, 10, 2), granted(10, 2), write(3, 12, 3)]
  expect(withWriteTimes(events)).toEqual(events)
})

test('what somebody else’s update server was told has numbers of its own', () => {
  const stamp = { id: 'updates.1/1', source: 'updates.1', seq: 1, at: 5 }
  const told: Event = { ...stamp, kind: 'updates.told', revision: 3, catalogue: '{}', tookMs: 1 }
  expect(withWriteTimes([told, write(1, 60, 3)]).map(({ at }) => at)).toEqual([5, 60])
})

test('what a platform calls a revision in an event of its own dates nothing', () => {
  const own = { ...granted(5, 99), kind: 'config.loaded', own: true } as unknown as Event
  expect(withWriteTimes([own, write(1, 60, 3)]).map(({ at }) => at)).toEqual([5, 60])
})

test('a client that has only read a write dates it too, though no event mentions its revision', () => {
  const events = [write(1, 60, 3), write(2, 90, 4), write(3, 95, 5), granted(97, 4)]
  const seen = [
    { revision: 4, at: 80 },
    { revision: 4, at: 50 },
    { revision: 5, at: 99 },
  ]
  expect(withWriteTimes(events, seen).map(({ at }) => at)).toEqual([50, 50, 95, 97])
})

test('the revisions of one store date nothing in the other', () => {
  const events = [{ ...write(1, 60, 3), source: V2_SOURCE }, write(1, 60, 3)]
  expect(withWriteTimes(events, [{ revision: 9, at: 5 }]).map(({ at }) => at)).toEqual([60, 5])
  expect(withWriteTimes([...events, granted(5, 9)]).map(({ at }) => at)).toEqual([5, 60, 5])
})
