import { expect, test } from '@jest/globals'
import { calendarWords } from './calendar-words.ts'
import { formats } from './formats/index.ts'
import { violatedSample } from './sample-result.ts'

const window = { start: 'Sun 8:00', length: '1h' }

function resultWith(startsAt: string | undefined, ...hours: readonly object[]) {
  const result = violatedSample()
  const machines = result.schedule.topology.machines.map((machine, index) => ({ ...machine, ...hours[index] }))
  return { ...result, schedule: { ...result.schedule, startsAt, topology: { machines } } }
}

test('every report says on which day the run begins, by the clocks that windows go by', () => {
  const result = resultWith('2026-03-08T07:29:00Z', { window, timeZone: 'Europe/Berlin' }, { window })
  const words = 'The run begins at 08:29 Europe/Berlin on Sun 8 Mar, which is 07:29 UTC on Sun 8 Mar.'
  for (const format of formats.filter(({ id }) => id !== 'json')) {
    expect(format.render(result, { colour: false })).toContain(words)
  }
})

test('and nothing where the day does not matter', () => {
  expect(calendarWords(resultWith('2026-03-08T07:29:00Z'))).toEqual([])
  expect(calendarWords(resultWith(undefined, { window }))).toEqual([])
})

test.each([
  [10_020, 'Its steps count from 10 s later.'],
  [
    14_000,
    'Its steps count from 14 s later: the machines came up 4 s too late, and a step may have missed its window.',
  ],
])('a storm that is due after 10 s and begins after %d ms', (at, words) => {
  const result = resultWith('2026-03-08T07:29:00Z', { window })
  const events = [{ id: 'conductor/2', at, source: 'conductor', seq: 2, kind: 'phase', phase: 'storm' } as const]
  expect(calendarWords({ ...result, events, schedule: { ...result.schedule, stormAt: 10_000 } })).toEqual([
    `The run begins at 07:29 UTC on Sun 8 Mar. ${words}`,
  ])
})
