// Draws what goes wrong between two writes of one program, which are milliseconds apart: drawn by themselves, a fault and such a moment
// hardly ever meet. Each program is hit on the way that it has to go: it has done one thing, and not the next; or it has asked for
// one, and nobody tells it what became of that.

import fc from 'fast-check'
import { reboots } from '../actions/ask-reboot.ts'
import { lostCalls } from '../faults/lose-answer.ts'
import { delayOf } from '../faults/slowed.ts'
import type { Setting } from '../machine/setting.ts'
import { membersOf, updatersOf } from '../machine/topology.ts'
import { DAY_MS } from './duration-text.ts'
import { releaseArbitrary } from './releases-arbitrary.ts'
import type { Operation, Step, TriggerEvent, When } from './schedule.ts'
import { LOCK_TRIGGERS, waysIn } from './ways.ts'

const HITS = ['power-cut', 'crash-daemon', 'lose-answer'] as const

/**
 * A machine loses its power, its program or an answer in the middle of something. Every second time something else happens before it is
 * back: what it was about may be out of date by then. Undefined: nothing there does anything that could be interrupted.
 */
export function interrupted(setting: Setting, any: fc.Arbitrary<Operation>): fc.Arbitrary<readonly Step[]> | undefined {
  const { topology, tuning } = setting
  const ways = waysIn(topology)
  if (ways.length === 0) return undefined
  const { callTimeoutMs, bootMs, goodAfterMs } = tuning
  return fc.constantFrom(...ways).chain(({ daemon, machines, steps, calls }) =>
    fc
      .record({
        on: fc.constantFrom(...steps),
        machine: fc.constantFrom(...machines),
        plusMs: fc.oneof(fc.nat({ max: 15 }), fc.nat({ max: callTimeoutMs })),
        forMs: fc.integer({ min: 1, max: bootMs + goodAfterMs }),
        how: fc.constantFrom(...HITS, ...(calls.includes('writes') ? (['slow-link'] as const) : [])),
        lost: lostCalls(calls, tuning),
        count: fc.integer({ min: 1, max: 3 }),
        then: fc.option(fc.record({ operation: any, laterMs: fc.nat({ max: callTimeoutMs }) }), { freq: 2 }),
        causeOf: causes(setting),
      })
      .map(({ on, machine, plusMs, forMs, how, lost, count, then, causeOf }) => {
        const when: When = { on, machine, plusMs }
        const hits: Readonly<Record<typeof how, () => Step>> = {
          'power-cut': () => ({ when, do: 'power-cut', machine, forMs }),
          'crash-daemon': () => ({ when, do: 'crash-daemon', machine, daemon, forMs }),
          'lose-answer': () => ({ when, do: 'lose-answer', machine, ...lost, count, forMs }),
          // what it gives up on is done later
          'slow-link': () => ({
            when,
            do: 'slow-link',
            machine,
            delayMs: delayOf(0.7 * callTimeoutMs),
            forMs,
          }),
        }
        const next = then === null ? [] : [{ when: { ...when, plusMs: plusMs + then.laterMs }, ...then.operation }]
        return [hits[how](), ...next, ...causeOf(on, machine)]
      }),
  )
}

/** What brings a machine to a step of its way that it would mostly never take: a reboot, or a release that it falls back from. */
function causes(setting: Setting): fc.Arbitrary<(on: TriggerEvent, machine: string) => readonly Step[]> {
  const when = { at: 0 }
  const bad = releaseArbitrary(setting, fc.constant({ at: setting.tuning.callTimeoutMs }), {
    behaviours: fc.constant('never-boots'),
    waitsMs: fc.constant(Math.ceil(setting.tuning.callTimeoutMs / 10)),
  })
  return bad.map((release) => (on, machine) => {
    if (on === 'update.rolled-back') return release
    const needsReboot = on === 'fleet.joined' || LOCK_TRIGGERS.includes(on)
    return needsReboot && reboots(setting.topology).includes(machine) ? [{ when, do: 'ask-reboot', machine }] : []
  })
}

/**
 * The update server fails just as a machine asks it or reports to it: it is killed or stands still in the middle of that, does not
 * hear whether its write was done, has given it up when it arrives, or what it sends is altered. Every second time the machine's engine has trouble
 * of its own before the server is back, with what it has to report. Undefined: there is none.
 */
export function serverInterrupted(setting: Setting): fc.Arbitrary<readonly Step[]> | undefined {
  const { topology, tuning } = setting
  const machines = updatersOf(topology)
  if (machines.length === 0) return undefined
  const always = [
    'down',
    'hung',
    ...(membersOf(topology).length > 0 ? (['unanswered', 'late-writes'] as const) : []),
  ] as const
  const whileDownloading = [...always, 'truncated', 'corrupted'] as const
  const ways = SERVER_TRIGGERS.flatMap((on) =>
    (on === 'rollout.granted' ? whileDownloading : always).map((how) => ({ on, how })),
  )
  return fc
    .record({
      way: fc.constantFrom(...ways),
      machine: fc.constantFrom(...machines),
      plusMs: fc.nat({ max: 20 }),
      forMs: fc.integer({ min: 1, max: 3 * tuning.callTimeoutMs }),
      trouble: fc.option(fc.record({ part: fc.nat({ max: 100 }), of: engineTrouble(setting) }), { freq: 2 }),
      causeOf: causes(setting),
    })
    .map(({ way: { on, how }, machine, plusMs, forMs, trouble, causeOf }) => {
      const fails: Step = { when: { on, machine, plusMs }, do: 'impair-updates', how, forMs }
      // after a reboot that was asked for there is nothing to report
      const cause = on === 'boot.good' ? [] : causeOf(on, machine)
      if (trouble === null) return [fails, ...cause]
      const laterMs = Math.floor((trouble.part * forMs) / 100)
      return [fails, { when: { on, machine, plusMs: plusMs + laterMs }, ...trouble.of(machine) }, ...cause]
    })
}

/** What an update engine may run into, whatever it is about. */
export const engineTrouble = ({
  tuning: { bootMs, goodAfterMs, callTimeoutMs },
}: Setting): fc.Arbitrary<(machine: string) => Operation> =>
  fc
    .record({
      how: fc.constantFrom('crash-daemon', 'power-cut', 'fill-disk', 'set-clock'),
      forMs: fc.integer({ min: 1, max: Math.max(bootMs + goodAfterMs, callTimeoutMs) }),
    })
    .map(({ how, forMs }) => (machine) => {
      if (how === 'crash-daemon') return { do: how, machine, daemon: 'update engine', forMs }
      return how === 'set-clock' ? { do: how, machine, skewMs: DAY_MS, forMs } : { do: how, machine, forMs }
    })

const SERVER_TRIGGERS = ['rollout.granted', 'update.installed', 'boot.good', 'update.rolled-back'] as const
