import { expect, test } from '@jest/globals'
import { QUICK } from '../../machine/tuning.ts'
import { cluster } from '../../schedule/arbitrary.ts'
import type { Schedule } from '../../schedule/schedule.ts'
import { drawn } from '../draws.ts'
import { isSimpler, simplestFirst } from './order.ts'

const asking = (at: number, both: number, seed = 0): Schedule => ({
  ...{ seatrial: 'schedule', version: 1, seed, topology: cluster({ both }), tuning: QUICK },
  steps: [{ when: { at }, do: 'ask-reboot', machine: 'm0' }],
})

test('each schedule comes once, and after all that are simpler', () => {
  const alike = [2_000, 0, 30, 10_000].flatMap((at) => [asking(at, 3), asking(at, 1, 2), asking(at, 1)])
  const all = [...drawn({}, 1).take(40), ...alike]
  expect([...simplestFirst(all)]).toEqual(all.toSorted((one, other) => (isSimpler(one, other) ? -1 : 1)))
})

test('the steps of larger clusters are not looked into while one on a smaller cluster will do', () => {
  const unread = (both: number): Schedule => ({ ...asking(0, both), steps: [null as never] })
  const [first] = simplestFirst([unread(3), asking(1_000, 1), unread(3), asking(0, 1)])
  expect(first).toEqual(asking(0, 1))
})
