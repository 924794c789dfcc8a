import { expect, test } from '@jest/globals'
import type { Event, Phase } from '../history/event.ts'
import { Recorder } from '../history/recorder.ts'
import { awaitEvent } from './await-event.ts'

function waiting() {
  const recorder = new Recorder(() => 0)
  const source = recorder.source('test')
  const wait = awaitEvent(recorder)
  const answered: string[] = []
  const shown = new Map<string, number>()
  const await_ = (
    name: string,
    until: (event: Event) => boolean,
    of?: Event['kind'],
    then = () => {},
    about?: string,
  ) => {
    const reply = {
      open: true,
      answer: () => {
        reply.open = false
        answered.push(name)
        then()
      },
    }
    const counted = (event: Event): boolean => {
      shown.set(name, (shown.get(name) ?? 0) + 1)
      return until(event)
    }
    wait({ kind: 'await', until: counted, of, about }, reply)
    return reply
  }
  const phase = (name: Phase) => source.record({ kind: 'phase', phase: name })
  const quiet = () => source.record({ kind: 'quiet' })
  const on = (machine: string) => source.record({ kind: 'machine.on', machine })
  return { await: await_, on, phase, quiet, answered, shown }
}

const always = () => true

test('whoever waits for a kind of event is shown no other', () => {
  const t = waiting()
  for (let each = 0; each < 1_000; each++)
    t.await('heal', (event) => event.kind === 'phase' && event.phase === 'heal', 'phase')
  for (let each = 0; each < 1_000; each++) t.quiet()
  expect(t.shown.get('heal')).toBeUndefined()
  t.phase('storm')
  expect(t.answered).toHaveLength(0)
  t.phase('heal')
  t.phase('heal')
  expect([t.answered.length, t.shown.get('heal')]).toEqual([1_000, 2_000])
})

test('whoever waits for one machine is shown the events of no other, and keeps their turn', () => {
  const t = waiting()
  for (const [name, about] of [['a', 'm1'], ['b'], ['c', 'm2'], ['d', 'm1']] as const)
    t.await(name, always, 'machine.on', undefined, about)
  t.on('m1')
  expect(t.answered).toEqual(['a', 'b', 'd'])
  expect(t.shown.get('c')).toBeUndefined()
  t.on('m2')
  expect(t.answered.at(-1)).toBe('c')
})

test('they are answered in the order in which they began to wait, for whatever kind', () => {
  const t = waiting()
  for (const [name, of] of [['a', 'quiet'], ['b'], ['c', 'quiet'], ['d', 'phase'], ['e']] as const)
    t.await(name, always, of)
  t.quiet()
  expect(t.answered).toEqual(['a', 'b', 'c', 'e'])
})

test('who begins to wait while an event is told hears of the next one first; who waits no more, of none', () => {
  const t = waiting()
  t.await('first', always, 'quiet', () => t.await('later', always, 'quiet'))
  t.await('gone', always).open = false
  t.quiet()
  expect(t.answered).toEqual(['first', 'gone']) // that answer reaches nobody
  expect(t.shown.get('gone')).toBeUndefined()
  t.quiet()
  expect(t.answered.at(-1)).toBe('later')
})
