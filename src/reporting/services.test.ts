import { describe, expect, test } from '@jest/globals'
import { encodeUnitState } from '../fleet/registry/codecs.ts'
import { stateKey } from '../fleet/registry/keys.ts'
import type { Event } from '../history/event.ts'
import { presencesOf } from './presence.ts'
import { SampleFleet } from './sample-daemons.ts'
import { returnsOf, returnWords, servicesOf, serviceWords } from './services.ts'

const FILE = '[Service]\nExecStart=/usr/bin/app\n'
const [ONE, TWO] = ['web@1.service', 'web@2.service']

/** Two instances that are to run from 0 on, started on machines of their own; both answer from 10 s on. */
function begun(): SampleFleet {
  const fleet = new SampleFleet()
  for (const [unit, machine] of [
    [ONE, 'm0'],
    [TWO, 'm1'],
  ] as const) {
    fleet.submit(0, unit, FILE)
    fleet.place(1000, unit, machine)
    fleet.answers(10_000, unit, machine)
  }
  return fleet
}

const until = (fleet: SampleFleet, at: number): readonly Event[] => {
  fleet.history.add(at, 'conductor', { kind: 'quiet' })
  return fleet.history.sorted()
}

const words = (events: readonly Event[]): readonly string[] =>
  servicesOf(presencesOf(events), events.at(-1)?.at ?? 0).map((service) => `${service.name}: ${serviceWords(service)}`)

describe('a service', () => {
  test('that always answers once all its instances do', () => {
    expect(words(until(begun(), 20_000))).toEqual(['web@.service: 2 of 2 answered all the time'])
  })

  test('that took most of the run to come up', () => {
    expect(words(until(begun(), 12_000))).toEqual(['web@.service: 2 of 2 answered all the time from 00:10.000 on'])
  })

  test('of which one went down before the last was up', () => {
    const fleet = begun()
    fleet.submit(0, 'web@3.service', FILE)
    fleet.place(1000, 'web@3.service', 'm2')
    fleet.silent(11_000, ONE, 'm0')
    fleet.answers(12_000, ONE, 'm0')
    fleet.answers(13_000, 'web@3.service', 'm2')
    expect(words(until(fleet, 90_000))).toEqual(['web@.service: 3 of 3 answered all the time from 00:13.000 on'])
  })

  test('of which one never has a place, and the others are away together', () => {
    const fleet = begun()
    fleet.submit(0, 'web@3.service', FILE)
    fleet.silent(12_000, ONE, 'm0')
    fleet.silent(12_000, TWO, 'm1')
    expect(words(until(fleet, 20_000))).toEqual(['web@.service: at most 2 of 3 answered, at times none'])
  })

  test('of which one is silent for a tenth of that time', () => {
    const fleet = begun()
    fleet.silent(12_000, ONE, 'm0')
    fleet.answers(13_000, ONE, 'm0')
    expect(words(until(fleet, 20_000))).toEqual(['web@.service: 2 of 2 answered 90 % of the time, never fewer than 1'])
  })

  test('of which none is there for a moment, since both machines are off', () => {
    const fleet = begun()
    for (const machine of ['m0', 'm1']) {
      fleet.history.add(15_000, 'world', { kind: 'machine.off', machine, why: 'power-cut' })
    }
    expect(words(until(fleet, 20_000))).toEqual(['web@.service: 2 of 2 answered 50 % of the time, at times none'])
  })

  test('that nobody wants any more is not missed', () => {
    const fleet = begun()
    fleet.destroy(15_000, ONE)
    fleet.stop(15_000, ONE, 'm0')
    expect(words(until(fleet, 20_000))).toEqual(['web@.service: 2 of 2 answered all the time'])
  })

  test('that never had all its instances', () => {
    const fleet = begun()
    fleet.submit(0, 'web@3.service', FILE)
    fleet.submit(0, 'db.service', FILE)
    expect(words(until(fleet, 20_000))).toEqual([
      'db.service: none of 1 ever ran',
      'web@.service: at most 2 of 3 answered',
    ])
  })
})

describe('a service that has never answered', () => {
  const unit = 'worker.service'
  function says(fleet: SampleFleet, at: number, more: { silent?: true; early?: true }): void {
    const state = { unit, machine: 'm0', load: 'loaded', active: 'active', sub: 'running', hash: '', launched: true }
    const value = encodeUnitState({ ...state, ...more })
    fleet.history.add(at, 'store', { kind: 'store.put', key: stateKey(unit, 'm0'), value, revision: at })
  }
  /** It is started, and soon after its machine says that it is silent, as it does while an image is pulled. */
  function pulls(fleet: SampleFleet, at: number, ms?: number): void {
    fleet.start(at, unit, 'm0')
    says(fleet, at + 1600, { silent: true })
    if (ms !== undefined) says(fleet, at + ms, {})
  }
  const submitted = (): SampleFleet => {
    const fleet = new SampleFleet()
    fleet.submit(0, unit, FILE)
    return fleet
  }

  test('has not run if it was silent from its start to its end', () => {
    const fleet = submitted()
    pulls(fleet, 1000)
    fleet.history.add(15_000, 'world', {
      kind: 'unit.down',
      machine: 'm0',
      unit,
      process: 'p1',
      how: 'exited with 127',
    })
    expect(words(until(fleet, 20_000))).toEqual(['worker.service: none of 1 ever came up'])
  })

  test('nor while its machine had not looked yet, however long that took', () => {
    const fleet = submitted()
    fleet.start(1000, unit, 'm0')
    says(fleet, 2600, { early: true })
    says(fleet, 9000, { silent: true })
    expect(words(until(fleet, 20_000))).toEqual(['worker.service: none of 1 ever came up'])
  })

  test('runs from when its silence ends, each time', () => {
    const fleet = submitted()
    pulls(fleet, 1000, 9000)
    fleet.history.add(12_000, 'world', { kind: 'machine.off', machine: 'm0', why: 'power-cut' })
    pulls(fleet, 13_000, 4000)
    expect(words(until(fleet, 20_000))).toEqual(['worker.service: 1 of 1 ran 50 % of the time, at times none'])
  })
})

describe('after a reboot', () => {
  const rebooted = (): SampleFleet => {
    const fleet = begun()
    fleet.history.reboot(12_000, 'm0')
    return fleet
  }
  const back = (fleet: SampleFleet): string => {
    const events = until(fleet, 40_000)
    return returnWords(returnsOf(events, presencesOf(events)))
  }

  test('a unit is back when it answers, not when it runs', () => {
    const fleet = rebooted()
    fleet.start(14_000, ONE, 'm0')
    fleet.answers(15_500, ONE, 'm0')
    expect(back(fleet)).toBe('m0 3.5 s')
  })

  test('it may be back on another machine', () => {
    const fleet = rebooted()
    fleet.place(13_000, ONE, 'm2')
    fleet.answers(14_000, ONE, 'm2')
    expect(back(fleet)).toBe('m0 2 s')
  })

  test('it may not be back at all', () => expect(back(rebooted())).toBe('m0 not all'))

  test('a unit that runs everywhere is missed where it was', () => {
    const fleet = rebooted()
    fleet.submit(0, 'agent.service', FILE)
    for (const machine of ['m0', 'm1']) fleet.start(1000, 'agent.service', machine)
    fleet.start(20_000, 'agent.service', 'm0')
    fleet.start(14_000, ONE, 'm0')
    fleet.answers(15_000, ONE, 'm0')
    expect(back(fleet)).toBe('m0 8.01 s')
  })
})
