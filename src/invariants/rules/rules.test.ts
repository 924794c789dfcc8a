// The judge's reading of the rules and that of the reference are two, and agree.

import { describe, expect, test } from '@jest/globals'
import fc from 'fast-check'
import * as fleets from '../../fleet/placement/ties.ts'
import { readUnit } from '../../fleet/read-unit.ts'
import { encodeJob, encodeMachine } from '../../fleet/registry/codecs.ts'
import {
  ENGINE_VERSION_KEY,
  jobKey,
  lastPresenceKey,
  LEADER_KEY,
  metadataKey,
  presenceKey,
} from '../../fleet/registry/keys.ts'
import { RegistryReplay } from '../../fleet/registry/replay.ts'
import type { Snapshot } from '../../fleet/snapshot.ts'
import { TARGET_STATES } from '../../fleet/unit.ts'
import { conflictBetween } from '../../fleet/x-fleet/conflicts.ts'
import { matchesMachine } from '../../fleet/x-fleet/machine-id.ts'
import { satisfies } from '../../fleet/x-fleet/machine-metadata.ts'
import { isOpen, openAround, parseWindow } from '../../locksmith/window.ts'
import { windowOf } from '../../machine/window.ts'
import { isOfficeHours } from '../../updates/rollout/office-hours.ts'
import { isAtOffice, longestOpen, mayRebootWithin } from './hours.ts'
import { JudgedRegistry } from './registry.ts'
import { requirementsIn } from './requirements.ts'
import { tiesOf } from '../../fleet/manager/read/ties.ts'
import { hasAllItNeeds, onCall } from './ties.ts'
import { areInConflict, hasItsMetadata, isItsMachine } from './units.ts'

const OPTIONS = { seed: 1, numRuns: 2_000 }
const zone = fc.constantFrom('UTC', 'Europe/Berlin', 'America/New_York', 'Asia/Kolkata', 'Australia/Lord_Howe')
const at = fc.integer({ min: Date.UTC(2025, 0), max: Date.UTC(2027, 0) })

/** Whether the zone's clocks change around that time: both readings are right then, in their own way. */
const isChange = (name: string, time: number): boolean => {
  const offset = (moment: number): string =>
    new Intl.DateTimeFormat('en', { timeZone: name, timeZoneName: 'longOffset' }).format(moment).split(', ')[1] ?? ''
  return offset(time - 9 * 86_400_000) !== offset(time + 2 * 86_400_000)
}

const asSets = (ties: object) => Object.fromEntries(Object.entries(ties).map(([tie, names]) => [tie, new Set(names)]))

/** Why a record cannot be read, each says in its own words. */
const plain = ({ jobs, machines, claims, unreadable, ...rest }: Snapshot) => ({
  ...{ jobs: [...jobs], machines: [...machines], claims: [...claims] },
  ...{ unreadable: unreadable.map(({ key }) => key), ...rest },
})

const file = (lines: string) => readUnit('a.service', `[Service]\nExecStart=/bin/true\n\n[X-Fleet]\n${lines}\n`)

