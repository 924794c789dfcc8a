// How many may reboot at once, where the limit changes meanwhile or an operator frees a slot: histories by hand.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { LockStory } from './lock-story-fixture.ts'
import { says } from '../updates/update-story-fixture.ts'

/** A machine hears of its slot some time after it was granted: others may have been granted theirs, and be off. */
describe('reboot-limit', () => {
  test.each([
    ['a slot from before the limit was raised', story().acquire('m0').setMax(2).acquire('m1')],
    ['a slot from before the limit was lowered', story().setMax(2).acquire('m1').acquire('m0').setMax(1)],
    ['one that was asked for again', story().setMax(2).acquire('m0').acquire('m1').setMax(1).acquireAgain('m0')],
    ['a slot that an operator freed just then', story().acquire('m0').unlock('m0').acquire('m1')],
  ])('is kept by %s', (_, granted) => {
    expect(violatedBy(granted.begin('m1').begin('m0').judged())).toEqual([])
  })

  test.each([
    ['m0', 'm1'],
    ['m1', 'm0'],
  ])('is broken by a slot that was taken over the lowered limit, whoever begins first (%s, %s)', (first, second) => {
    const told = story().setMax(2).acquire('m0').setMax(1).acquireOverMax('m1').begin(first).begin(second)
    expect(says(told.judged(), 'reboot-limit')).toMatch(/^2 machines rebooted at once: .*, limit 1\.$/)
  })

  test('is broken by a slot that was taken before an operator freed the other one', () => {
    const told = story().acquire('m0').acquireOverMax('m1').unlock('m0').begin('m1').begin('m0')
    expect(says(told.judged(), 'reboot-limit')).toMatch(/^2 machines rebooted at once: .*, limit 1\.$/)
  })
})

/** A machine does not know in which revision its server took the slot for it. */
describe('which grant of a FleetLock server a reboot relies on', () => {
  const freedInMidReboot = () => served().acquire('m1').begin('m1').off('m1').unlock('m1').acquire('m0').begin('m0')

  test('is none after it began: not that of the next reboot', () => {
    const again = freedInMidReboot().off('m0').back('m0').release('m0').back('m1').acquire('m1').begin('m1')
    expect(violatedBy(again.judged())).toEqual([])
  })

  test('is none after it began: not that of an old request, which arrives while the machine is off', () => {
    expect(violatedBy(freedInMidReboot().off('m0').back('m0').release('m0').acquire('m1').judged())).toEqual([])
  })

  test('is the latest before it began: what an operator freed of an earlier reboot excuses nothing', () => {
    const again = served().acquire('m1').begin('m1').off('m1').unlock('m1').back('m1').acquire('m1').begin('m1')
    const told = again.acquireOverMax('m0').begin('m0')
    expect(says(told.judged(), 'reboot-limit')).toMatch(/^2 machines rebooted at once: .*, limit 1\.$/)
  })

  test('is none where the slot came too late', () => {
    const told = served().begin('m1').acquire('m1')
    expect(says(told.judged(), 'reboot-holds-lock')).toMatch(/without the lock: it never took it\.$/)
  })
})

test('reboot-holds-lock is violated by a slot of the group that a machine has left, unless it was asking already', () => {
  const movedBefore = (ms: number) => {
    const told = served()
    const configured = { machine: 'm1', channel: null, strategy: 'etcd-lock', window: null, group: 'other' }
    told.tell('m1', { kind: 'machine.configured', ...configured })
    return told.wait(ms).acquire('m1').begin('m1').judged()
  }
  expect(says(movedBefore(60_000), 'reboot-holds-lock')).toMatch(/it took that of a group which it had left at /)
  expect(violatedBy(movedBefore(100))).toEqual([])
})

function story(): LockStory {
  return new LockStory(4)
}

function served(): LockStory {
  return new LockStory(4, 'fleetlock')
}
