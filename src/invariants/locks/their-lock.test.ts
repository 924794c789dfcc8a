import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import type { MachineId } from '../../history/event.ts'
import { airlockKey, encodeAirlock } from '../../locksmith/fleetlock/airlock-document.ts'
import { FLEETLOCK_HOST } from '../../machine/topology.ts'
import { describeEvent } from '../../reporting/event-words.ts'
import { about, says } from '../updates/update-story-fixture.ts'
import { LockStory } from './lock-story-fixture.ts'

/** A FleetLock server of somebody else, as a witness on the way to it tells of it. */
class TheirStory extends LockStory {
  constructor(slots = 1) {
    super(4, 'fleetlock')
    this.say(`${FLEETLOCK_HOST}.1`, { kind: 'fleetlock.on-trial', program: './server.py', slots })
  }

  answers(by: MachineId, operation: 'pre-reboot' | 'steady-state', status: number | null): this {
    this.say(`${FLEETLOCK_HOST}.1`, { kind: 'fleetlock.answered', operation, group: '', by, status })
    return this
  }
}

describe('without a document, its answers tell who holds the lock', () => {
  test('a second slot while the first is taken breaks the limit, and the promises say what they do not know', () => {
    const told = new TheirStory().answers('m0', 'pre-reboot', 200).begin('m0').off('m0')
    expect(violatedBy(told.judged())).toEqual([])
    const judged = told.answers('m1', 'pre-reboot', 200).begin('m1').judged()
    expect(violatedBy(judged)).toEqual(['reboot-limit'])
    expect(judged.notKnown).toEqual([
      expect.stringMatching(/^what the FleetLock server \(\.\/server\.py\) keeps is not/),
    ])
  })

  test('the grants are shown with the reboots that they allowed', () => {
    const told = new TheirStory().answers('m0', 'pre-reboot', 200).begin('m0').answers('m1', 'pre-reboot', 423)
    const verdict = about(told.answers('m1', 'pre-reboot', 200).begin('m1').judged(), 'reboot-limit')
    const ids = verdict.kind === 'violated' ? verdict.violation.events : []
    expect(told.events.filter(({ id }) => ids.includes(id)).map(describeEvent)).toEqual([
      "the FleetLock server answers 200 to m0's pre-reboot: it grants a slot",
      'm0 begins to reboot (fleetlock)',
      "the FleetLock server answers 200 to m1's pre-reboot: it grants a slot",
      'm1 begins to reboot (fleetlock)',
    ])
  })

  test('two slots are two', () => {
    const told = new TheirStory(2).answers('m0', 'pre-reboot', 200).begin('m0').answers('m1', 'pre-reboot', 200)
    expect(violatedBy(told.begin('m1').judged())).toEqual([])
  })

  test.each([
    ['refused', 500],
    ['not answered at steady-state', null],
  ])('a request that is %s changes nothing', (_, status) => {
    const told = new TheirStory().answers('m0', 'pre-reboot', 200).answers('m0', 'steady-state', status)
    expect(violatedBy(told.begin('m0').judged())).toEqual([])
  })

  test('a machine that reboots after it gave its slot back has none', () => {
    const told = new TheirStory().answers('m0', 'pre-reboot', 200).answers('m0', 'steady-state', 200)
    told.at += 60_000
    expect(says(told.begin('m0').judged(), 'reboot-holds-lock')).toContain('without the lock: it had lost it')
  })
})

test("airlock's document is read where there is one", () => {
  const told = new TheirStory()
  const written = (...holders: readonly MachineId[]) => told.txn([airlockKey(''), encodeAirlock({ max: 2, holders })])
  written('m0')
  told.answers('m0', 'pre-reboot', 200).begin('m0')
  written('m0', 'm1')
  const judged = told.answers('m1', 'pre-reboot', 200).begin('m1').judged()
  expect(violatedBy(judged)).toEqual([])
  expect(judged.notKnown).toEqual([expect.stringContaining("read from airlock's document")])
})

test.each([
  [423, '423'],
  [204, '204, and only 200 means yes'],
])('a slot that stays since the server answers %i is not put down to the machine alone', (status, words) => {
  const told = new TheirStory().answers('m0', 'pre-reboot', 200).begin('m0').off('m0').back('m0')
  expect(says(told.answers('m0', 'steady-state', status).settle(), 'locks-drain')).toContain(
    `To its last steady-state the FleetLock server answered ${words}.`,
  )
})