describe('the judge and the reference agree', () => {
  test('when a reboot window is open', () => {
    const start = fc
      .tuple(fc.constantFrom('', 'Mon ', 'thu ', 'SUN '), fc.nat(23), fc.nat(59))
      .map(([day, hour, minute]) => `${day}${hour}:${String(minute).padStart(2, '0')}`)
    const length = fc.constantFrom('0s', '1h', '1h30m', '23h59m', '90m', '1.5h')
    fc.assert(
      fc.property(start, length, zone, at, (begins, lasts, where, time) => {
        fc.pre(!isChange(where, time))
        const window = { start: begins, length: lasts, zone: where }
        expect(mayRebootWithin({ window }, time, time)).toBe(isOpen(parseWindow(begins, lasts, where), time))
      }),
      { ...OPTIONS, numRuns: 300 }, // the calendar is slow
    )
    // several of them, and dates on which none is open
    const windows = fc.array(fc.record({ start, length }), { minLength: 1, maxLength: 4 })
    const dates = fc.array(fc.constantFrom('2026-12-24', '2026-06-01..2026-06-30', '2025-12-31..2026-01-02'))
    const busy = fc.oneof(at, fc.integer({ min: Date.UTC(2025, 11, 30), max: Date.UTC(2026, 0, 4) }))
    fc.assert(
      fc.property(windows, dates, zone, busy, ([first, ...also], blackout, timeZone, time) => {
        fc.pre(!isChange(timeZone, time))
        for (const hours of [
          { blackout, timeZone, window: { ...first!, also } },
          { blackout, timeZone },
        ]) {
          const window = windowOf(hours)
          expect(mayRebootWithin(hours, time, time)).toBe(window === undefined || isOpen(window, time))
          const until = time + 20 * 3_600_000
          let longest = window === undefined ? until - time : 0
          for (let next = time; window !== undefined && next < until;) {
            const { from, to } = openAround(window, next)
            longest = Math.max(longest, Math.min(until, to) - Math.max(time, from))
            next = to + 1
          }
          expect(Math.abs(longestOpen(hours, time, until) - longest)).toBeLessThanOrEqual(1) // a day ends 1 ms before the next
        }
      }),
      { ...OPTIONS, numRuns: 300 },
    )
  })

  test('when there are office hours', () => {
    const anywhere = fc.oneof({ weight: 9, arbitrary: zone }, fc.constantFrom('', 'Nowhere', '+02:00'))
    fc.assert(
      fc.property(anywhere, at, (where, time) => expect(isAtOffice(where, time)).toBe(isOfficeHours(where, time))),
      OPTIONS,
    )
  })

  test('what a unit requires', () => {
    const key = fc.constantFrom(
      ...[
        'MachineID',
        'X-ConditionMachineID',
        'X-ConditionMachineBootID',
        'MachineOf',
        'X-ConditionMachineOf',
        'Global',
      ],
      ...['MachineMetadata', 'X-ConditionMachineMetadata', 'Conflicts', 'X-Conflicts', 'Replaces', 'machineof'],
    )
    const piece = fc.constantFrom(
      'a',
      'b',
      '=',
      ' ',
      '"',
      '"a=b" "a=c"',
      '%i',
      '%n',
      '%N',
      '%p',
      '%',
      '@',
      'true',
      'YES',
    )
    const line = fc.tuple(key, fc.array(piece, { maxLength: 6 })).map(([is, pieces]) => `${is}=${pieces.join('')}`)
    const name = fc.constantFrom('a.service', 'a@.service', 'a@b.service', 'a@b@c.d.timer', '%n@%i.service')
    fc.assert(
      fc.property(fc.array(line), name, (lines, called) => {
        const unit = readUnit(called, `[X-Fleet]\n${lines.join('\n')}\n`)
        const { metadata, ...rest } = requirementsIn(unit)
        const { metadata: wanted, ...others } = unit.requirements
        expect(rest).toEqual(others)
        const alternatives = (all: typeof metadata) => [...all].map(([each, values]) => [each, new Set(values)])
        expect(alternatives(metadata)).toEqual(alternatives(wanted))
      }),
      OPTIONS,
    )
  })

  test('which machine a unit may have', () => {
    const values = fc.constantFrom('a=1', 'a=2', 'b=1', 'b=')
    const metadata = fc.dictionary(fc.constantFrom('a', 'b'), fc.constantFrom('1', '2', ''))
    fc.assert(
      fc.property(fc.array(values), metadata, fc.constantFrom('0123456789', '01234567', '0123'), (wanted, has, id) => {
        const { requirements } = file(
          [...wanted.map((each) => `MachineMetadata=${each}`), `MachineID=${id}`].join('\n'),
        )
        const [machine, all] = ['0123456789', new Map(Object.entries(has))]
        expect([hasItsMetadata(requirements, all), isItsMachine(requirements, machine)]).toEqual([
          satisfies(requirements, all),
          matchesMachine(requirements, machine),
        ])
      }),
      OPTIONS,
    )
  })

  test('what units do to each other, and which of them are on call', () => {
    const names = ['a.service', 'b.service', 'c@1.service', 'a.timer', 'b.socket', 'c@1.path']
    const relation = fc.constantFrom(
      ...'Requires Requisite BindsTo PartOf Wants OnFailure OnSuccess Conflicts After Before'.split(' '),
      ...['Upholds', 'PropagatesStopTo', 'StopPropagatedFrom'],
    )
    const line = fc.oneof(
      fc.tuple(relation, fc.constantFrom(...names, 'c@%i.service')).map(([how, to]) => `[Unit]\n${how}=${to}`),
      fc.constantFrom('[Timer]\nUnit=b.service', '[Path]\nUnit=a.service', '[Socket]\nService=a.service'),
      fc.constantFrom('start a', 'stop a', 'restart b c@%i').map((order) => `[Service]\nExecStop=systemctl ${order}`),
    )
    const wish = fc.tuple(fc.array(line, { maxLength: 3 }), fc.constantFrom('loaded', 'launched'))
    fc.assert(
      fc.property(fc.dictionary(fc.constantFrom(...names), wish), (wishes) => {
        const units = new Map()
        for (const [name, [lines, targetState]] of Object.entries(wishes)) {
          const unit = readUnit(name, lines.join('\n'))
          units.set(name, { unit, targetState })
          // the order of starts is systemd's, and so is whom a unit takes with it or cannot outlast: fleet reads none of these
          const { after: _, before: __, leads: ___, bound: ____, ...ties } = tiesOf(unit)
          expect(asSets(ties)).toEqual(asSets(fleets.tiesOf(unit)))
        }
        const there = (name: string) => units.get(name)?.unit
        for (const { unit } of units.values()) expect(hasAllItNeeds(unit, there)).toBe(!fleets.lacksUnit(unit, there))
        expect(onCall(units)).toEqual(fleets.onCall(units))
      }),
      OPTIONS,
    )
  })

  test('what the registry holds, after any writes', () => {
    const text = fc.constantFrom('[Service]\nExecStart=/a\n', '[X-Fleet]\nGlobal=true\n')
    const [name, id] = [fc.constantFrom('a.service', 'b.service'), fc.constantFrom('m0', 'm1')]
    const said = { host: 'h', boot: 1, session: '1', publicIp: '', version: '1', metadata: new Map([['k', 'own']]) }
    const record = fc.oneof(
      fc.tuple(name, text).map(([is, raw]) => [jobKey(is, 'object'), encodeJob({ ...readUnit(is, raw), text: raw })]),
      fc.tuple(
        name.map((is) => jobKey(is, 'target-state')),
        fc.constantFrom(...TARGET_STATES),
      ),
      fc.tuple(name, fc.constantFrom('target', 'job-state'), id).map(([is, part, to]) => [jobKey(is, part), to]),
      fc
        .tuple(id, fc.constantFrom(presenceKey, lastPresenceKey))
        .map(([is, key]) => [key(is), encodeMachine({ ...said, id: is })]),
      fc.tuple(
        id.map((is) => metadataKey(is, 'k')),
        fc.constantFrom('', 'set'),
      ),
      fc.tuple(fc.constant(LEADER_KEY), id),
      fc.constant([ENGINE_VERSION_KEY, '1']),
    )
    fc.assert(
      fc.property(
        fc.array(fc.tuple(record, fc.constantFrom('put', 'put', 'garble', 'delete')), { size: 'medium' }),
        (writes) => {
          const [judges, theirs] = [new JudgedRegistry(), new RegistryReplay()]
          for (const [revision, [[key, value], how]] of writes.entries()) {
            if (how === 'garble' && key === LEADER_KEY) continue // nobody can say since when its key is there
            const kind = how === 'delete' ? 'store.deleted' : 'store.put'
            for (const each of [judges, theirs])
              each.see({ kind, key, value: how === 'put' ? value : '{', revision } as never)
            expect(plain(judges.snapshot)).toEqual(plain(theirs.snapshot))
          }
        },
      ),
      { ...OPTIONS, numRuns: 100 },
    )
  })

  test('which units are in conflict', () => {
    const piece = fc.constantFrom('a', 'b', '@', '1', '*', '?', '[ab]', '[^a]', '[a-c1]', '\\*', '.', '/', '+')
    const glob = fc.array(piece, { maxLength: 6 }).map((pieces) => `${pieces.join('')}*.service`)
    const name = fc.array(fc.constantFrom('a', 'b', '1', '.', '-'), { minLength: 1, maxLength: 4 })
    fc.assert(
      fc.property(glob, name, (pattern, letters) => {
        const one = file(`Conflicts=${pattern}`)
        const other = readUnit(`${letters.join('')}.service`, '[Service]\nExecStart=/bin/true\n')
        expect(areInConflict(other, one)).toBe(conflictBetween(one, other) !== undefined)
      }),
      OPTIONS,
    )
  })
})
