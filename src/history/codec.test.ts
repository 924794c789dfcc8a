import { describe, expect, test } from '@jest/globals'
import type { Event } from './event.ts'
import { formatHistory, HistoryInvalid, parseHistory, readLines } from './codec.ts'

const header = {
  seatrial: 'history',
  version: 1,
  world: 'sim',
  platform: 'reference',
  schedule: { any: 'thing' },
} as const
const events: readonly Event[] = [
  { id: 'conductor/1', at: 0, source: 'conductor', seq: 1, kind: 'phase', phase: 'boot' },
  { id: 'm0.1/1', at: 5, source: 'm0.1', seq: 1, kind: 'boot.started', machine: 'm0', boot: 1 },
  {
    id: 'm0.1/2',
    at: 9,
    source: 'm0.1',
    seq: 2,
    kind: 'lock.attempt',
    attempt: 7,
    group: '',
    by: 'm0',
    base: 0,
    operation: 'acquire',
    holder: 'm0',
  },
]
const text = formatHistory({ header, events })
const lines = text.trimEnd().split('\n')

describe('histories as text', () => {
  test('a history is read back as it was written', () => expect(parseHistory(text)).toEqual({ header, events }))

  test('also with a byte-order mark and CRLF; what is no text is refused, with how to get one', () => {
    expect(parseHistory(`\uFEFF${text.replaceAll('\n', '\r\n')}`)).toEqual({ header, events })
    expect(() => parseHistory(Buffer.from(text) as never)).toThrow("readFileSync(path, 'utf8')")
  })

  test('ids that are made up when they are asked for are the same, and those that cannot be are kept', () => {
    const read = (written: readonly Event[]) =>
      readLines(formatHistory({ header, events: written }).split('\n'), { derivedIds: true }).events
    expect(read(events)).toEqual(events)
    expect(Object.getOwnPropertyDescriptor(read(events)[0], 'id')?.value).toBeUndefined()
    const strange = events.map((event) => ({ ...event, id: `"${event.id}",` }))
    expect(read(strange)).toEqual(strange)
  })

  test('of a run that was killed all whole lines are read, wherever it ends', () => {
    for (let length = lines[0]!.length; length <= text.length; length++) {
      const whole = text.slice(0, length + 1).split('\n').length - 2
      const read = readLines(text.slice(0, length).split('\n'), { partial: true })
      const cutAtLine = length < text.length - 1 ? text.slice(0, length).trimEnd().split('\n').length : undefined
      expect(read).toEqual({ header, events: events.slice(0, Math.max(0, whole)), cutAtLine })
    }
  })

  test.each([
    ['nothing', '', /^line 1: not JSON/],
    ['another kind of file', '{"seatrial":"schedule"}\n', /^line 1: not the header of a seatrial history, version 1/],
    [
      'a newer version',
      text.replace('"version":1', '"version":2'),
      /^line 1: not the header of a seatrial history, version 1 \(version: /,
    ],
    ['cut between two lines', `${lines.slice(0, 3).join('\n')}\n`, /^line 3: the history is cut short/],
    ['cut within a line', text.slice(0, -20), /^line 5: not JSON/],
    ['another run behind it', text + text, /^line 6: expected nothing after the history's end/],
    ['a line left out', lines.toSpliced(2, 1).join('\n'), /^line 4: expected 3 events, found 2/],
    ['a kind that nobody knows', text.replace('boot.started', 'boot.dreamt'), /^line 3: not an event/],
    ['a field of the wrong type', text.replace('"boot":1', '"boot":"1"'), /^line 3: not an event/],
  ])('%s is refused in one line that says where', (_, damaged, message) => {
    expect(() => parseHistory(damaged)).toThrow(HistoryInvalid)
    expect(() => parseHistory(damaged)).toThrow(message)
    expect(() => readLines(damaged.split('\n'), { derivedIds: true })).toThrow(message)
  })
})
