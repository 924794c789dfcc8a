import { expect, test } from '@jest/globals'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { onlyOpening } from './only-opening.ts'
import type { Step } from './schedule.ts'

const when = { at: 0 }
const ask = (machine: string): Step => ({ when, do: 'ask-reboot', machine })
const publish = (version: string): Step => ({ when, do: 'publish', version, channel: 'alpha' })
const promote = (version: string): Step => ({ when, do: 'promote', version, channel: 'beta' })
const CUT: Step = { when, do: 'power-cut', machine: 'm0', forMs: 100 }
const start = (index: number): Step => ({ when, do: 'start-unit', machine: 'm0', unit: `a@${index}.service`, file: '' })

/** The steps that stay, from each of many seeds. */
function staying(steps: readonly Step[]): readonly (readonly Step[])[] {
  const setting = { topology: cluster({ both: 3 }), tuning: QUICK_UPDATES }
  return Array.from(
    { length: 200 },
    (_, seed) => onlyOpening({ seatrial: 'schedule', version: 1, seed, ...setting, steps }).steps,
  )
}

test.each([
  ['the first units', [CUT, ...[1, 2, 3, 4, 5].map(start)], [1, 2, 3, 4].map(start)],
  [
    'the first release',
    [publish('1.1.0'), ask('m0'), publish('1.2.0'), promote('1.1.0'), promote('1.2.0'), CUT],
    [publish('1.1.0'), promote('1.1.0')],
  ],
])('of about one schedule in four nothing stays but %s', (_, steps, opening) => {
  const thinned = staying(steps).filter((each) => each !== steps)
  expect(thinned.length).toBeGreaterThan(30)
  expect(thinned.length).toBeLessThan(70)
  for (const each of thinned) expect(each).toEqual(opening)
})

test('one that is about the lock alone stays whole', () => {
  for (const steps of staying([ask('m0'), CUT])) expect(steps).toEqual([ask('m0'), CUT])
})
