// The update server is somebody else's: what it was told to offer and what it answered are all that is known of it.

import { describe, expect, test } from '@jest/globals'
import { violatedBy } from '../../harness/judge.ts'
import { FRESH } from '../../updates/rollout/catalogue.ts'
import { encodeCatalogue } from '../../updates/rollout/catalogue-codec.ts'
import { setPolicy } from '../../updates/rollout/catalogue-groups.ts'
import { done } from '../../updates/rollout/decision-fixture.ts'
import type { Policy } from '../../updates/rollout/policy.ts'
import { publish } from '../../updates/rollout/release.ts'
import { about, packageFor, says, Story } from './update-story-fixture.ts'

class TheirStory extends Story {
  #told = 0

  constructor() {
    super()
    this.say('updates.1', { kind: 'updates.on-trial', program: './server.py' })
  }

  /** It is told to offer a release, by a policy. */
  told(policy: Partial<Policy>, version = '2.0.0'): this {
    const catalogue = done(setPolicy(done(publish(FRESH, 'alpha', packageFor(version))), 'alpha', policy))
    this.say('updates.1', {
      ...{ kind: 'updates.told', revision: ++this.#told, catalogue: encodeCatalogue(catalogue), tookMs: 0 },
    })
    return this.wait(100)
  }

  gives(machine: string, version = '2.0.0', tookMs = 0): this {
    return this.offers(machine, version, tookMs).install(machine, version).wait(100)
  }

  offers(machine: string, version = '2.0.0', tookMs = 0): this {
    this.say('updates.1', {
      ...{ kind: 'rollout.granted', machine, track: 'alpha', version, revision: this.#told, tookMs },
    })
    return this
  }

  updated(machine: string): this {
    return this.gives(machine).reboot(machine).boot(machine, 'b', '2.0.0').checked(machine, 'no-update')
  }

  refuses(machine: string): this {
    this.tell(machine, { kind: 'update.refused', machine, version: '2.0.0', code: 10, why: 'It has another hash.' })
    return this
  }

  /** All the time to settle passes, at whose end these machines are told that there is nothing. */
  arrival(...asking: readonly string[]): string {
    this.phase('heal').phase('settle').wait(this.setting.tuning.settleMs)
    for (const machine of asking) this.checked(machine, 'no-update')
    return about(this.phase('judge').judged(), 'updates-arrive').kind
  }
}

const ONE = { maxUpdatesPerPeriod: 1, periodMs: 500 }

test('what it gives within the limit holds, and the promises say what they do not know', () => {
  const judged = new TheirStory().told(ONE).gives('m0').wait(500).gives('m1').judged()
  expect(violatedBy(judged)).toEqual([])
  expect(judged.notKnown).toEqual([expect.stringMatching(/^what the update server \(\.\/server\.py\) keeps is not/)])
})

test('more than the policy allows in a period break it', () => {
  const judged = new TheirStory().told(ONE).gives('m0').gives('m1').judged()
  expect(violatedBy(judged)).toEqual(['rollout-rate'])
  expect(says(judged, 'rollout-rate')).toContain('the limit was 1, and 1 had been given one within the 500 ms before')
})

test('what may have been decided in time is taken to have been', () => {
  const slowly = new TheirStory().told(ONE).wait(500).gives('m0', '2.0.0', 450).gives('m1')
  expect(violatedBy(slowly.judged())).toEqual([])
  const justTold = new TheirStory().told({ updatesEnabled: false }).gives('m0', '2.0.0', 150)
  expect(violatedBy(justTold.judged())).toEqual([])
})

test('a group that was stopped gets nothing', () => {
  const judged = new TheirStory().told({ updatesEnabled: false }).gives('m0').judged()
  expect(says(judged, 'rollout-rate')).toContain('though updates were disabled')
})

test('a release that nobody had it offer is found on the machine', () => {
  const told = new TheirStory().told(ONE).gives('m0', '3.0.0')
  told.reboot('m0').boot('m0', 'b', '3.0.0')
  expect(violatedBy(told.judged())).toEqual(['verified-payload', 'channel-version'])
})

test('a release that nobody had it offer is laid to it, whatever comes of that on the machine', () => {
  const judged = new TheirStory().told(ONE).offers('m0', '0.9.0').judged()
  expect(says(judged, 'channel-version')).toMatch(/^The update server offered m0 0\.9\.0 at .*never stood on alpha/)
})

test('a check that fails may have failed at the report before it', () => {
  const told = new TheirStory().wait(60_000)
  told.tell('m0', {
    kind: 'update.checked',
    machine: 'm0',
    track: 'alpha',
    result: 'no-answer',
    why: 'HTTP status 500',
  })
  expect(says(told.judged(), 'checks-answered')).toContain('or to the report of events')
})

describe('a machine that is given nothing', () => {
  const ALL = ['m0', 'm1', 'm2']
  const hourly = (maxUpdatesPerPeriod: number) => new TheirStory().told({ maxUpdatesPerPeriod, periodMs: 3_600_000 })

  test('is not held back by a limit that has room', () => {
    expect(hourly(10).arrival(...ALL)).toBe('violated')
    expect(hourly(1).arrival(...ALL)).toBe('violated')
    expect(new TheirStory().told({ safeMode: true }).arrival(...ALL)).toBe('violated')
    expect(
      hourly(2)
        .updated('m0')
        .arrival(...ALL),
    ).toBe('violated')
    expect(
      new TheirStory()
        .told(ONE)
        .updated('m0')
        .arrival(...ALL),
    ).toBe('violated')
  })

  test('may be by those of the period, and by those that are still at it', () => {
    expect(
      hourly(1)
        .updated('m0')
        .arrival(...ALL),
    ).toBe('holds')
    expect(
      new TheirStory()
        .told(ONE)
        .gives('m0')
        .arrival(...ALL),
    ).toBe('holds')
  })

  test('may be by one that is gone, and never heard its answer', () => {
    const told = hourly(1).checked('m0', 'no-update')
    told.say('world', { kind: 'machine.off', machine: 'm0', why: 'shutdown' })
    expect(told.arrival('m1', 'm2')).toBe('holds')
  })

  test('may be by a rollout that was stopped for a failure', () => {
    const told = new TheirStory().told({ disableUpdatesOnFailedRollout: true })
    expect(
      told
        .offers('m0')
        .refuses('m0')
        .arrival(...ALL),
    ).toBe('holds')
  })
})

describe('in safe mode', () => {
  const safely = (more: Partial<Policy> = {}) => new TheirStory().told({ safeMode: true, ...more })

  test('a second machine is not given the release before the first has tried it', () => {
    const judged = safely().gives('m0').gives('m1').judged()
    expect(violatedBy(judged)).toEqual(['rollout-rate'])
    expect(says(judged, 'rollout-rate')).toContain(
      'in safe mode the limit was 1 until one machine had tried it, and m0',
    )
  })

  test('the others may be once it has booted there, has failed, or has run out of time', () => {
    const tried = [
      safely().updated('m0'),
      safely().offers('m0').refuses('m0'),
      safely({ updateTimeoutMs: 1000 }).gives('m0').wait(1000),
    ]
    for (const told of tried) expect(about(told.gives('m1').gives('m2').judged(), 'rollout-rate').kind).toBe('holds')
  })
})
