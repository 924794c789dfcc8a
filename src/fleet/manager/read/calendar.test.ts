// What systemd-analyze(1) says of the same texts.

import { expect, test } from '@jest/globals'
import { nextTime, parseCalendar } from './calendar.ts'

const AFTER = Date.parse('2026-12-17T21:20:00Z')

const next = (text: string, after = AFTER): string | undefined => {
  const event = parseCalendar(text)
  const at = event && nextTime(event, after)
  return at === undefined || at === Infinity ? String(at) : new Date(at).toISOString().replace('.000Z', '')
}

test.each([
  ['daily', '2026-12-18T00:00:00'],
  ['Hourly', '2026-12-17T22:00:00'],
  ['weekly', '2026-12-21T00:00:00'],
  ['quarterly', '2027-01-01T00:00:00'],
  ['*:0/15', '2026-12-17T21:30:00'],
  ['*:*:0/7', '2026-12-17T21:20:07'],
  ['Mon..Fri 09:00', '2026-12-18T09:00:00'],
  ['Sat,Sun 12:05', '2026-12-19T12:05:00'],
  ['*-*-01 04:00:00', '2027-01-01T04:00:00'],
  ['*-02~03', '2027-02-26T00:00:00'],
  ['Mon *-05~07/1', '2027-05-31T00:00:00'],
  ['*-2-29', '2028-02-29T00:00:00'],
  ['2030-01-01', '2030-01-01T00:00:00'],
  ['00:00 Europe/Berlin', '2026-12-17T23:00:00'],
  ['2020-01-01', 'Infinity'],
  ['daily UTC', '2026-12-18T00:00:00'],
  ['weekly Europe/Berlin', '2026-12-20T23:00:00'],
  ['semi-annually', '2027-01-01T00:00:00'],
  ['@1800000000', '2027-01-15T08:00:00'],
  ['27-03-28 04:00', '2027-03-28T04:00:00'],
  ['04:00 utc', '2026-12-18T04:00:00'],
  ['04:00 CET', '2026-12-18T03:00:00'],
  ['04:00 Etc/GMT+5', '2026-12-18T09:00:00'],
  ['*-03-28,29 02:30 Europe/Berlin', '2027-03-29T00:30:00'],
])('%s comes next at %s', (text, expected) => {
  expect(next(text)).toBe(expected)
})

test.each([
  '',
  'foo',
  '25:00',
  '04',
  'Foo 4:00',
  '*-*-* 4',
  '1..x:00',
  '*:0/0',
  '00:00 Europe/Nowhere',
  '00:00 Europe/berlin',
  '*:*/5',
  '*/2:00',
  '*,5:00',
  '*:0/60',
  'Tues 04:00',
  'Mon..Wed..Fri',
  '*-*~29',
  '*-*~2/2',
  'constructor',
])('%j is no time of the calendar', (text) => {
  expect(parseCalendar(text)).toBe(undefined)
})
