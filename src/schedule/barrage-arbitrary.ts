// Draws a barrage: a busy cluster, in which the same few things go wrong again and again, each time just after a step of one program.
//
// Two writes of a program are milliseconds apart, and one aimed fault hardly ever comes between just the two that matter. But most of
// what a trial costs is to bring the cluster up and to rest, so several tries in one trial cost little more than one. And they meet
// programs that are still recovering from the try before, which is where code runs that nothing else reaches.

import fc from 'fast-check'
import type { Units } from '../actions/unit-pool.ts'
import { duration } from '../faults/duration.ts'
import { faults } from '../faults/index.ts'
import { lostCalls } from '../faults/lose-answer.ts'
import type { Setting } from '../machine/setting.ts'
import { fleetOf, hasFleet, membersOf } from '../machine/topology.ts'
import { FEW_MACHINES } from './few-machines.ts'
import { movedTo } from './kinds.ts'
import { delayed } from './releases-arbitrary.ts'
import type { Operation, Step, TriggerEvent } from './schedule.ts'
import { RESTART_MS, type Way, waysIn } from './ways.ts'
import { busyMs, workloadArbitrary } from './workload-arbitrary.ts'

/** Undefined: no program of this cluster does anything that could be interrupted. */
export function barrageArbitrary(setting: Setting, units: Units): fc.Arbitrary<readonly Step[]> | undefined {
  // The lock is tried at less cost where there is nothing else, but only with units does it take time to go down and to come back.
  const lockWeight = hasFleet(setting.topology) ? 3 : 1
  const ways = waysIn(setting.topology).map((way) => ({
    weight: way.daemon === 'lock daemon' ? lockWeight : 12,
    arbitrary: onSomeMachines(way),
  }))
  if (ways.length === 0) return undefined
  const workloads = workloadArbitrary(setting, units.in(setting.topology))
  return fc.tuple(fc.oneof(...ways), workloads).chain(([way, { steps, more }]) => {
    const aimed = (at: readonly Instant[]) =>
      fc
        .tuple(fc.subarray([...at]), fc.array(troubles(setting, way), { minLength: 1, maxLength: 2 }))
        .chain(([instants, kinds]) => hits(setting, instants, fc.oneof(...kinds), more))
    const afterLosses = way.machines.map((machine): Instant => ({ on: 'answer.lost', machine }))
    const [alongTheWay, lossy] = [
      fc.tuple(aimed(instantsOn(way))),
      fc.tuple(lossyLinks(setting, way), aimed(afterLosses)),
    ]
    return fc
      .tuple(fc.oneof({ weight: 3, arbitrary: alongTheWay }, { weight: 2, arbitrary: lossy }), outages(setting))
      .map(([faulty, away]) => [...steps, ...faulty.flat(), ...away])
  })
}

function onSomeMachines(way: Way): fc.Arbitrary<Way> {
  const count = Math.min(way.machines.length, FEW_MACHINES)
  return fc
    .subarray([...way.machines], { minLength: count, maxLength: count })
    .map((machines) => ({ ...way, machines }))
}

interface Instant {
  readonly on: TriggerEvent
  readonly machine: string
}

const instantsOn = ({ machines, steps, detours = [] }: Way): readonly Instant[] =>
  [...steps, ...detours].flatMap((on) => machines.map((machine) => ({ on, machine })))

/** Where units run, every second time a machine is away until they have moved: the others have to move them under fire. */
function outages({ topology, tuning: { callTimeoutMs, fleet } }: Setting): fc.Arbitrary<readonly Step[]> {
  const [machines, members] = [fleetOf(topology), membersOf(topology)]
  if (fleet === undefined || machines.length < 2 || members.length === 0) return fc.constant([])
  const ttlMs = 1_000 * fleet.ttlSeconds
  const outage = fc
    .record({
      machine: fc.constantFrom(...machines),
      how: fc.constantFrom('cut', 'cut', 'hang', 'power-cut', 'remove-machine'),
      at: fc.integer({ min: callTimeoutMs, max: 3 * callTimeoutMs }),
      forMs: fc.integer({ min: ttlMs, max: 3 * ttlMs }),
      compacts: fc.boolean(),
    })
    .map(({ machine, how, at, forMs, compacts }): readonly Step[] => {
      const when = { at }
      if (how === 'power-cut' || how === 'remove-machine') {
        // without its members the store would be lost, and that would be all
        return [members.includes(machine) ? { when, do: 'power-cut', machine, forMs } : { when, do: how, machine }]
      }
      const away: Step =
        how === 'cut' ? { when, do: how, machine, direction: 'both', forMs } : { when, do: how, machine, forMs }
      // when it is back, the store may not be able to tell it what it has missed
      return compacts ? [away, { when: { at: at + Math.floor(0.9 * forMs) }, do: 'compact' }] : [away]
    })
  return fc.oneof(fc.constant([]), outage)
}

