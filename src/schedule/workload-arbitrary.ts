// Draws what keeps every machine of a cluster busy for a whole storm: releases that overtake each other, a few units that are asked for
// one thing after the other, reboot upon reboot. Nothing goes wrong here; barrage-arbitrary.ts sees to that.

import fc from 'fast-check'
import { reboots } from '../actions/ask-reboot.ts'
import { actions } from '../actions/index.ts'
import { mostlyInstalled } from '../actions/publish.ts'
import { fewIn, type UnitPool } from '../actions/unit-pool.ts'
import type { DrawnUnit } from '../actions/units-arbitrary.ts'
import type { Setting } from '../machine/setting.ts'
import { fleetOf, hasFleet, hasUpdates, membersOf, updatersOf } from '../machine/topology.ts'
import { busyCatalogue } from './busy-catalogue-arbitrary.ts'
import { configuredWrongly, overtakenWhileWaiting } from './long-stories-arbitrary.ts'
import { delayed, firstRelease, releaseArbitrary, rising } from './releases-arbitrary.ts'
import type { Operation, Step } from './schedule.ts'

export interface Workload {
  readonly steps: readonly Step[]
  /** What else an operator might do about the same releases, units or locks, at any moment. */
  readonly more: readonly fc.Arbitrary<Operation>[]
}

export function workloadArbitrary(setting: Setting, pool: UnitPool): fc.Arbitrary<Workload> {
  const { topology } = setting
  const parts = [
    ...(hasFleet(topology) ? [units(setting, pool)] : []),
    hasUpdates(topology) ? releases(setting) : rebootRounds(setting),
  ]
  return fc.tuple(...parts).map((drawn) => ({
    steps: drawn.flatMap(({ steps }) => steps),
    more: drawn.flatMap(({ more }) => more),
  }))
}

/** About how long a workload takes, in milliseconds. */
export function busyMs({ tuning: { bootMs, goodAfterMs, callTimeoutMs, updates, fleet } }: Setting): number {
  const checkedMs = updates ? updates.initialMs + updates.periodicMs : 0
  const givenUpMs = 2_000 * (fleet?.ttlSeconds ?? 0)
  return 4 * (bootMs + goodAfterMs + callTimeoutMs) + checkedMs + givenUpMs
}

const drawnOf = (setting: Setting, ...names: readonly (keyof typeof actions)[]): readonly fc.Arbitrary<Operation>[] =>
  names.flatMap((name): fc.Arbitrary<Operation> | [] => actions[name].arbitrary(setting) ?? [])

/** So many machines at most reboot in rounds: more would only wait. */
const MOST_REBOOTING = 4

/** Machines are asked to reboot at the same time, and some again as soon as they are back. One may be rebooted by hand. */
function rebootRounds(setting: Setting): fc.Arbitrary<Workload> {
  const { topology, tuning } = setting
  const machines = reboots(topology)
  const maxLength = Math.min(machines.length, MOST_REBOOTING)
  const soon = fc.oneof(fc.nat({ max: 20 }), fc.nat({ max: tuning.callTimeoutMs }))
  const hasStore = membersOf(topology).length > 0
  const more = hasStore ? drawnOf(setting, 'operator-reboot', 'unlock', 'set-max') : []
  return fc
    .record({
      asked: fc.shuffledSubarray([...machines], { minLength: hasFleet(topology) ? 0 : maxLength, maxLength }),
      at: hasFleet(topology) ? fc.nat({ max: 4 * tuning.callTimeoutMs }) : fc.constant(0),
      again: fc.array(soon, { maxLength: hasFleet(topology) ? 1 : maxLength }),
      byHand: fc.integer({ min: 1, max: 2 * MOST_REBOOTING }),
    })
    .map(({ asked, at, again, byHand }) => ({
      steps: asked.flatMap((machine, index): readonly Step[] => {
        const plusMs = again[index]
        const first: Step = {
          when: { at },
          do: index === byHand && hasStore ? 'operator-reboot' : 'ask-reboot',
          machine,
        }
        return plusMs === undefined
          ? [first]
          : [first, { when: { on: 'boot.good', machine, plusMs }, do: 'ask-reboot', machine }]
      }),
      more: hasFleet(topology) ? [] : more,
    }))
}

