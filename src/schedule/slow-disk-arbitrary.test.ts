import assert from 'node:assert/strict'
import { expect, test } from '@jest/globals'
import { QUICK, QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from './arbitrary.ts'
import { notApplicable } from './kinds.ts'
import type { Schedule } from './schedule.ts'
import { onSlowDisk } from './slow-disk-arbitrary.ts'

const plain: Schedule = {
  ...({ seatrial: 'schedule', version: 1, seed: 1 } as const),
  ...{ topology: cluster({ both: 3 }), tuning: QUICK, steps: [] },
}
const topology = { machines: plain.topology.machines.map((spec) => ({ ...spec, channel: 'alpha' })) }
const stories = Array.from({ length: 100 }, (_, chance) =>
  onSlowDisk({ ...plain, topology, tuning: QUICK_UPDATES }, chance),
)

test('each order comes while the machine waits for a write, which is answered in time', () => {
  for (const [slow, ...orders] of stories) {
    assert(slow?.do === 'lose-answer' && slow.calls === 'disk')
    expect(notApplicable(slow, topology)).toBeUndefined()
    expect(slow.heldMs).toBeLessThan(QUICK_UPDATES.callTimeoutMs)
    for (const order of orders) {
      assert('on' in order.when)
      expect(order).toMatchObject({ machine: slow.machine, when: { on: 'answer.lost', machine: slow.machine } })
      expect(order.when.plusMs).toBeLessThan(slow.heldMs ?? 0)
    }
  }
})

test('all that a machine with an update engine can be told is among them', () =>
  expect(new Set(stories.flatMap((steps) => steps.slice(1).map((step) => step.do)))).toEqual(
    new Set(['configure', 'check-for-update', 'crash-daemon', 'ask-reboot', 'operator-reboot']),
  ))

test('nothing is added where no machine updates itself', () => expect(onSlowDisk(plain, 1)).toEqual([]))