/** For as long as the cluster is busy, any call of the program may be lost. */
function lossyLinks(setting: Setting, { machines, calls }: Way): fc.Arbitrary<readonly Step[]> {
  const link = fc.record({ lost: lostCalls(calls, setting.tuning), oneIn: fc.integer({ min: 2, max: 5 }) })
  const forMs = busyMs(setting)
  return fc.tuple(
    ...machines.map((machine) =>
      link.map(({ lost, oneIn }): Step => ({ when: { at: 0 }, do: 'lose-answer', machine, ...lost, oneIn, forMs })),
    ),
  )
}

/** One kind of trouble: mostly what stops the program or what it calls, else any fault. `hits` moves it to its machine. */
function troubles(
  setting: Setting,
  { daemon, calls, machines: [machine = ''] }: Way,
): fc.Arbitrary<fc.Arbitrary<Operation>> {
  const { topology, tuning } = setting
  const brief = fc.integer({ min: 1, max: Math.ceil(tuning.callTimeoutMs / 2) })
  const lengths = fc.oneof(brief, duration(tuning))
  /** Empty where the cluster can have none of them. */
  const oneOf = (...kinds: readonly (keyof typeof faults)[]): readonly fc.Arbitrary<Operation>[] => {
    const possible = kinds.flatMap((kind): fc.Arbitrary<Operation> | [] => faults[kind].arbitrary(setting) ?? [])
    return possible.length === 0 ? [] : [fc.oneof(...possible)]
  }
  const stopping: fc.Arbitrary<Operation>[] = [
    brief.map((forMs) => ({ do: 'power-cut', machine, forMs })),
    lengths.map((forMs) => ({ do: 'power-cut', machine, forMs })),
    fc
      .oneof(brief, fc.integer({ min: 1, max: RESTART_MS }))
      .map((forMs) => ({ do: 'crash-daemon', machine, daemon, forMs })),
    lengths.map((forMs) => ({ do: 'crash-daemon', machine, daemon, forMs })),
    duration(tuning).map((forMs) => ({ do: 'hang', machine, forMs })),
    fc
      .tuple(lostCalls(calls, tuning), lengths)
      .map(([lost, forMs]) => ({ do: 'lose-answer', machine, ...lost, forMs })),
  ]
  if (calls.includes('writes') && membersOf(topology).length > 0) {
    const cuts = fc.record({ direction: fc.constantFrom('both', 'answers'), forMs: duration(tuning) })
    stopping.push(cuts.map((cut) => ({ do: 'cut', machine, ...cut })))
    stopping.push(...oneOf('slow-link', 'slow-peers'), ...oneOf('stall-fsync', 'defragment', 'isolate-member'))
  }
  if (calls.includes('disk')) stopping.push(...oneOf('fill-disk'), ...oneOf('replace-machine'))
  if (calls.includes('requests')) {
    const server = oneOf(daemon === 'update engine' ? 'impair-updates' : 'impair-fleetlock')
    stopping.push(...server, ...server)
  }
  const others = Object.values(faults).flatMap((fault): fc.Arbitrary<Operation> | [] =>
    fault.do === 'power-cut' ? [] : (fault.arbitrary(setting) ?? []),
  )
  return fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom(...stopping) },
    { weight: 1, arbitrary: fc.constantFrom(...others) },
  )
}

/**
 * Trouble just after each of the instants, mostly the first time that it comes. Now and then an operator acts meanwhile, once or twice.
 * That a boot is good is the one step whose time is known, so trouble may also begin just before it.
 */
function hits(
  { topology, tuning: { callTimeoutMs, goodAfterMs } }: Setting,
  instants: readonly Instant[],
  trouble: fc.Arbitrary<Operation>,
  operations: readonly fc.Arbitrary<Operation>[],
): fc.Arbitrary<readonly Step[]> {
  const soon = fc.oneof(...[10, 10, 10, 50, callTimeoutMs].map((max) => fc.nat({ max })))
  const nearlyGood = soon.map((ms) => Math.max(0, goodAfterMs - ms))
  const none = fc.constant<readonly [laterMs: number, act: Operation][]>([])
  const acts =
    operations.length === 0 ? none : fc.array(fc.tuple(soon, fc.oneof(...operations)), { minLength: 1, maxLength: 2 })
  const each = instants.map((instant) =>
    fc
      .record({
        nth: fc.constantFrom(1, 1, 1, 1, 2, 2, 3),
        plusMs: instant.on === 'boot.started' ? fc.oneof(soon, nearlyGood) : soon,
        fault: trouble,
        meanwhile: fc.oneof(none, none, none, acts),
      })
      .map(({ nth, plusMs, fault, meanwhile }): readonly Step[] => {
        const when = { ...instant, ...(nth > 1 && { nth }), plusMs }
        const acted = meanwhile.map(([laterMs, act]) => ({ when: delayed(when, laterMs), ...act }))
        return [movedTo({ when, ...fault }, instant.machine, topology), ...acted]
      }),
  )
  return fc.tuple(...each).map((steps) => steps.flat())
}