/**
 * A release, and perhaps one that comes while machines are at that: some machines look for it at once. Others reboot once
 * more, which shows what they have really written to their disks.
 */
function releases(setting: Setting): fc.Arbitrary<Workload> {
  const { topology, tuning } = setting
  const machines = updatersOf(topology)
  const promptMs = Math.ceil(tuning.callTimeoutMs / 10)
  // of a release that is refused there is little to interrupt
  const brisk = { behaviours: mostlyInstalled, waitsMs: fc.constant(promptMs) }
  const meanwhile = fc.record({
    on: fc.constantFrom('rollout.granted', 'update.installed', 'boot.good'),
    plusMs: fc.nat({ max: tuning.callTimeoutMs }),
  })
  const later = fc
    .tuple(
      releaseArbitrary(setting, meanwhile, brisk),
      fc.subarray([...machines], { maxLength: Math.min(2, machines.length) }),
    )
    .map(([steps, checking]) => {
      const when = delayed(steps.at(-1)?.when ?? { at: 0 }, promptMs)
      return [...steps, ...checking.map((machine): Step => ({ when, do: 'check-for-update', machine }))]
    })
  const slips = fc.oneof({ weight: 7, arbitrary: fc.constant([]) }, configuredWrongly(setting) ?? fc.constant([]))
  const onceMore = fc.subarray(
    reboots(topology)
      .slice(-MOST_REBOOTING)
      .map((machine): Step => ({ when: { on: 'boot.good', machine, plusMs: 0 }, do: 'ask-reboot', machine })),
  )
  const more = drawnOf(
    setting,
    'withdraw',
    'blacklist',
    'mark-floor',
    'check-for-update',
    'set-policy',
    'configure',
    'ask-reboot',
  )
  const straight = fc
    .tuple(firstRelease(setting, brisk), fc.array(later, { maxLength: 1 }), onceMore, slips)
    .map(([first, then, asks, slip]) => rising([first, ...then, asks, slip]))
  const winding = busyCatalogue(setting)
  // else a machine has rebooted long before the next release, and never writes a slot that holds an update
  const waiting = overtakenWhileWaiting(setting, (instants) => releaseArbitrary(setting, instants, brisk))
  const overtaken = waiting && fc.tuple(firstRelease(setting, brisk), waiting).map(rising)
  return fc
    .oneof({ weight: 3, arbitrary: straight }, ...[winding, overtaken].filter((each) => each !== undefined))
    .map((steps) => ({ steps, more }))
}

const VERBS = ['start-unit', 'start-unit', 'start-unit', 'stop-unit', 'unload-unit', 'destroy-unit'] as const

/** A few units that have to do with each other are started; then operators change their minds again and again. */
function units(setting: Setting, pool: UnitPool): fc.Arbitrary<Workload> {
  const { topology, tuning } = setting
  const machines = fc.constantFrom(...fleetOf(topology))
  const asked = (unit: fc.Arbitrary<DrawnUnit>, verbs: readonly (typeof VERBS)[number][]): fc.Arbitrary<Operation> =>
    fc
      .tuple(unit, fc.constantFrom(...verbs), machines)
      .map(([{ name, text }, verb, machine]) =>
        verb === 'start-unit' ? { do: verb, machine, unit: name, file: text } : { do: verb, machine, unit: name },
      )
  const within = (max: number, operations: fc.Arbitrary<Operation>): fc.Arbitrary<Step> =>
    fc.tuple(fc.nat({ max }), operations).map(([at, operation]) => ({ when: { at }, ...operation }))
  const metadata = drawnOf(setting, 'set-metadata')
  return fewIn(pool).chain((few) => {
    const starts = few.map((unit) => within(tuning.callTimeoutMs, asked(fc.constant(unit), ['start-unit'])))
    const change = asked(fc.constantFrom(...few), VERBS)
    const more = [change, change, change, change, ...metadata, ...drawnOf(setting, 'compact')]
    const later = fc.oneof({ weight: 7, arbitrary: change }, ...metadata)
    return fc
      .tuple(fc.tuple(...starts), fc.array(within(busyMs(setting), later), { maxLength: 6 }))
      .map((steps) => ({ steps: steps.flat(), more }))
  })
}
