import { describe, expect, test } from '@jest/globals'
import type { Event, Fact } from '../history/event.ts'
import { QUICK_UPDATES } from '../machine/tuning.ts'
import { cluster } from '../schedule/arbitrary.ts'
import type { Step } from '../schedule/schedule.ts'
import { FRESH } from '../updates/rollout/catalogue.ts'
import { encodeCatalogue } from '../updates/rollout/catalogue-codec.ts'
import { done, release } from '../updates/rollout/decision-fixture.ts'
import { publish } from '../updates/rollout/release.ts'
import { CATALOGUE_KEY, instanceKey } from '../updates/server/keys.ts'
import type { Behaviour } from '../worlds/world.ts'
import { UpdateQuiescence } from './update-quiescence.ts'

const bothOn = (channel: string) => ({ machines: cluster({ both: 2 }).machines.map((spec) => ({ ...spec, channel })) })
const topology = bothOn('stable')
const put: Fact = { kind: 'store.put', key: CATALOGUE_KEY, value: '{}', revision: 2 }
const begins: Fact = {
  kind: 'update.status',
  machine: 'm0',
  status: 'UPDATE_STATUS_CHECKING_FOR_UPDATE',
  version: null,
}
const checked = (fact: Partial<Extract<Fact, { kind: 'update.checked' }>> = {}): Fact => ({
  kind: 'update.checked',
  machine: 'm0',
  track: 'stable',
  result: 'no-update',
  ...fact,
})

/** Whether m0 is at rest after these. */
function atRest(...facts: readonly Fact[]): boolean {
  const quiescence = new UpdateQuiescence({ topology, tuning: QUICK_UPDATES, steps: [] })
  facts.forEach((fact, index) =>
    quiescence.see({ id: `x/${index + 1}`, at: index, source: 'x', seq: index + 1, ...fact } as Event),
  )
  return !quiescence.pending.has('m0')
}

