// Draws groups of steps about one unit that would hardly ever coincide if they were drawn one by one: the unit is changed while the
// fleet daemon of its machine is down, while it is being scheduled, or while a conflicting unit has taken its place.

import fc from 'fast-check'
import { relatedIn, type UnitPool } from '../actions/unit-pool.ts'
import type { Setting } from '../machine/setting.ts'
import { fleetOf, membersOf } from '../machine/topology.ts'
import type { Tuning } from '../machine/tuning.ts'
import { FEW_MACHINES } from './few-machines.ts'
import { neededUnit } from './needed-unit-arbitrary.ts'
import type { Step, TriggerEvent } from './schedule.ts'

/** One such group; undefined: no machine runs units. */
export function unitGroup(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> | undefined {
  const [first, ...more] = fleetOf(setting.topology)
  if (first === undefined) return undefined
  return fc.oneof(
    changedDuringCrash(setting, units),
    ...(more.length > 0 ? [destroyedDuringCrash(setting, units)] : []),
    givenAnotherFile(setting, units),
    ...(more.length > 0 ? [{ weight: 3, arbitrary: exchangedUnheard(setting, units) }] : []),
    ...(units.needing ? [neededUnit(setting, units.needing)] : []),
    ...(more.length > 0 ? [askedWhileLost(setting, units)] : []),
    ...(more.length > 0 && units.conflicting
      ? [displaced(setting, units.conflicting), { weight: 2, arbitrary: rivalOvertakes(setting, units.conflicting) }]
      : []),
    ...(membersOf(setting.topology).length > 2 ? [askedAtLaggingMember(setting, units)] : []),
  )
}

/** So soon after each other, two requests are at work at the same time. */
export const AT_ONCE_MS = 15

const aMachine = ({ topology }: Setting): fc.Arbitrary<string> => fc.constantFrom(...fleetOf(topology))

/** Before the storm is half over. */
const begins = ({ bootMs, goodAfterMs }: Tuning): fc.Arbitrary<number> => fc.nat({ max: 4 * (bootMs + goodAfterMs) })

/** Mostly long enough for the step before to take effect. */
const pause = ({ callTimeoutMs }: Tuning): fc.Arbitrary<number> =>
  fc.integer({ min: Math.floor(callTimeoutMs / 4), max: callTimeoutMs })

/**
 * The fleet daemon of a machine crashes while a unit is being scheduled to it, and the unit's target state changes before the daemon
 * is back, or just after: a daemon that starts has to find out what its machine runs.
 */
function changedDuringCrash(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { tuning } = setting
  const { callTimeoutMs } = tuning
  const machines = fleetOf(setting.topology)
  return fc
    .record({
      unit: units.everywhere ? fc.oneof(units.unit, fc.constant(units.everywhere)) : units.unit, // a global unit is sure to be on that machine
      verb: fc.constantFrom('stop-unit' as const, 'unload-unit' as const, 'destroy-unit' as const),
      on: fc.constantFrom<TriggerEvent>('unit.placed', 'unit.claimed', 'unit.up'),
      // a daemon that is down takes no orders
      order: fc.shuffledSubarray([...machines], { minLength: Math.min(2, machines.length) }),
      // the first such event counts, whichever unit it is about
      at: fc.nat({ max: AT_ONCE_MS }),
      plusMs: fc.oneof(fc.nat({ max: 20 }), fc.nat({ max: callTimeoutMs })),
      laterMs: pause(tuning),
      forMs: fc.integer({ min: callTimeoutMs, max: 3 * callTimeoutMs }),
    })
    .map(({ unit: { name, text }, verb, on, order: [machine = '', through = machine], at, plusMs, laterMs, forMs }) => [
      { when: { at }, do: 'start-unit', machine: through, unit: name, file: text },
      { when: { on, machine, plusMs }, do: 'crash-daemon', machine, daemon: 'fleet', forMs },
      { when: { on, machine, plusMs: plusMs + laterMs }, do: verb, machine: through, unit: name },
    ])
}

/**
 * A unit is started and destroyed while the fleet daemon is down on machines that it may have been scheduled to. One of them may have
 * led: then nothing is scheduled until its lease has ended.
 */
function destroyedDuringCrash(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { tuning } = setting
  const ledMs = 1000 * (tuning.fleet?.engineTtlSeconds ?? 0)
  const crash = { do: 'crash-daemon', daemon: 'fleet', forMs: ledMs + 2 * tuning.callTimeoutMs } as const
  return fc
    .record({
      unit: units.unit,
      through: aMachine(setting),
      at: begins(tuning),
      startedMs: pause(tuning),
      destroyedMs: pause(tuning),
    })
    .map(({ unit: { name, text }, through, at, startedMs, destroyedMs }) => [
      ...fleetOf(setting.topology)
        .filter((id) => id !== through)
        .slice(0, 2)
        .map((machine): Step => ({ when: { at }, ...crash, machine })),
      { when: { at: at + startedMs }, do: 'start-unit', machine: through, unit: name, file: text },
      { when: { at: at + Math.max(startedMs, ledMs) + destroyedMs }, do: 'destroy-unit', machine: through, unit: name },
    ])
}

/**
 * A unit runs, and its machine hears nothing for a while: an operator calls the unit off, or starts one that has to do with it, or both.
 * The machine then learns the outcome all at once, and not the way there.
 */
function exchangedUnheard(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { callTimeoutMs } = setting.tuning
  const machines = fleetOf(setting.topology)
  const soon = fc.nat({ max: Math.ceil(callTimeoutMs / 4) })
  return fc
    .record({
      pair: relatedIn(units),
      through: aMachine(setting),
      at: fc.nat({ max: 2 * callTimeoutMs }),
      how: fc.constantFrom('crash-daemon', 'crash-daemon', 'cut'),
      verb: fc.option(fc.constantFrom('stop-unit', 'unload-unit', 'destroy-unit', 'destroy-unit')),
      times: fc.tuple(pause(setting.tuning), soon, soon),
    })
    .map(({ pair: [unit, other], through, at, how, verb, times: [ranMs, laterMs, backMs] }) => {
      const after = (ms: number) => ({ at: at + callTimeoutMs + ranMs + ms })
      const start = ({ name, text }: typeof unit) =>
        ({ do: 'start-unit', machine: through, unit: name, file: text }) as const
      const away = { when: after(0), forMs: Math.ceil(callTimeoutMs / 4) + laterMs + backMs }
      // of machines that have equally few units, fleet takes the first
      const deaf = machines.filter((id) => id !== through).slice(0, 2)
      return [
        { when: { at }, ...start(unit) },
        ...(verb === null ? [] : [{ when: after(0), do: verb, machine: through, unit: unit.name }]),
        { when: after(laterMs), ...start(other) },
        ...deaf.map((machine): Step =>
          how === 'cut'
            ? { ...away, do: how, machine, direction: 'both' }
            : { ...away, do: how, machine, daemon: 'fleet' },
        ),
      ]
    })
}

/**
 * A machine is gone, and units are asked for when its session has ended: its own may still run there, and nobody else may have
 * them yet.
 */
function askedWhileLost(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { tuning } = setting
  const lostMs = 1000 * (tuning.fleet?.ttlSeconds ?? 0)
  const asked = fc.record({
    verb: fc.constantFrom('start-unit', 'start-unit', 'stop-unit', 'destroy-unit'),
    unit: units.unit,
    laterMs: fc.nat({ max: lostMs }),
  })
  return fc
    .record({
      order: fc.shuffledSubarray([...fleetOf(setting.topology)], { minLength: 2, maxLength: 2 }),
      how: fc.constantFrom('power-cut', 'hang'),
      at: begins(tuning),
      forMs: fc.integer({ min: lostMs, max: 4 * lostMs }),
      asks: fc.array(asked, { minLength: 1, maxLength: 3 }),
    })
    .map(({ order: [gone = '', machine = ''], how, at, forMs, asks }) => [
      { when: { at }, do: how, machine: gone, forMs },
      ...asks.map(({ verb, unit: { name, text }, laterMs }): Step => {
        const when = { at: at + lostMs + laterMs }
        return verb === 'start-unit'
          ? { when, do: verb, machine, unit: name, file: text }
          : { when, do: verb, machine, unit: name }
      }),
    ])
}

/** A unit is given another file while it is being scheduled, or when it runs. Perhaps somebody else changes it at the same time, or brings the first file again. */
function givenAnotherFile(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { tuning } = setting
  return fc
    .record({
      files: units.changed,
      turned: fc.boolean(),
      verb: fc.constantFrom('start-unit', 'start-unit', 'load-unit'),
      through: fc.tuple(aMachine(setting), aMachine(setting)),
      at: begins(tuning),
      laterMs: fc.oneof(fc.nat({ max: 100 }), pause(tuning)),
      also: fc.option(
        fc.record({
          verb: fc.constantFrom('stop-unit', 'unload-unit', 'destroy-unit', 'start-unit', 'submit-unit'),
          plusMs: fc.oneof(fc.nat({ max: 2 }), fc.nat({ max: AT_ONCE_MS })),
        }),
      ),
    })
    .map(({ files, turned, verb, through: [machine, elsewhere], at, laterMs, also }): readonly Step[] => {
      const [{ name: unit, text: file }, next] = turned ? [files[1], files[0]] : files
      const changed: readonly Step[] = [
        { when: { at }, do: 'start-unit', machine, unit, file },
        { when: { at: at + laterMs }, do: verb, machine: elsewhere, unit: next.name, file: next.text },
      ]
      if (also === null) return changed
      const meanwhile = { when: { at: at + laterMs + also.plusMs }, machine, unit }
      const { verb: other } = also
      const bringsFile = other === 'start-unit' || other === 'submit-unit'
      return [...changed, bringsFile ? { ...meanwhile, do: other, file } : { ...meanwhile, do: other }]
    })
}

/**
 * The etcd member that a machine asks first is cut off from its peers, and lags behind. A unit is made through the API of another
 * machine, and changed through the API of this one.
 */
function askedAtLaggingMember(setting: Setting, units: UnitPool): fc.Arbitrary<readonly Step[]> {
  const { topology, tuning } = setting
  const members = membersOf(topology)
  return fc
    .record({
      unit: units.unit,
      verb: fc.constantFrom('stop-unit' as const, 'unload-unit' as const, 'start-unit' as const),
      machine: aMachine(setting),
      through: aMachine(setting),
      at: begins(tuning),
      startedMs: fc.nat({ max: tuning.callTimeoutMs }),
      askedMs: pause(tuning),
      forMs: fc.integer({ min: 2 * tuning.callTimeoutMs, max: 4 * tuning.callTimeoutMs }),
    })
    .map(({ unit: { name, text }, verb, machine, through, at, startedMs, askedMs, forMs }) => [
      {
        when: { at },
        do: 'isolate-member',
        machine: members.find((member) => member === machine) ?? (members[0] as string),
        forMs,
      },
      { when: { at: at + startedMs }, do: 'start-unit', machine: through, unit: name, file: text },
      { when: { at: at + startedMs + askedMs }, do: verb, machine, unit: name },
    ])
}

/** A unit is unloaded, one that conflicts with it is started in its place, and then the first one is started again. */
function displaced(setting: Setting, conflicting: NonNullable<UnitPool['conflicting']>): fc.Arbitrary<readonly Step[]> {
  const { tuning } = setting
  return fc
    .record({
      units: conflicting,
      through: aMachine(setting),
      at: begins(tuning),
      pauses: fc.tuple(pause(tuning), pause(tuning), pause(tuning)),
    })
    .map(({ units: [unit, other], through, at, pauses: [down, taken, again] }) => {
      const start = (one: typeof unit) => ({
        do: 'start-unit' as const,
        machine: through,
        unit: one.name,
        file: one.text,
      })
      return [
        { when: { at }, ...start(unit) },
        { when: { at: at + down }, do: 'unload-unit', machine: through, unit: unit.name },
        { when: { at: at + down + taken }, ...start(other) },
        { when: { at: at + down + taken + again }, ...start(unit) },
      ]
    })
}

/**
 * The write that places a unit is held up, whichever of the other machines leads, and a rival is started meanwhile. Whoever takes that
 * write for failed decides anew without it.
 */
function rivalOvertakes(
  setting: Setting,
  conflicting: NonNullable<UnitPool['conflicting']>,
): fc.Arbitrary<readonly Step[]> {
  const { topology, tuning } = setting
  const briefMs = Math.ceil(tuning.callTimeoutMs / 10)
  return fc
    .record({
      // of units that wait together, fleet places the one with the first name first
      units: conflicting.map((pair) => pair.toSorted((one, other) => (one.name < other.name ? 1 : -1))),
      through: aMachine(setting),
      at: begins(tuning),
      laterMs: fc.integer({ min: AT_ONCE_MS, max: AT_ONCE_MS + briefMs }),
      lateMs: fc.integer({ min: 3 * briefMs, max: Math.max(3 * briefMs, 2 * tuning.callTimeoutMs) }),
    })
    .map(({ units, through, at, laterMs, lateMs }) => [
      ...units.map(({ name, text }, index): Step => ({
        when: { at: at + index * laterMs },
        ...{ do: 'start-unit', machine: through, unit: name, file: text },
      })),
      ...fleetOf(topology)
        .filter((id) => id !== through)
        .slice(0, FEW_MACHINES)
        .map((machine): Step => ({
          when: { at },
          ...{ do: 'lose-answer', machine, calls: 'writes', applied: true, lateMs, count: 1, forMs: 2 * briefMs },
        })),
    ])
}