describe('a machine is at rest', () => {
  test('once a check has told it that there is nothing', () => expect(atRest(begins, checked())).toBe(true))
  test('not before it has asked', () => expect(atRest(begins)).toBe(false))
  test('not by a check that began before the offer changed', () => expect(atRest(begins, put, checked())).toBe(false))
  test('but by the one after that, whether it says that it begins or not', () => {
    expect(atRest(begins, put, checked(), checked())).toBe(true)
    expect(atRest(begins, put, checked(), begins, checked())).toBe(true)
  })
  test('while a denial is for now, it is not; one for good counts', () => {
    const denied = (why: string): Fact => checked({ result: 'denied', why })
    expect(atRest(begins, denied('error-maxUpdatesPerPeriodLimitReached'))).toBe(false)
    expect(atRest(begins, denied('error-updatesDisabled'))).toBe(true)
    const groups = FRESH.groups.map((group) => ({
      ...group,
      policy: { ...group.policy, officeHours: true, timeZone: 'Asia/Tokyo' },
    }))
    const withHours: Fact = { ...put, value: encodeCatalogue({ ...FRESH, groups }) }
    expect(atRest(withHours, begins, denied('error-updatesDisabled'))).toBe(false) // they open by themselves
  })
  test('an offer is something to do, unless it is installed or has failed here', () => {
    const offered = checked({ result: 'update', version: '1.1.0' })
    expect(atRest(begins, offered)).toBe(false)
    expect(atRest({ kind: 'update.rolled-back', machine: 'm0', version: '1.1.0' }, begins, offered)).toBe(true)
    expect(atRest({ kind: 'update.installed', machine: 'm0', slot: 'b', version: '1.1.0' }, begins, offered)).toBe(true)
  })
  describe('with an update in progress', () => {
    const configured = (strategy: string): Fact => ({
      kind: 'machine.configured',
      machine: 'm0',
      channel: 'alpha',
      strategy,
      window: null,
    })
    const offering = (version: string, updateTimeoutMs = 3_600_000): Fact => {
      const catalogue = done(publish(FRESH, 'alpha', release(version)))
      const groups = catalogue.groups.map((group) => ({ ...group, policy: { ...group.policy, updateTimeoutMs } }))
      return { ...put, value: encodeCatalogue({ ...catalogue, groups }) }
    }
    const installed: Fact = { kind: 'update.installed', machine: 'm0', slot: 'b', version: '1.1.0' }
    const told = [begins, checked({ track: 'alpha', result: 'denied', why: 'error-updateInProgressOnInstance' })]

    test('where only an operator would reboot it into what it has installed', () =>
      expect(atRest(configured('off'), offering('1.1.0'), installed, ...told)).toBe(true))
    test.each([
      ['it reboots by itself', [configured('off'), configured('etcd-lock'), offering('1.1.0'), installed]],
      ['it has not installed it yet', [configured('off'), offering('1.1.0')]],
      ['a newer one may take its place', [configured('off'), offering('1.2.0'), installed]],
      ['its grant runs out within the trial', [configured('off'), offering('1.1.0', 5_000), installed]],
    ])('not where %s', (_, facts) => expect(atRest(...facts, ...told)).toBe(false))
  })
  test('once it has come to wait long before it tries a payload again that it refuses, and so is who waits for his turn', () => {
    const catalogue = done(publish(FRESH, 'alpha', release('1.1.0')))
    const quiescence = new UpdateQuiescence({ topology: bothOn('alpha'), tuning: QUICK_UPDATES, steps: [] })
    const see = (at: number, ...facts: readonly Fact[]) =>
      facts.forEach((fact) => quiescence.see({ id: `x/${at}`, at, source: 'x', seq: 1, ...fact } as Event))
    const tries = (machine: string, at: number) =>
      see(
        at,
        { ...begins, machine },
        checked({ machine, track: 'alpha', result: 'update', version: '1.1.0' }),
        { kind: 'update.status', machine, status: 'UPDATE_STATUS_DOWNLOADING', version: '1.1.0' },
        { kind: 'update.refused', machine, version: '1.1.0', code: 10, why: 'another hash' },
        { kind: 'update.status', machine, status: 'UPDATE_STATUS_REPORTING_ERROR_EVENT', version: null },
      )
    const denied = checked({
      machine: 'm1',
      track: 'alpha',
      result: 'denied',
      why: 'error-maxUpdatesPerPeriodLimitReached',
    })
    see(0, { ...put, value: encodeCatalogue(catalogue) })
    for (const at of [1_000, 1_700, 2_400]) tries('m0', at)
    see(2_500, { ...begins, machine: 'm1' }, denied)
    expect([...quiescence.pending]).toEqual(['m0', 'm1'])
    tries('m0', 3_800)
    tries('m0', 6_200)
    see(6_300, { ...begins, machine: 'm1' }, denied)
    expect([...quiescence.pending]).toEqual([])
    // what altered it may be over
    see(7_000, { kind: 'phase', phase: 'settle' })
    expect([...quiescence.pending]).toEqual(['m0', 'm1'])
    // who has not tried it yet may have had another reason
    for (const at of [7_100, 9_000, 11_000]) tries('m0', at)
    see(
      11_100,
      { ...begins, machine: 'm1' },
      checked({ machine: 'm1', track: 'alpha', result: 'update', version: '1.1.0' }),
    )
    expect([...quiescence.pending]).toEqual(['m1'])
  })
  describe('whose update fails again and again', () => {
    const published = (behaviour: Behaviour): Step => ({
      ...{ when: { at: 0 }, do: 'publish', version: '1.1.0', channel: 'alpha', behaviour },
    })
    /** Whether m0 is at rest after so many tries. */
    function restsAfter(tries: number, steps: readonly Step[], apartMs = 5_000): boolean {
      const quiescence = new UpdateQuiescence({ topology: bothOn('alpha'), tuning: QUICK_UPDATES, steps })
      const see = (at: number, ...facts: readonly Fact[]) =>
        facts.forEach((fact) => quiescence.see({ id: `x/${at}`, at, source: 'x', seq: 1, ...fact } as Event))
      const given = checked({ track: 'alpha', result: 'update', version: '1.1.0' })
      const failed: Fact = { kind: 'update.failed', machine: 'm0', version: '1.1.0', code: 5, why: 'no archive' }
      see(0, {
        kind: 'store.put',
        key: CATALOGUE_KEY,
        revision: 2,
        value: encodeCatalogue(done(publish(FRESH, 'alpha', release('1.1.0')))),
      })
      for (let nth = 1; nth <= tries; nth++) see(nth * apartMs, begins, given, failed)
      see(tries * apartMs + 700, begins, given)
      return !quiescence.pending.has('m0')
    }
    test.each(['missing', 'no-archive'] as const)('after sixteen tries of a release published as %s', (behaviour) => {
      expect([15, 16].map((tries) => restsAfter(tries, [published(behaviour)]))).toEqual([false, true])
    })
    test('not if it never waits long', () => expect(restsAfter(40, [published('missing')], 700)).toBe(false))
    test('not if the release may be sound', () => {
      expect(restsAfter(40, [published('boots')])).toBe(false)
      expect(restsAfter(40, [published('missing'), published('boots')])).toBe(false)
    })
  })
  test("not when somebody else's server says that there is nothing, and was told to offer something", () => {
    const catalogue = encodeCatalogue(done(publish(FRESH, 'alpha', release('2.0.0'))))
    const told: Fact = { kind: 'updates.told', revision: 2, catalogue, tookMs: 0 }
    const runs = (version: string): Fact => ({
      ...{ kind: 'boot.slot', machine: 'm0', boot: 1, slot: 'a', version, payload: null },
    })
    const nothing = checked({ track: 'alpha' })
    expect(atRest(told, runs('1.0.0'), begins, nothing)).toBe(false)
    expect(atRest(told, runs('2.0.0'), begins, nothing)).toBe(true)
    const denied = checked({ track: 'alpha', result: 'denied', why: 'error-updatesDisabled' })
    expect(atRest(told, runs('1.0.0'), begins, denied)).toBe(false)
    const given = checked({ machine: 'm1', track: 'alpha', result: 'update', version: '2.0.0' })
    expect(atRest(told, runs('1.0.0'), given, begins, denied)).toBe(true)
    const fellBack: Fact = { kind: 'update.rolled-back', machine: 'm0', version: '2.0.0' }
    expect(atRest(told, runs('1.0.0'), fellBack, begins, nothing)).toBe(true)
  })
  test('not when its grant was just taken back: there may be another one now', () => {
    const instance = {
      machine: 'm0',
      track: 'stable',
      version: '1.0.0',
      status: 'Complete',
      lastUpdateVersion: '1.1.0',
    }
    const value = JSON.stringify({ ...instance, updateInProgress: false, lastCheckAt: 1, history: [] })
    const recalled: Fact = { kind: 'store.put', key: instanceKey('stable', 'm0'), value, revision: 3 }
    expect(atRest(begins, recalled, checked())).toBe(false)
    expect(atRest(begins, recalled, checked(), begins, checked())).toBe(true)
    // a later check stores its time, and ends no grant
    expect(atRest(begins, recalled, checked(), begins, recalled, checked())).toBe(true)
  })
  test('nor when it has just been found to run an earlier grant, which is not what is offered now', () => {
    const instance = {
      machine: 'm0',
      track: 'stable',
      version: '1.1.0',
      status: 'Complete',
      lastUpdateVersion: '1.1.0',
    }
    const value = JSON.stringify({ ...instance, updateInProgress: false, lastCheckAt: 1, history: [] })
    const complete: Fact = { kind: 'store.put', key: instanceKey('stable', 'm0'), value, revision: 3 }
    expect(atRest(begins, complete, checked())).toBe(false)
    expect(atRest(begins, complete, checked(), begins, complete, checked())).toBe(true)
  })
  test('no longer after a reboot, until it has asked again', () => {
    const boot: Fact = { kind: 'boot.started', machine: 'm0', boot: 2 }
    expect(atRest(begins, checked(), boot)).toBe(false)
    expect(atRest(begins, checked(), boot, begins, checked())).toBe(true)
  })
  test('when it asks for no updates', () =>
    expect(atRest({ kind: 'machine.configured', machine: 'm0', channel: null, strategy: 'off', window: null })).toBe(
      true,
    ))
})

test('machines without a channel never count', () =>
  expect(new UpdateQuiescence({ topology: cluster({ both: 2 }), tuning: QUICK_UPDATES, steps: [] }).pending.size).toBe(
    0,
  ))
